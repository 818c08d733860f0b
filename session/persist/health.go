package persist

import (
	"context"
	"errors"
	"sync"
	"time"

	"raftplayground/session/journal"
)

// health records whether the storage accepts new sessions and writes to stored ones. Each change is logged once, with a
// hint.
type health struct {
	mu      sync.Mutex
	err     error // why new sessions can't be stored; nil if they can
	refuses bool  // writes to stored sessions fail, too
	checked time.Time
	// running is closed when the check in progress ends or has taken checkGrace. It is nil if no check is in progress.
	running <-chan struct{}
}

const (
	// checkEvery is how long the result of a check is cached.
	checkEvery = time.Second
	// checkGrace is how long after the start of a check callers wait for its result. Healthy storage answers sooner, so
	// even a probe that comes once a minute sees the current state. After that, callers get the previous result at once.
	checkGrace = 20 * time.Millisecond
)

// Check implements Store.
func (s *store) Check() error {
	if !s.hasRoom() {
		return s.options.Full()
	}
	if running := s.refresh(); running != nil {
		<-running
	}
	h := &s.health
	h.mu.Lock()
	defer h.mu.Unlock()
	switch {
	case s.ctx.Err() != nil || errors.Is(h.err, journal.ErrClosed):
		return ErrClosing
	case h.err != nil:
		return errors.Join(ErrNotStored, h.err)
	}
	return nil
}

// refresh starts a check in the background if the last result is outdated. It returns health.running.
func (s *store) refresh() <-chan struct{} {
	h := &s.health
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.running != nil || time.Since(h.checked) < checkEvery {
		return h.running
	}
	grace, done := context.WithTimeout(context.Background(), checkGrace)
	h.running = grace.Done()
	go func() {
		defer done()
		err := s.journals.Check(s.ctx)
		h.mu.Lock()
		defer h.mu.Unlock()
		h.running = nil
		if s.ctx.Err() != nil || errors.Is(err, journal.ErrClosed) { // shutting down is not worth a log entry
			h.err = journal.ErrClosed
			return
		}
		s.found(err)
	}()
	return h.running
}

// found records the result of a check. The caller holds the lock of health.
func (s *store) found(err error) {
	h := &s.health
	switch {
	case err != nil && h.err == nil:
		s.options.Log.Error("can't store new clusters, so they are being rejected", "error", err, "cure", s.cureOf(err))
	case err == nil && h.err != nil:
		s.options.Log.Info("storage recovered; accepting new clusters again")
	}
	h.err = err
	h.refuses = h.refuses && err != nil
	h.checked = time.Now()
}

// fails records a failed write.
func (s *store) fails(err error) {
	h := &s.health
	h.mu.Lock()
	defer h.mu.Unlock()
	if !h.refuses {
		s.options.Log.Error("storage is unavailable, so new clusters and commands are being rejected", "error", err, "cure", s.cureOf(err))
	}
	h.err = err
	h.refuses = true
	h.checked = time.Now()
}

func (s *store) cureOf(err error) string {
	full, shared := errors.Is(err, journal.ErrFull), s.options.Own != nil
	switch {
	case shared && full:
		return "free disk space on the NATS servers (-cluster), or raise their JetStream limits"
	case shared:
		return "check that a majority of the NATS servers (-cluster) is running and reachable"
	case full:
		return "free up space on the disk that holds the data directory (-data)"
	}
	return "check that the data directory (-data) exists and is writable"
}
