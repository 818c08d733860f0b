package session

import (
	"context"

	"raftplayground/raft/sim"
)

// Callbacks are called for what happens in a session. They run under the session's lock and must not block. A nil
// callback is skipped.
type Callbacks struct {
	// Event is called for each event that is sent to viewers, but not for the events that a move to another moment
	// passes. The event is only valid during the call.
	Event func(*sim.Event)
	// Goal is called for each goal of the session's lesson that is reached, unless a move copied from another
	// session led to it.
	Goal func(lesson, step, goal string)
	// Played is called when a user starts the clock.
	Played func()
}

// SetCallbacks replaces the session's callbacks until it ends or is suspended. It returns the goals of the session's
// lesson reached so far, by step.
func (s *Session) SetCallbacks(ctx context.Context, callbacks Callbacks) (reached map[string][]string, err error) {
	err = s.live.peek(ctx, func(a *actor) error {
		a.ensureStored()
		a.advanceAndFlush()
		a.cancelForecast()
		a.callbacks = callbacks
		if a.progress != nil {
			reached = a.progress.earned()
		}
		return nil
	})
	return reached, err
}
