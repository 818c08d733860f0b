//go:build unix

package disk

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
)

// KeepOwner lets root work in another user's directory. restore gives that user everything in it that belongs to root. The user is
// the owner of the entry sample if there is one, because a mounted volume itself may belong to root.
func KeepOwner(dir, sample string) (restore func() error) {
	info, err := os.Stat(filepath.Join(dir, sample))
	if err != nil || statOf(info).Uid == 0 {
		info, err = os.Stat(dir)
	}
	if err != nil || os.Geteuid() != 0 || statOf(info).Uid == 0 {
		return func() error { return nil }
	}
	user, group := int(statOf(info).Uid), int(statOf(info).Gid)
	return func() error {
		if err := handOver(dir, user, group); err != nil {
			return fmt.Errorf("%w; run chown -R %d:%d %s before you start the server", err, user, group, dir)
		}
		return nil
	}
}

func statOf(info fs.FileInfo) *syscall.Stat_t { return info.Sys().(*syscall.Stat_t) }

// handOver follows no symbolic link and skips hard links, because either could lead to a file outside the directory.
func handOver(dir string, user, group int) error {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return err
	}
	defer root.Close()
	return fs.WalkDir(root.FS(), ".", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || path == "." {
			return err
		}
		info, err := root.Lstat(path)
		if err != nil || statOf(info).Uid != 0 || !info.IsDir() && statOf(info).Nlink > 1 {
			return err
		}
		return root.Lchown(path, user, group)
	})
}
