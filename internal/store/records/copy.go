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

// A MergeFunc returns the value that a copy writes. destination is nil if the destination has no usable record.
type MergeFunc func(source, destination []byte) ([]byte, error)

// CopyTo copies a record to another store, and replaces a damaged record there. If both have the record, merge combines
// the two values. If merge is nil, the version that was saved later wins.
func (s *Store) CopyTo(ctx context.Context, to *Store, key string, merge MergeFunc) error {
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
		if merge != nil {
			if result.Value, err = merge(source.Value, there.Value); err != nil {
				return err
			}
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
