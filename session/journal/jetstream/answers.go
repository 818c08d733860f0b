package jetstream

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/nats-io/nats.go/jetstream"

	"raftplayground/internal/store/natsconn"
	"raftplayground/internal/store/storeerr"
	"raftplayground/session/journal"
)

var (
	// errPatience: the servers did not answer for as long as a call waits.
	errPatience = fmt.Errorf("the NATS servers did not respond within %v", patience)
	// errBusy: the servers are still at an earlier try of the same write, or a copy of the stream is behind.
	errBusy = errors.New("the NATS servers are busy with this journal")
	// errMoved: the log has a later message than the caller knows.
	errMoved = errors.New("the log has a newer message")
)

const (
	// answerTime is how long the answer to a request may take until it is repeated, and byteTime how much longer for each
	// byte.
	answerTime = natsconn.AttemptTimeout
	byteTime   = time.Microsecond
	// shortestPause and longestPause limit the time between two requests.
	shortestPause = 5 * time.Millisecond
	longestPause  = 250 * time.Millisecond
)

// try makes a request until it is answered or ctx ends. bytes is how much it may transfer.
func (s *stream) try(ctx context.Context, bytes int, request func(context.Context) error) error {
	sent := false
	for wait := shortestPause; ; wait = min(2*wait, longestPause) {
		err := natsconn.ErrDisconnected
		if s.conn.IsConnected() {
			err = s.conn.during(ctx, answerTime+time.Duration(bytes)*byteTime, request)
			sent = true
		}
		if err == nil || !isSilence(err) {
			return asFull(err)
		}
		if !pause(ctx, wait) {
			if sent {
				err = fmt.Errorf("%w: %v", journal.ErrUnanswered, err) // not %w: err is not about the caller's ctx
			}
			if cause := context.Cause(ctx); !errors.Is(err, cause) {
				err = fmt.Errorf("%w: %w", cause, err)
			}
			return storeerr.Unavailable(err)
		}
	}
}

// pause waits, and returns false if ctx ends.
func pause(ctx context.Context, wait time.Duration) bool {
	timer := time.NewTimer(wait)
	defer timer.Stop()
	select {
	case <-ctx.Done():
		return false
	case <-timer.C:
		return true
	}
}

// isSilence reports whether an error means that a request should be repeated.
func isSilence(err error) bool {
	return errors.Is(err, errBroken) || errors.Is(err, errBusy) || natsconn.Transient(err) && !errors.Is(asFull(err), journal.ErrFull)
}

// asFull wraps an answer in journal.ErrFull if it says that there is no space.
func asFull(err error) error {
	var answer *jetstream.APIError
	if !errors.As(err, &answer) || errors.Is(err, journal.ErrFull) {
		return err
	}
	switch answer.ErrorCode {
	case 10002, 10023, 10028, 10047: // the account, the server, its memory or its disk is at its limit
		return fmt.Errorf("%w: %w", journal.ErrFull, err)
	}
	if strings.Contains(answer.Description, "maximum bytes") || strings.Contains(answer.Description, "no space") {
		return fmt.Errorf("%w: %w", journal.ErrFull, err)
	}
	return err
}
