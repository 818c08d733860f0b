package records

import (
	"context"
	"errors"
	"maps"
	"os"
	"slices"
	"sync"

	"raftplayground/internal/store/disk"
	"raftplayground/internal/store/storeerr"
)

// failures are the permanent failures that the store has run into, until they are fixed.
type failures struct {
	mu       sync.Mutex
	remedies map[string]string // by the key that can't be read, or allWrites
}

// allWrites is not a valid key.
const allWrites = "*"

// Failures returns how many permanent failures the store has, and their distinct remedies. Each unreadable record is one failure,
// and so is not being able to write. It never waits for storage.
func (s *Store) Failures() (n int, remedies []string) {
	s.failed.mu.Lock()
	defer s.failed.mu.Unlock()
	return len(s.failed.remedies), slices.Compact(slices.Sorted(maps.Values(s.failed.remedies)))
}

// note records the result of reading a key or of a write, and logs when a permanent failure begins or ends.
func (s *Store) note(key string, err error) {
	f, remedy := &s.failed, storeerr.Remedy(err)
	f.mu.Lock()
	defer f.mu.Unlock()
	switch known := f.remedies[key]; {
	case remedy != "" && remedy != known:
		f.remedies[key] = remedy
		s.log.Error("the record store has a permanent failure", "record", key, "error", err, "cure", remedy)
	case known != "" && (err == nil || errors.Is(err, ErrNotFound)):
		delete(f.remedies, key)
		s.log.Info("a failure of the record store is fixed", "record", key)
	}
}

// recheck notices repairs, and a directory that can't be written, without waiting for a visitor to try.
func (s *Store) recheck(ctx context.Context) {
	if l, ok := s.backend.(*local); ok && l.dir != "" {
		s.note(allWrites, storeerr.Unavailable(l.probe()))
	}
	s.failed.mu.Lock()
	keys := slices.Collect(maps.Keys(s.failed.remedies))
	s.failed.mu.Unlock()
	for _, key := range keys {
		_, _ = s.Get(ctx, key) // Get notes the result
	}
}

// probe writes a file as large as a typical record, and removes it.
func (l *local) probe() error {
	file, err := os.CreateTemp(l.dir, tempPrefix)
	if err != nil {
		return err
	}
	_, err = file.Write(make([]byte, overhead))
	return errors.Join(err, file.Close(), disk.Remove(file.Name()))
}
