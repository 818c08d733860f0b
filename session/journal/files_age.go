package journal

import (
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"path/filepath"
	"sync"
	"time"

	"raftplayground/internal/store/layout"
)

// File times show how long a journal has not been used. But a journal must not be removed for that if no server was
// running in the meantime, or if it was restored from a backup. So DIR/served.json records when no server was running:
//
//	{"version":1,"seen":"2026-08-30T09:00:00Z","keep":2592000000000000,"stood":[{"from":"2026-07-01T18:00:00Z","to":"2026-08-30T08:00:00Z"}]}
//
// Without this file, as in a directory of an earlier version, the last server is assumed to have run until the latest
// change to any journal.

// served records when a server was checking for unused journals.
type served struct {
	mu   sync.Mutex
	read bool
	Served
}

const servedFile = layout.Served

// Unused implements Journal.
func (f *Files) Unused(ctx context.Context, long time.Duration) ([]Info, error) {
	all, err := f.List(ctx)
	if err != nil {
		return nil, err
	}
	s := &f.served
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.read {
		if s.Served, err = f.readServed(); err != nil {
			return nil, err
		}
		s.read = true
	}
	now := time.Now().Round(0) // wall clock time only, because the monotonic clock stops while the machine sleeps
	unused := s.Look(now, all, long)
	if content, err := json.Marshal(s.Served); err != nil {
		return nil, err
	} else if err := replaceFile(f.fs, filepath.Join(f.dir, servedFile), content); err != nil {
		f.log.Warn("failed to save the server's uptime; unused journals may expire late after a restart", "error", asFull(err))
	}
	return unused, nil
}

// readServed returns an empty record only if the file is missing or damaged. Forgetting past downtime because of a
// read error would make journals expire early.
func (f *Files) readServed() (r Served, err error) {
	content, err := readFile(f.fs, filepath.Join(f.dir, servedFile), MaxRecord)
	if errors.Is(err, fs.ErrNotExist) {
		return r, nil
	}
	if err != nil {
		return r, err
	}
	if err := json.Unmarshal(content, &r); err != nil {
		f.log.Warn("replacing an unreadable file", "file", servedFile, "error", err)
		return Served{}, nil
	}
	return r, nil
}
