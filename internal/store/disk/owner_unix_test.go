//go:build unix

package disk

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
)

// The directory's owner can put links in it. They must not get that user any of root's files.
func TestKeepOwnerGivesAwayNothingOutsideTheDirectory(t *testing.T) {
	if os.Geteuid() != 0 {
		t.Skip("only root can change a file's owner")
	}
	const user = 65532
	dir, outside := t.TempDir(), t.TempDir()
	folder := filepath.Join(dir, "records")
	record := filepath.Join(folder, "record")
	hardLinked, symlinked := filepath.Join(outside, "hard-linked"), filepath.Join(outside, "symlinked")
	err := errors.Join(
		os.Chown(dir, user, user),
		os.Mkdir(folder, 0o700),
		os.WriteFile(record, nil, 0o600),
		os.WriteFile(hardLinked, nil, 0o600),
		os.WriteFile(symlinked, nil, 0o600),
		os.Link(hardLinked, filepath.Join(folder, "hard-link")),
		os.Symlink(symlinked, filepath.Join(dir, "link-to-file")),
		os.Symlink(outside, filepath.Join(dir, "link-to-folder")),
	)
	if err != nil {
		t.Fatal(err)
	}

	if err := KeepOwner(dir, "records")(); err != nil {
		t.Fatal(err)
	}

	for path, want := range map[string]uint32{folder: user, record: user, hardLinked: 0, symlinked: 0, outside: 0} {
		info, err := os.Stat(path)
		if err != nil {
			t.Fatal(err)
		}
		if got := statOf(info).Uid; got != want {
			t.Errorf("%s belongs to user %d, want %d", path, got, want)
		}
	}
}
