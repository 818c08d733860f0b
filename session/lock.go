package session

import "context"

// lock is a FIFO mutex on a session's actor. Waiting for it can be canceled, and fails once the session has ended.
// Each channel holds a token while it is taken.
type lock struct {
	held    chan struct{} // stays taken after the session has ended
	readers chan struct{} // taken by the one reader that holds the lock or is next in line for it
	ended   chan struct{} // closed when the session has ended
	endedBy error         // an ErrEnded; only the holder may change it

	// These are nil unless the session was resumed from a snapshot.
	loaded chan struct{} // closed when the stored run has been replayed
	first  chan struct{} // taken by the first command that waits for the replay, so that commands keep their order
	hurry  func()        // starts the replay at once
}

func newLock() lock {
	return lock{
		held:    make(chan struct{}, 1),
		readers: make(chan struct{}, 1),
		ended:   make(chan struct{}),
		endedBy: ErrEnded,
	}
}

// acquire takes the lock. It returns ErrEnded if the session has ended.
func (l *lock) acquire(ctx context.Context) error { return l.take(ctx, l.held) }

// tryAcquire takes the lock if it is free.
func (l *lock) tryAcquire() bool {
	select {
	case l.held <- struct{}{}:
		return true
	default:
		return false
	}
}

func (l *lock) release() { <-l.held }

// acquireLoaded is like acquire, but first waits until the stored run has been replayed.
func (l *lock) acquireLoaded(ctx context.Context) error {
	if l.loaded == nil {
		return l.acquire(ctx)
	}
	l.hurry()
	if err := l.take(ctx, l.first); err != nil {
		return err
	}
	defer func() { <-l.first }()
	if err := l.waitLoaded(ctx); err != nil {
		return err
	}
	return l.acquire(ctx)
}

// waitLoaded waits until the stored run has been replayed.
func (l *lock) waitLoaded(ctx context.Context) error {
	if l.loaded == nil {
		return nil
	}
	select {
	case <-l.loaded:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	case <-l.ended:
		return l.endedBy
	}
}

// take waits until it can put a token into the channel.
func (l *lock) take(ctx context.Context, tokens chan<- struct{}) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	select { // much cheaper than the select below
	case tokens <- struct{}{}:
		return nil
	default:
	}
	select {
	case tokens <- struct{}{}:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	case <-l.ended:
		return l.endedBy
	}
}
