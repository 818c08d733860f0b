// Package storeerr defines the error that every store reports when it can't tell what it holds.
//
// A failed read must never look like a missing record: callers would answer 404, show a partial result, or replace
// the record with an empty one.
package storeerr

import (
	"errors"
	"fmt"
)

// ErrUnavailable means that the disk or NATS failed. The data may well exist, and a later attempt may succeed.
var ErrUnavailable = errors.New("storage is unavailable")

// Unavailable wraps err in ErrUnavailable. It returns nil if err is nil.
func Unavailable(err error) error {
	if err == nil || errors.Is(err, ErrUnavailable) {
		return err
	}
	return fmt.Errorf("%w: %w", ErrUnavailable, err)
}
