package natsconn

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"raftplayground/internal/store/storeerr"
)

const (
	// Patience is how long a call waits for the servers. They take up to nine seconds to elect a leader.
	Patience = 10 * time.Second
	// AttemptTimeout is how long to wait for a reply before sending a request again. JetStream never replies to a
	// request that reaches no leader.
	AttemptTimeout = 2 * time.Second
	// retryPause is the time between two attempts.
	retryPause = 100 * time.Millisecond
)

// ErrAgain makes Retry repeat a request whose reply was outdated.
var ErrAgain = errors.New("the data changed during the request")

// Transient reports whether a request that failed with err may succeed if it is sent again.
func Transient(err error) bool {
	for _, transient := range []error{
		ErrDisconnected, ErrAgain, context.DeadlineExceeded, nats.ErrTimeout, nats.ErrNoResponders,
		nats.ErrReconnectBufExceeded, nats.ErrDisconnected, jetstream.ErrNoStreamResponse,
	} {
		if errors.Is(err, transient) {
			return true
		}
	}
	var reply *jetstream.APIError
	if !errors.As(err, &reply) {
		return false
	}
	const streamOffline = 10118
	// A server that has just started doesn't know any stream until it has caught up.
	return reply.Code == 503 || reply.ErrorCode == streamOffline || reply.ErrorCode == jetstream.JSErrCodeStreamNotFound
}

// Retry sends a request until it gets a definite reply, for at most Patience. The request must be safe to repeat. Every
// error is a storeerr.ErrUnavailable, so the request itself must handle replies such as "not found".
func Retry(ctx context.Context, js jetstream.JetStream, request func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(ctx, Patience)
	defer cancel()
	for {
		err := attempt(ctx, js, request)
		if err == nil || !Transient(err) || !pause(ctx) {
			return storeerr.Unavailable(err)
		}
	}
}

// Await repeats open, which opens or creates streams, until it succeeds or ctx ends. It logs each new reason for waiting.
func Await(ctx context.Context, js jetstream.JetStream, log *slog.Logger, open func(context.Context) error) error {
	for logged := ""; ; {
		err := attempt(ctx, js, open)
		if err == nil {
			return nil
		}
		if ctx.Err() == nil && logged != err.Error() {
			logged = err.Error()
			LogWaiting(js, log, err)
		}
		if !pause(ctx) {
			return fmt.Errorf("%w: %w", context.Cause(ctx), err)
		}
	}
}

// LogWaiting logs why the program can't start using JetStream yet.
func LogWaiting(js jetstream.JetStream, log *slog.Logger, err error) {
	switch {
	case errors.Is(err, ErrDisconnected): // a Conn logs the actual reason
		log.Info("waiting for NATS", "servers", js.Conn().Servers()) // without credentials
	case errors.Is(err, nats.ErrNoResponders), errors.Is(err, jetstream.ErrJetStreamNotEnabled), errors.Is(err, jetstream.ErrJetStreamNotEnabledForAccount):
		log.Warn("waiting for NATS JetStream", "error", err, "cure", "if this persists, enable JetStream: nats-server -js")
	default:
		log.Warn("waiting for NATS JetStream", "error", err)
	}
}

func attempt(ctx context.Context, js jetstream.JetStream, request func(context.Context) error) error {
	if !js.Conn().IsConnected() {
		return ErrDisconnected
	}
	ctx, cancel := context.WithTimeout(ctx, AttemptTimeout)
	defer cancel()
	return request(ctx)
}

// pause waits before the next attempt. It returns false if ctx ends first.
func pause(ctx context.Context) bool {
	select {
	case <-ctx.Done():
		return false
	case <-time.After(retryPause):
		return true
	}
}

// Copies is the number of NATS servers that store each stream.
const Copies = 3

// Create calls create with the number of copies for a new stream: Copies, or 1 if the server says that it runs alone.
func Create[T any](create func(copies int) (T, error)) (T, error) {
	created, err := create(Copies)
	const notClustered = 10074
	if reply := (*jetstream.APIError)(nil); errors.As(err, &reply) && reply.ErrorCode == notClustered {
		return create(1)
	}
	return created, err
}

// Conflict reports whether JetStream refused a write because its subject doesn't end with the expected message.
func Conflict(err error) bool {
	var reply *jetstream.APIError
	return errors.As(err, &reply) &&
		(reply.ErrorCode == jetstream.JSErrCodeStreamWrongLastSequence || reply.ErrorCode == jetstream.JSErrCodeStreamWrongLastSequenceConstant)
}
