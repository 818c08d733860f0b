package disk

import (
	"errors"
	"os"
	"time"

	"golang.org/x/sys/windows"
)

// Rename renames a file durably and replaces an existing one.
func Rename(from, to string) error {
	source, err := windows.UTF16PtrFromString(from)
	if err != nil {
		return &os.LinkError{Op: "rename", Old: from, New: to, Err: err}
	}
	target, err := windows.UTF16PtrFromString(to)
	if err != nil {
		return &os.LinkError{Op: "rename", Old: from, New: to, Err: err}
	}
	err = retry(func() error {
		return windows.MoveFileEx(source, target, windows.MOVEFILE_REPLACE_EXISTING|windows.MOVEFILE_WRITE_THROUGH)
	})
	if err != nil {
		return &os.LinkError{Op: "rename", Old: from, New: to, Err: err}
	}
	return nil
}

// Remove removes a file.
func Remove(path string) error { return retry(func() error { return os.Remove(path) }) }

// SyncDir does nothing: Windows can't sync directories, and Rename is already durable.
func SyncDir(string) error { return nil }

// retryFor is how long to retry while a virus scanner, an indexer or a backup has the file open.
const retryFor = 2 * time.Second

// retry repeats an operation while another program has the file open.
func retry(try func() error) error {
	for began, pause := time.Now(), time.Millisecond; ; pause *= 2 {
		err := try()
		busy := errors.Is(err, windows.ERROR_SHARING_VIOLATION) || errors.Is(err, windows.ERROR_ACCESS_DENIED) || errors.Is(err, windows.ERROR_LOCK_VIOLATION)
		if !busy || time.Since(began)+pause > retryFor {
			return err
		}
		time.Sleep(pause)
	}
}
