//go:build !(darwin || dragonfly || freebsd || linux || netbsd || openbsd || windows)

package disk

import (
	"errors"
	"os"
)

// Lock is not supported on this system.
func Lock(*os.File) error {
	return errors.New("file locking is not supported on this operating system")
}
