// Package storeerr defines the error that every store reports when it can't tell what it holds.
//
// A failed read must never look like a missing record: callers would answer 404, show a partial result, or replace
// the record with an empty one.
package storeerr

import (
	"errors"
	"fmt"
	"io/fs"
	"net"
	"syscall"
)

// ErrUnavailable means that the disk or NATS failed. The data may well exist. Unless there is a Remedy, a later attempt may succeed.
var ErrUnavailable = errors.New("storage is unavailable")

// Unavailable wraps err in ErrUnavailable. It returns nil if err is nil.
func Unavailable(err error) error {
	if err == nil || errors.Is(err, ErrUnavailable) {
		return err
	}
	return fmt.Errorf("%w: %w", ErrUnavailable, err)
}

// Failures that last until the operator acts. Each is an ErrUnavailable.
var (
	ErrDamaged = fmt.Errorf("%w: the record is damaged", ErrUnavailable)
	ErrNewer   = fmt.Errorf("%w: the record was written by a newer version of the playground", ErrUnavailable)
)

// Remedy returns what the operator must do about a permanent failure. It returns "" for any other error, including a
// volume that has disappeared, which may come back.
func Remedy(err error) string {
	switch {
	case !errors.Is(err, ErrUnavailable):
		return ""
	case errors.Is(err, ErrDamaged):
		return "run `playground data restore` with a backup from before the damage, which replaces what is damaged and keeps newer work"
	case errors.Is(err, ErrNewer):
		return "run the newer version of the playground again"
	case errors.As(err, new(*net.OpError)): // a firewall's refusal is a permission error too
		return ""
	case errors.Is(err, fs.ErrPermission), errors.Is(err, syscall.EROFS):
		return "let the server's user read and write everything in the data directory (-data)"
	case errors.Is(err, syscall.ENOSPC), errors.Is(err, syscall.EDQUOT):
		return "free up space on the disk that holds the data directory (-data)"
	case errors.Is(err, syscall.ENOTDIR), errors.Is(err, syscall.EISDIR):
		return "in the data directory (-data), a file is in the place of a directory or the reverse; move it away, and restore a backup"
	}
	return ""
}
