package records

import (
	"bytes"
	"context"
	"errors"
)

// Errors of CopyTo that say why nothing was written.
var (
	ErrSame  = errors.New("the destination already has the record")
	ErrNewer = errors.New("the destination has a newer version of the record")
)

// A MergeFunc combines two versions of a value. It returns newer if they can't be combined.
type MergeFunc func(newer, older []byte) []byte

// CopyTo copies a record to another store, and replaces a damaged record there. If both have the record, the version
// that was saved later wins, after merge has added what only the other one contains. merge may be nil.
func (s *Store) CopyTo(ctx context.Context, to *Store, key string, merge MergeFunc) error {
	return s.copyTo(ctx, to, key, func(source, there Record) ([]byte, error) {
		if there.Value == nil {
			return source.Value, nil
		}
		newer, older := source, there
		if !source.Saved.After(there.Saved) {
			newer, older = there, source
		}
		if merge == nil {
			return newer.Value, nil
		}
		return merge(newer.Value, older.Value), nil
	})
}

// A CombineFunc returns the value that a copy writes. destination is nil if the destination has no usable record.
type CombineFunc func(source, destination []byte) ([]byte, error)

// CombineInto is like CopyTo, but lets combine choose the value.
func (s *Store) CombineInto(ctx context.Context, to *Store, key string, combine CombineFunc) error {
	return s.copyTo(ctx, to, key, func(source, there Record) ([]byte, error) { return combine(source.Value, there.Value) })
}

func (s *Store) copyTo(ctx context.Context, to *Store, key string, value func(source, there Record) ([]byte, error)) error {
	source, err := s.Get(ctx, key)
	if err != nil {
		return err
	}
	for {
		data, revision, err := to.backend.get(ctx, key)
		var there Record
		if err == nil {
			there, err = decode(data)
		}
		usable := err == nil
		if !usable && !errors.Is(err, ErrNotFound) && !errors.Is(err, ErrDamaged) {
			return err
		}
		result := source
		if usable && !source.Saved.After(there.Saved) {
			result = there
		}
		if result.Value, err = value(source, there); err != nil {
			return err
		}
		switch {
		case !usable || !bytes.Equal(result.Value, there.Value) || !result.Expires.Equal(there.Expires):
		case there.Saved.After(source.Saved) && !bytes.Equal(source.Value, there.Value):
			return ErrNewer
		default:
			return ErrSame
		}
		result.Key, result.Revision = key, revision
		if err := to.put(ctx, result); !errors.Is(err, ErrConflict) {
			return err
		}
	}
}
