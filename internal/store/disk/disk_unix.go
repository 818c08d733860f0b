//go:build !windows

package disk

import (
	"errors"
	"os"
)

// Rename renames a file and replaces an existing one. Call SyncDir to make that durable.
func Rename(from, to string) error { return os.Rename(from, to) }

// Remove removes a file.
func Remove(path string) error { return os.Remove(path) }

// SyncDir makes changes of names in a directory durable. Without it, even a synced file can lose its name in a power failure.
func SyncDir(path string) error {
	d, err := os.Open(path)
	if err != nil {
		return err
	}
	return errors.Join(d.Sync(), d.Close())
}
