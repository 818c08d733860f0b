package disk

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
)

// Replace writes a file atomically: after a crash or a full disk, it has either the old or the new content. Call SyncDir
// afterward to make the new content durable. A crash can leave a temporary file in the same directory, which is named after
// tempPattern as by os.CreateTemp.
func Replace(path string, content []byte, mode fs.FileMode, tempPattern string) error {
	temp, err := os.CreateTemp(filepath.Dir(path), tempPattern)
	if err != nil {
		return err
	}
	if _, err = temp.Write(content); err == nil && mode != Private {
		err = temp.Chmod(mode)
	}
	if err == nil {
		err = temp.Sync()
	}
	if err = errors.Join(err, temp.Close()); err == nil {
		err = Rename(temp.Name(), path)
	}
	if err != nil {
		return errors.Join(err, Remove(temp.Name()))
	}
	return nil
}

// Private is the mode of a file that only its owner can use. Temporary files start with it, so it also works on file
// systems that can't change a mode.
const Private fs.FileMode = 0o600
