package jetstream

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"raftplayground/internal/store/leaderread"
	"raftplayground/session/journal"
)

// message is a stored message.
type message struct {
	seq    uint64
	time   time.Time
	header nats.Header
	data   []byte
}

// getRequest is JetStream's request for stored messages.
type getRequest struct {
	Seq         uint64 `json:"seq,omitempty"`
	NextSubject string `json:"next_by_subj,omitempty"`
	Batch       int    `json:"batch,omitempty"`
	MaxBytes    int    `json:"max_bytes,omitempty"`
}

// last returns the last message of a subject; nil if there is none.
func (s *stream) last(ctx context.Context, subject string) (m *message, err error) {
	err = s.try(ctx, journal.MaxRecord, func(ctx context.Context) error {
		found, err := leaderread.Message(ctx, s.js, streamName, subject)
		if errors.Is(err, jetstream.ErrMsgNotFound) {
			return nil
		}
		if err == nil {
			m = &message{seq: found.Sequence, time: found.Time, header: found.Header, data: found.Data}
		}
		return err
	})
	return m, err
}

// errStale: the requested messages were replaced, or the copy that answered does not have them yet.
var errStale = errors.New("the stream has changed")

// most that is requested at once, so that a large journal does not displace the messages of others.
const (
	mostMessages = 1000
	mostBytes    = 4 << 20
)

// between returns all messages of a subject from the first to the last sequence. If the last one is not there, the error
// is errStale.
func (s *stream) between(ctx context.Context, subject string, first, last uint64) (all []*message, err error) {
	for next := first; next <= last; next = all[len(all)-1].seq + 1 {
		var some []*message
		err := s.try(ctx, mostBytes, func(ctx context.Context) (err error) {
			some, err = s.batch(ctx, getRequest{Seq: next, NextSubject: subject, Batch: mostMessages, MaxBytes: mostBytes})
			return err
		})
		if err != nil {
			return nil, err
		}
		if len(some) == 0 {
			pause(ctx, shortestPause)
			return nil, errStale
		}
		all = append(all, some...)
	}
	if all[len(all)-1].seq != last {
		return nil, errStale
	}
	return all, nil
}

// batch returns several messages from any copy of the stream.
func (s *stream) batch(ctx context.Context, request getRequest) ([]*message, error) {
	raw, err := json.Marshal(request)
	if err != nil {
		return nil, err
	}
	inbox := s.conn.NewInbox()
	replies := make(chan *nats.Msg, mostMessages+1)
	subscription, err := s.conn.ChanSubscribe(inbox, replies)
	if err != nil {
		return nil, err
	}
	defer subscription.Unsubscribe() // fails only without a connection
	if err := s.conn.PublishRequest(s.api+"DIRECT.GET."+streamName, inbox, raw); err != nil {
		return nil, err
	}
	var all []*message
	for {
		var reply *nats.Msg
		select {
		case reply = <-replies:
		case <-ctx.Done():
			return nil, ctx.Err()
		}
		switch status := reply.Header.Get("Status"); status {
		case "":
		case "204", "404": // the end
			return all, nil
		case "503":
			return nil, nats.ErrNoResponders
		default:
			return nil, fmt.Errorf("NATS JetStream rejected a request for messages: %s %s", status, reply.Header.Get("Description"))
		}
		m := &message{header: reply.Header, data: reply.Data}
		if m.seq, err = strconv.ParseUint(reply.Header.Get(jetstream.SequenceHeader), 10, 64); err != nil {
			return nil, err
		}
		if m.time, err = time.Parse(time.RFC3339Nano, reply.Header.Get(jetstream.TimeStampHeaer)); err != nil {
			return nil, err
		}
		// Each reply names the one before it. Replies are lost when a route between two servers breaks, and the gap
		// would look like a damaged journal.
		previous := uint64(0)
		if len(all) > 0 {
			previous = all[len(all)-1].seq
		}
		if named := reply.Header.Get(jetstream.LastSequenceHeader); named != "" && named != strconv.FormatUint(previous, 10) {
			return nil, errBusy
		}
		all = append(all, m)
	}
}
