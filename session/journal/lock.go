package journal

import (
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"raftplayground/internal/store/disk"
)

// lockDirectory locks a data directory for this process until the returned file is closed.
func lockDirectory(path string) (*os.File, error) {
	f, err := os.OpenFile(path, os.O_CREATE|os.O_RDWR, filePerm)
	if err != nil {
		return nil, err
	}
	if err := disk.Lock(f); err != nil {
		holder, _ := io.ReadAll(io.LimitReader(f, 32))
		f.Close()
		if errors.Is(err, disk.ErrLocked) {
			return nil, fmt.Errorf("%w: process %s; stop that server first, or use another directory", ErrInUse, strings.TrimSpace(string(holder)))
		}
		return nil, fmt.Errorf("locking %s: %w", path, err)
	}
	if err = f.Truncate(0); err == nil {
		_, err = f.WriteAt(fmt.Appendln(nil, os.Getpid()), 0)
	}
	if err != nil {
		f.Close()
		return nil, fmt.Errorf("writing %s: %w", path, err)
	}
	return f, nil
}
