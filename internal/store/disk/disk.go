// Package disk provides file operations that differ between operating systems: durable renames and exclusive locks.
package disk

import "errors"

// ErrLocked means that another process, or another call in this one, holds the lock.
var ErrLocked = errors.New("the file is locked")
