package learner

import (
	"bytes"
	"context"
	"errors"
	"sync"
	"sync/atomic"

	"raftplayground/internal/store/records"
)

const (
	// readers is how many records Each reads at a time. With NATS, most of the time is spent waiting for replies.
	readers = 16
	// maxUnavailable is how many reads may fail before Each blames the store instead of the records.
	maxUnavailable = 8
)

// Each reads many learners' records without their runs, and holds only a few at a time. It calls visit once for each
// index, from several goroutines, with the result that Get would return.
func (s *Store) Each(ctx context.Context, ids []ID, visit func(i int, r *Record, err error)) error {
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	var unavailable atomic.Int32
	var wg sync.WaitGroup
	for first := range min(readers, len(ids)) {
		wg.Go(func() {
			for i := first; i < len(ids) && ctx.Err() == nil; i += readers {
				r, err := recordOf(s.loadWith(ctx, ids[i], withoutRuns))
				if err != nil && !IsLost(err) && unavailable.Add(1) > maxUnavailable {
					fail(err)
				}
				visit(i, r, err)
			}
		})
	}
	wg.Wait()
	return context.Cause(ctx)
}

// IsLost reports whether an error means that a record is missing or damaged, as opposed to unavailable for now.
func IsLost(err error) bool { return errors.Is(err, ErrUnknown) || errors.Is(err, records.ErrDamaged) }

// withoutRuns empties the lists of runs in a record's JSON, in place. Runs are three quarters of a record, and
// encoding/json takes as long to skip them as to decode them.
func withoutRuns(value []byte) []byte {
	key := []byte(`"runs":`)
	kept := value[:0]
	for {
		i := bytes.Index(value, key)
		if i < 0 {
			return append(kept, value...)
		}
		kept, value = append(kept, value[:i+len(key)]...), bytes.TrimLeft(value[i+len(key):], " ")
		if n := arrayLength(value); n > 0 { // a step or a goal can be named "runs" too, but isn't an array
			kept, value = append(kept, "[]"...), value[n:]
		}
	}
}

// arrayLength returns the length in bytes of the JSON array at the start of data, or 0 if there is none.
func arrayLength(data []byte) int {
	if len(data) == 0 || data[0] != '[' {
		return 0
	}
	depth, quoted := 0, false
	for i := 0; i < len(data); i++ {
		switch c := data[i]; {
		case c == '\\':
			i++
		case c == '"':
			quoted = !quoted
		case quoted:
		case c == '[':
			depth++
		case c == ']':
			if depth--; depth == 0 {
				return i + 1
			}
		}
	}
	return 0
}
