package disk

import (
	"errors"
	"io/fs"
	"os"
)

// Missing reports whether err shows that a file in dir doesn't exist. It is false if dir itself is gone, as when its
// volume is unmounted, because the file may come back with the directory.
func Missing(err error, dir string) bool {
	if !errors.Is(err, fs.ErrNotExist) {
		return false
	}
	info, err := os.Stat(dir)
	return err == nil && info.IsDir()
}
