package disk

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

func TestRenameReplacesFile(t *testing.T) {
	dir := t.TempDir()
	from, to := filepath.Join(dir, "from"), filepath.Join(dir, "to")
	for path, content := range map[string]string{from: "new", to: "old"} {
		if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if err := errors.Join(Rename(from, to), SyncDir(dir)); err != nil {
		t.Fatal(err)
	}
	if content, err := os.ReadFile(to); err != nil || string(content) != "new" {
		t.Errorf("%s, %v", content, err)
	}
	if err := Rename(from, to); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("there is nothing to rename: %v", err)
	}
	if err := Remove(to); err != nil {
		t.Error(err)
	}
	if err := Remove(to); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("there is nothing to remove: %v", err)
	}
}

// On Windows a file can't be renamed while a virus scanner or a backup reads it.
func TestRenameRetriesOpenFile(t *testing.T) {
	dir := t.TempDir()
	from, to := filepath.Join(dir, "from"), filepath.Join(dir, "to")
	for _, path := range []string{from, to} {
		if err := os.WriteFile(path, []byte(path), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	reader, err := os.Open(to)
	if err != nil {
		t.Fatal(err)
	}
	renamed := make(chan error)
	go func() { renamed <- Rename(from, to) }()
	if _, err := reader.Stat(); err != nil {
		t.Error(err)
	}
	reader.Close()
	if err := <-renamed; err != nil {
		t.Error(err)
	}
	if content, err := os.ReadFile(to); err != nil || string(content) != from {
		t.Errorf("%s, %v", content, err)
	}
}

func TestLock(t *testing.T) {
	path := filepath.Join(t.TempDir(), "lock")
	open := func() *os.File {
		f, err := os.OpenFile(path, os.O_CREATE|os.O_RDWR, 0o600)
		if err != nil {
			t.Fatal(err)
		}
		return f
	}
	first, second := open(), open()
	defer second.Close()
	if err := Lock(first); err != nil {
		t.Fatal(err)
	}
	if _, err := first.WriteString("mine"); err != nil {
		t.Fatal(err)
	}
	if err := Lock(second); !errors.Is(err, ErrLocked) {
		t.Errorf("locked twice: %v", err)
	}
	if content, err := os.ReadFile(path); err != nil || string(content) != "mine" {
		t.Errorf("others read %q, %v", content, err)
	}
	first.Close()
	if err := Lock(second); err != nil {
		t.Errorf("after it was closed: %v", err)
	}
}

func TestExplain(t *testing.T) {
	for _, c := range []struct {
		err  error
		user int
		want []string
	}{
		{&fs.PathError{Op: "mkdir", Path: "/data/journals", Err: syscall.EACCES}, 65532, []string{"/data/journals: ", "user 65532", "chown -R 65532:65532", "--user"}},
		{&fs.PathError{Op: "open", Path: "/data/lock", Err: fs.ErrPermission}, -1, []string{"/data/lock: ", "user write access"}},
		{&fs.PathError{Op: "open", Path: "/data/lock", Err: syscall.EROFS}, 65532, []string{"/data/lock: ", "-v playground:/data"}},
	} {
		err := explain("/data", fmt.Errorf("data directory: %w", c.err), c.user, c.user)
		for _, words := range c.want {
			if !strings.Contains(err.Error(), words) || !errors.Is(err, c.err) {
				t.Errorf("%v: want %q", err, words)
			}
		}
	}
	if err := explain("/data", fs.ErrNotExist, 0, 0); err != fs.ErrNotExist {
		t.Errorf("there is nothing to say about %v", err)
	}
}
