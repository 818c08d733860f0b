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

// CopyTo copies a record to another store. If both have it, the version that was saved later wins, after merge has
// added what only the other one contains. merge may be nil.
func (s *Store) CopyTo(ctx context.Context, to *Store, key string, merge MergeFunc) error {
	source, err := s.Get(ctx, key)
	if err != nil {
		return err
	}
	for {
		there, err := to.Get(ctx, key)
		if err != nil && !errors.Is(err, ErrNotFound) {
			return err
		}
		result := source
		if there.Revision != 0 {
			older := there
			if !source.Saved.After(there.Saved) {
				result, older = there, source
			}
			if merge != nil {
				result.Value = merge(result.Value, older.Value)
			}
			switch {
			case !bytes.Equal(result.Value, there.Value) || !result.Expires.Equal(there.Expires):
			case there.Saved.After(source.Saved) && !bytes.Equal(source.Value, there.Value):
				return ErrNewer
			default:
				return ErrSame
			}
		}
		result.Revision = there.Revision
		if err := to.put(ctx, result); !errors.Is(err, ErrConflict) {
			return err
		}
	}
}
