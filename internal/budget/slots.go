package budget

import (
	"context"
	"errors"
	"time"
)

// ErrBusy means that no slot became free in time.
var ErrBusy = errors.New("all slots are in use")

// Slots limit how many goroutines do something at the same time. Create them with make(Slots, n). Waiters are served in
// order. Work that keeps a CPU busy should use a Pool instead.
type Slots chan struct{}

// Acquire waits for a free slot until ctx ends. The caller must call Release.
func (s Slots) Acquire(ctx context.Context) error { return s.acquire(ctx, nil) }

// AcquireWithin is like Acquire, but fails with ErrBusy after a timeout.
func (s Slots) AcquireWithin(ctx context.Context, timeout time.Duration) error {
	timer := time.NewTimer(timeout)
	defer timer.Stop()
	return s.acquire(ctx, timer.C)
}

func (s Slots) acquire(ctx context.Context, timeout <-chan time.Time) error {
	select {
	case s <- struct{}{}:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	case <-timeout:
		return ErrBusy
	}
}

// Release frees a slot.
func (s Slots) Release() { <-s }
