package jetstream

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"strconv"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"raftplayground/internal/store/natsconn"
	"raftplayground/session/journal"
)

// append appends an entry to a journal's log, if the log still ends with the message after. It sets the entry's sequence
// and time. The error is errMoved if the log has a later message.
func (s *stream) append(ctx context.Context, name string, e *entry, after uint64) error {
	seq, err := s.publish(ctx, name, after, e.messages(name), func(end entry) bool {
		return end.Owner == e.Owner && end.Write == e.Write // it was written, but the answer was lost
	})
	e.seq, e.time = seq, time.Now()
	return err
}

// publish publishes messages of a journal at once, if its log still ends with the message after, and returns the sequence
// of the last one. done reports whether the log ends with one of these messages. With errMoved, the error is also
// journal.ErrUnanswered if an earlier try was not answered: then they may be in the log before the later message.
func (s *stream) publish(ctx context.Context, name string, after uint64, messages []*nats.Msg, done func(end entry) bool) (seq uint64, err error) {
	messages[0].Header.Set(jetstream.ExpectedLastSubjSeqHeader, strconv.FormatUint(after, 10))
	messages[0].Header.Set(jetstream.ExpectedLastSubjSeqSubjHeader, logSubject.of(name))
	size := 0
	for _, m := range messages {
		size += len(m.Data)
	}
	tries := 0
	err = s.try(ctx, size, func(ctx context.Context) error {
		tries++
		ack, err := s.publishOnce(ctx, messages)
		if err == nil {
			seq = ack.Sequence
			s.see(seq)
			return nil
		}
		if !natsconn.Conflict(err) {
			return err
		}
		switch end, err := s.end(ctx, name); {
		case err != nil && !isThere(err) && !errors.Is(err, journal.ErrUnknown):
			return err
		case done(end):
			seq = end.seq
			return nil
		case end.seq == after:
			return errBusy // an earlier try may still take effect
		case tries > 1:
			return fmt.Errorf("%w; %w", errMoved, journal.ErrUnanswered)
		default:
			return errMoved
		}
	})
	return seq, err
}

func (s *stream) publishOnce(ctx context.Context, messages []*nats.Msg) (*jetstream.PubAck, error) {
	last := len(messages) - 1
	if last > 0 {
		batch := rand.Text()
		for i, m := range messages {
			m.Header.Set("Nats-Batch-Id", batch)
			m.Header.Set("Nats-Batch-Sequence", strconv.Itoa(i+1))
			if i == last {
				m.Header.Set("Nats-Batch-Commit", "1")
			} else if err := s.conn.PublishMsg(m); err != nil {
				return nil, err
			}
		}
	}
	return s.js.PublishMsg(ctx, messages[last], jetstream.WithRetryAttempts(0))
}

// end returns the last entry of a journal's log. The error is ErrUnknown, a *journal.QuarantineError, a
// *journal.DamageError or errLater.
func (s *stream) end(ctx context.Context, name string) (entry, error) {
	m, err := s.last(ctx, logSubject.of(name))
	if err != nil {
		return entry{}, err
	}
	if m == nil {
		return entry{}, journal.ErrUnknown
	}
	e, err := entryOf(name, m)
	switch {
	case err != nil:
		return e, err
	case e.Removed:
		return e, journal.ErrUnknown
	case e.Quarantined != "":
		return e, &journal.QuarantineError{Name: name, Reason: e.Quarantined}
	}
	return e, nil
}

// isThere reports whether a journal exists, by the error of end.
func isThere(err error) bool {
	return err == nil || errors.Is(err, journal.ErrQuarantined) || errors.Is(err, journal.ErrDamaged) || errors.Is(err, errLater)
}

// read returns the last entry of a journal's log and the text of all, with the errors of end.
func (s *stream) read(ctx context.Context, name string) (end entry, text []byte, err error) {
	for {
		end, err = s.end(ctx, name)
		if err != nil || end.First == 0 {
			return end, end.text, err
		}
		messages, err := s.between(ctx, logSubject.of(name), end.First, end.seq)
		if errors.Is(err, errStale) {
			continue
		}
		if err == nil {
			text, err = textOf(name, messages)
		}
		return end, text, err
	}
}

// textOf returns the text of a whole log.
func textOf(name string, messages []*message) (text []byte, err error) {
	reached, lines := journal.Position(0), 0
	damage := func(format string, args ...any) error {
		return &journal.DamageError{Name: name, Line: lines + 1, Offset: int64(len(text)), Reason: fmt.Sprintf(format, args...)}
	}
	for i, m := range messages {
		e, err := entryOf(name, m)
		if err != nil {
			return nil, err
		}
		n := bytes.Count(e.text, lineBreak)
		if i == 0 {
			if e.First != 0 {
				return nil, damage("the beginning is missing")
			}
			n--
		}
		reached += journal.Position(n)
		if reached != e.Reached {
			return nil, damage("found %d records up to this point, but expected %d", reached, e.Reached)
		}
		text, lines = append(text, e.text...), lines+bytes.Count(e.text, lineBreak)
	}
	return text, nil
}
