package journal

import (
	"context"
	"errors"
	"time"

	"raftplayground/internal/process/stats"
)

// Measured is a Journal that records how long its storage takes, and how often it fails.
type Measured struct {
	Journal
	took   [len(Operations)]stats.Times
	failed stats.Names
}

// Operations are the operations that are measured: of the methods Create, Claim, Append, Reached and Keep.
var Operations = [...]string{"create", "claim", "append", "mark", "keyframe"}

const (
	creating = iota
	claiming
	appending
	marking
	keeping
)

// Figures returns how long each operation took, and how often it failed, by its name.
func (m *Measured) Figures() (took map[string]stats.Spread, failed map[string]uint64) {
	took = make(map[string]stats.Spread, len(Operations))
	for i, operation := range Operations {
		took[operation] = m.took[i].Read()
	}
	return took, m.failed.Read()
}

func (m *Measured) note(operation int, begun time.Time, err error) {
	m.took[operation].Add(time.Since(begun))
	if err != nil && !isAnswer(err) {
		m.failed.Add(Operations[operation])
	}
}

// isAnswer reports whether an error is about the call, and not a fault of the storage.
func isAnswer(err error) bool {
	for _, answer := range []error{ErrName, ErrExists, ErrUnknown, ErrFenced, ErrPosition, ErrTooLarge, ErrNotJSON, ErrQuarantined, ErrClosed, context.Canceled, context.DeadlineExceeded} {
		if errors.Is(err, answer) {
			return true
		}
	}
	return false
}

// Create implements Journal.
func (m *Measured) Create(ctx context.Context, name string, header []byte) (token Token, err error) {
	defer func(begun time.Time) { m.note(creating, begun, err) }(time.Now())
	return m.Journal.Create(ctx, name, header)
}

// Claim implements Journal.
func (m *Measured) Claim(ctx context.Context, name string) (token Token, c Contents, err error) {
	defer func(begun time.Time) { m.note(claiming, begun, err) }(time.Now())
	return m.Journal.Claim(ctx, name)
}

// Append implements Journal.
func (m *Measured) Append(ctx context.Context, name string, token Token, at Position, records ...[]byte) (reached Position, err error) {
	defer func(begun time.Time) { m.note(appending, begun, err) }(time.Now())
	return m.Journal.Append(ctx, name, token, at, records...)
}

// Reached implements Journal.
func (m *Measured) Reached(ctx context.Context, name string, token Token, at Position, mark []byte) (err error) {
	defer func(begun time.Time) { m.note(marking, begun, err) }(time.Now())
	return m.Journal.Reached(ctx, name, token, at, mark)
}

// Keep implements Journal.
func (m *Measured) Keep(ctx context.Context, name string, token Token, at Position, keyframe []byte) (err error) {
	defer func(begun time.Time) { m.note(keeping, begun, err) }(time.Now())
	return m.Journal.Keep(ctx, name, token, at, keyframe)
}
