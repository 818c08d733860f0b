package jetstream

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"raftplayground/internal/store/natsconn"
	"raftplayground/session/journal"
)

// calls lets the calls for one journal wait for each other, and holds what this process knows about its journals.
type calls struct {
	current sync.WaitGroup

	mu     sync.Mutex
	closed bool
	used   map[string]*used // by name
}

// used is a journal that has an owner in this process, or that a call uses.
type used struct {
	turn  chan struct{} // holds a value while a call has its turn
	calls int           // those that have the turn or wait for it
	owner *owner        // nil if there is none in this process
}

// owner is the state of a journal that has an owner in this process. Only the call that has the turn changes it.
type owner struct {
	last   entry // the last message of the log, without its text
	damage error // nil if the journal is not damaged

	mark  *journal.Note // not stored yet
	timer *time.Timer   // stores the mark; nil if there was none
}

// patience is how long a call without a deadline waits for the servers.
const patience = natsconn.Patience

// call runs a call that does not need ownership.
func (j *Journals) call(ctx context.Context, name string, do func(context.Context, *used) error) error {
	if err := journal.CheckCall(ctx, name); err != nil {
		return err
	}
	ctx, cancel := patiently(ctx, 0)
	defer cancel()
	u, err := j.enter(ctx, name)
	if err != nil {
		return err
	}
	defer j.leave(name, u)
	err = do(ctx, u)
	if errors.Is(err, journal.ErrDamaged) || errors.Is(err, journal.ErrQuarantined) {
		return err // these errors already contain the name
	}
	return journal.Wrap(name, err)
}

// patiently limits the time of a call without a deadline. bytes is how much it transfers, if that is much.
func patiently(ctx context.Context, bytes int) (context.Context, context.CancelFunc) {
	if _, limited := ctx.Deadline(); limited {
		return ctx, func() {}
	}
	return context.WithTimeoutCause(ctx, patience+time.Duration(bytes)*byteTime, errPatience)
}

// all runs a call for all journals.
func (j *Journals) all(ctx context.Context, bytes int, do func(context.Context) error) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	ctx, cancel := patiently(ctx, bytes)
	defer cancel()
	j.mu.Lock()
	if j.closed {
		j.mu.Unlock()
		return journal.ErrClosed
	}
	j.current.Add(1)
	j.mu.Unlock()
	defer j.current.Done()
	return do(ctx)
}

// change runs a call of the owner.
func (j *Journals) change(ctx context.Context, name string, token journal.Token, do func(context.Context, *owner) error) error {
	return j.call(ctx, name, func(ctx context.Context, u *used) error {
		unsure := false
		for {
			if u.owner == nil || u.owner.last.Owner != token {
				if _, err := j.stream.end(ctx, name); errors.Is(err, journal.ErrUnknown) {
					return err
				}
				if unsure {
					return fmt.Errorf("%w; %w", journal.ErrFenced, journal.ErrUnanswered)
				}
				return journal.ErrFenced
			}
			err := do(ctx, u.owner)
			if !errors.Is(err, errMoved) {
				return err
			}
			unsure = unsure || errors.Is(err, journal.ErrUnanswered)
			// The log has a message that this process does not know: of a new owner, or of an earlier call of this one that
			// was not answered.
			end, err := j.stream.end(ctx, name)
			switch {
			case err == nil && end.Owner == token:
				j.reach(u.owner, end)
			case isThere(err) || errors.Is(err, journal.ErrUnknown):
				j.own(u, nil)
			default:
				return err
			}
		}
	})
}

// end runs the owner's last call. The token becomes invalid, unless the servers do not answer.
func (j *Journals) end(ctx context.Context, name string, token journal.Token, do func(context.Context, *owner) error) error {
	return j.change(ctx, name, token, func(ctx context.Context, o *owner) error {
		if err := do(ctx, o); err != nil {
			return err
		}
		j.mu.Lock()
		u := j.used[name]
		j.mu.Unlock()
		j.own(u, nil)
		return nil
	})
}

// enter waits for the turn of a call.
func (c *calls) enter(ctx context.Context, name string) (*used, error) {
	c.mu.Lock()
	if c.closed {
		c.mu.Unlock()
		return nil, journal.ErrClosed
	}
	u := c.used[name]
	if u == nil {
		u = &used{turn: make(chan struct{}, 1)}
		c.used[name] = u
	}
	u.calls++
	c.current.Add(1)
	c.mu.Unlock()
	select {
	case u.turn <- struct{}{}:
		return u, nil
	case <-ctx.Done():
		c.forget(name, u)
		return nil, context.Cause(ctx)
	}
}

func (c *calls) leave(name string, u *used) {
	<-u.turn
	c.forget(name, u)
}

func (c *calls) forget(name string, u *used) {
	c.mu.Lock()
	u.calls--
	if u.calls == 0 && u.owner == nil {
		delete(c.used, name)
	}
	c.mu.Unlock()
	c.current.Done()
}

// own sets the owner of a journal; nil: there is none in this process.
func (c *calls) own(u *used, o *owner) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if u.owner != nil && u.owner.timer != nil {
		u.owner.timer.Stop()
	}
	if o != nil {
		o.last.text = nil
	}
	u.owner = o
}

// reach notes the last message of an owned journal's log.
func (c *calls) reach(o *owner, last entry) {
	c.mu.Lock()
	defer c.mu.Unlock()
	last.text = nil
	o.last = last
}
