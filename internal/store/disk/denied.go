package disk

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"syscall"
)

// Explain adds advice to an error about missing permissions for a directory or a file in it.
func Explain(dir string, err error) error { return explain(dir, err, os.Getuid(), os.Getgid()) }

func explain(dir string, err error, user, group int) error {
	switch {
	case errors.Is(err, syscall.EROFS):
		return fmt.Errorf("%w; mount a writable volume there (for example, docker run -v playground:%s) or choose another directory", err, dir)
	case !errors.Is(err, fs.ErrPermission):
		return err
	case user < 0: // no numeric user ids on this system
		return fmt.Errorf("%w; give this program's user write access to the directory, or choose another directory", err)
	}
	return fmt.Errorf("%w; this program runs as user %d, so either run chown -R %d:%d %s "+
		"(for a container, on the mounted directory or volume) or run the program as the directory's owner (for a container, with --user)", err, user, user, group, dir)
}
