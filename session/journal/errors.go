package journal

import (
	"errors"
	"fmt"
)

// Errors of a Journal, for errors.Is.
var (
	// ErrName: not a valid name for a journal.
	ErrName = errors.New("invalid journal name: use 1 to 64 characters from a-z, 0-9, '-' and '_', start with a letter or digit, and avoid device names such as con")
	// ErrUnknown: there is no journal with this name.
	ErrUnknown = errors.New("no such journal")
	// ErrExists: there is already a journal with this name.
	ErrExists = errors.New("a journal with this name already exists")
	// ErrFenced: the token is not the current owner's. The journal was claimed again or released.
	ErrFenced = errors.New("the journal has another owner")
	// ErrPosition: the journal is at another position than the caller expects.
	ErrPosition = errors.New("journal position mismatch")
	// ErrTooLarge: a value or the whole journal exceeds its limit; see MaxRecord, MaxMark and MaxJournal.
	ErrTooLarge = errors.New("too large for the journal")
	// ErrNotJSON: a value is not JSON on one line.
	ErrNotJSON = errors.New("not a JSON value on one line")
	// ErrDamaged: the stored data is not what was written. The error is a *DamageError.
	ErrDamaged = errors.New("the journal is damaged")
	// ErrNote: a stored mark or keyframe is not what was written. Only CheckFile reports it.
	ErrNote = errors.New("the mark or keyframe is damaged")
	// ErrQuarantined: the journal was quarantined. The error is a *QuarantineError.
	ErrQuarantined = errors.New("the journal is quarantined")
	// ErrClosed: the Journal was closed.
	ErrClosed = errors.New("the journal is closed")
	// ErrUnanswered: a storage on other machines did not answer in time. Whether the call has taken effect is unknown.
	ErrUnanswered = errors.New("the storage did not respond, so the operation may or may not have taken effect")
	// ErrFull: the storage is full.
	ErrFull = errors.New("the storage is full")
	// ErrInUse: another process uses the directory.
	ErrInUse = errors.New("another process is using this data directory")
)

// DamageError describes where a journal is damaged.
type DamageError struct {
	Name   string
	Line   int   // from 1
	Offset int64 // of the line's first byte
	Reason string
}

func (e *DamageError) Error() string {
	return fmt.Sprintf("journal %s: %v: line %d, at byte %d: %s", Short(e.Name), ErrDamaged, e.Line, e.Offset, e.Reason)
}

// Is makes errors.Is(err, ErrDamaged) true.
func (e *DamageError) Is(target error) bool { return target == ErrDamaged }

// QuarantineError says why a journal was quarantined.
type QuarantineError struct {
	Name   string
	Reason string
}

func (e *QuarantineError) Error() string {
	return fmt.Sprintf("journal %s: %v: %s", Short(e.Name), ErrQuarantined, e.Reason)
}

// Is makes errors.Is(err, ErrQuarantined) true.
func (e *QuarantineError) Is(target error) bool { return target == ErrQuarantined }
