package budget

import (
	"context"
	"sync"
	"sync/atomic"
	"time"
)

// yieldAfter is how long a wait must last before it costs a request its turn. Most waits are much shorter.
const yieldAfter = 10 * time.Millisecond

// A Turn is a request's permission to run its handler.
type Turn interface {
	// Leave lets another request have the turn.
	Leave()
	// Return waits for a turn again, or until the request is canceled.
	Return()
}

type turnKey struct{}

type heldTurn struct {
	Turn
	pins atomic.Int32 // the slots that the request holds, and its calls of Yield in progress
}

// WithTurn returns a context in which Yield gives up the turn.
func WithTurn(ctx context.Context, t Turn) context.Context {
	return context.WithValue(ctx, turnKey{}, &heldTurn{Turn: t})
}

// Yield lets other requests run while this one waits for something slow, such as storage. The caller should hold little memory,
// and must call resume afterward:
//
//	defer budget.Yield(ctx)()
//
// resume may wait for other requests, so call Yield before taking a lock that they need. Nested calls do nothing, and neither do
// calls in the slot of a Pool.
func Yield(ctx context.Context) (resume func()) {
	t, ok := ctx.Value(turnKey{}).(*heldTurn)
	if !ok || !t.pins.CompareAndSwap(0, 1) {
		return func() {}
	}
	leave := sync.OnceFunc(t.Leave)
	timer := time.AfterFunc(yieldAfter, leave)
	return func() {
		if !timer.Stop() {
			leave() // waits for the timer's call
			t.Return()
		}
		t.pins.Add(-1)
	}
}

// pinTurn changes the number of reasons why the request must not yield.
func pinTurn(ctx context.Context, delta int32) {
	if t, ok := ctx.Value(turnKey{}).(*heldTurn); ok {
		t.pins.Add(delta)
	}
}
