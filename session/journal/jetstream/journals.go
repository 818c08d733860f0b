// Package jetstream stores journals in NATS JetStream, so that several servers of the playground can share them.
//
// One stream holds all journals. The messages of a journal have three subjects:
//
//	playground.journal.NAME.log       the header and the records
//	playground.journal.NAME.mark      the latest mark
//	playground.journal.NAME.keyframe  the latest keyframe
//
// A restore moves a damaged log to playground.journal.NAME.damaged.
//
// # Fencing
//
// Each write of an owner names the last message of the log that the owner knows, and JetStream refuses it if there is a
// later one. A claim is a message of the log. So after a claim all writes of the earlier owner are refused, also those
// that are still on their way.
//
// # Durability
//
// When a write returns, at least two of three NATS servers have it. It is on their disks only if they run with
// "sync_interval: always", as in deploy/nats.conf. By default they sync every two minutes, and then even a power failure of
// one server can lose acknowledged writes: see docs/operating/scaling.md.
//
// A session that plays has up to 20 marks a second. So Reached does not wait for the servers: the latest mark is stored
// once a second. Append stores it, too, if it is called without records.
//
// # Servers that don't answer
//
// A call whose ctx has no deadline tries for ten seconds. That is longer than the NATS servers take to elect a leader
// when one of them dies. A write that was not answered is repeated, and takes effect once. If there is still no answer,
// the error is journal.ErrUnanswered, unless the call surely had no effect.
package jetstream

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"sync/atomic"

	"github.com/nats-io/nats.go/jetstream"

	"raftplayground/session/journal"
)

// Journals implements journal.Journal.
type Journals struct {
	stream *stream
	log    *slog.Logger
	calls

	marksFail atomic.Bool                            // the last try to store a mark failed
	lastList  atomic.Pointer[jetstream.RawStreamMsg] // the message that CheckLoss last read
}

// Open opens the stream of journals, and creates it if needed. If the servers are away it logs that, and waits for them
// until ctx ends. The connection of js belongs to the caller, who closes it after the Journals.
func Open(ctx context.Context, js jetstream.JetStream, log *slog.Logger) (*Journals, error) {
	s, err := openStream(ctx, js, log)
	if err != nil {
		return nil, fmt.Errorf("journals in NATS JetStream: %w", err)
	}
	return &Journals{stream: s, log: log, calls: calls{used: make(map[string]*used)}}, nil
}

// Create implements journal.Journal.
func (j *Journals) Create(ctx context.Context, name string, header []byte) (token journal.Token, err error) {
	err = j.call(ctx, name, func(ctx context.Context, u *used) error {
		if err := journal.CheckValue("header", header, journal.MaxRecord); err != nil {
			return err
		}
		e := entry{state: state{Format: format, Owner: newToken(), Size: int64(len(header))}, text: join(header)}
		err := j.stream.append(ctx, name, &e, 0)
		if errors.Is(err, errMoved) {
			if err := j.stream.vacate(ctx, name); err != nil {
				return err
			}
			err = j.stream.append(ctx, name, &e, 0)
		}
		if errors.Is(err, errMoved) {
			return journal.ErrExists
		}
		if err != nil {
			return err
		}
		token = e.Owner
		j.own(u, &owner{last: e})
		return nil
	})
	return token, err
}

// Claim implements journal.Journal.
func (j *Journals) Claim(ctx context.Context, name string) (token journal.Token, contents journal.Contents, err error) {
	err = j.call(ctx, name, func(ctx context.Context, u *used) error {
		_ = j.storeMark(ctx, name, u.owner) // a mark may be lost
		for {
			end, text, damage := j.stream.read(ctx, name)
			if damage != nil && !errors.Is(damage, journal.ErrDamaged) {
				return damage
			}
			claim := end.next(newToken())
			if damage == nil && len(text) <= mostText && j.stream.isOld(claim.First) {
				claim.First, claim.text = 0, text // one message replaces the log
			}
			err := j.stream.append(ctx, name, &claim, end.seq)
			if errors.Is(err, errMoved) {
				continue
			}
			if err != nil {
				return err
			}
			token = claim.Owner
			j.own(u, &owner{last: claim, damage: damage})
			if damage != nil {
				return damage
			}
			contents, err = j.stream.contents(ctx, name, text)
			return err
		}
	})
	return token, contents, err
}

// Append implements journal.Journal.
func (j *Journals) Append(ctx context.Context, name string, token journal.Token, at journal.Position, records ...[]byte) (reached journal.Position, err error) {
	err = j.change(ctx, name, token, func(ctx context.Context, o *owner) error {
		if o.damage != nil {
			return o.damage
		}
		if at != o.last.Reached {
			return journal.PositionError(at, o.last.Reached)
		}
		if err := journal.CheckRecords(records); err != nil {
			return err
		}
		reached = at + journal.Position(len(records))
		if len(records) == 0 {
			return j.prove(ctx, name, o)
		}
		e := o.last.next(token)
		e.Reached = reached
		e.Changed = nil
		e.text = join(records...)
		e.Size += int64(len(e.text) - len(records))
		if e.Size > journal.MaxJournal {
			return fmt.Errorf("%w: the journal would grow to %d bytes, but the limit is %d", journal.ErrTooLarge, e.Size, journal.MaxJournal)
		}
		return j.write(ctx, name, o, e)
	})
	if err != nil {
		return 0, err
	}
	return reached, nil
}

// Keep implements journal.Journal. It does not wait for servers that are away, since a server that shuts down has to keep and
// release thousands.
func (j *Journals) Keep(ctx context.Context, name string, token journal.Token, at journal.Position, keyframe []byte) error {
	ctx, cancel := patiently(ctx, len(keyframe))
	defer cancel()
	return j.change(ctx, name, token, func(ctx context.Context, o *owner) error {
		if o.damage != nil {
			return o.damage
		}
		if err := journal.CheckNote("keyframe", at, o.last.Reached, keyframe, journal.MaxKeyframe); err != nil {
			return err
		}
		ctx, cancel := j.stream.conn.briefly(ctx)
		defer cancel()
		return j.stream.note(ctx, name, keyframeSubject, &journal.Note{At: at, Data: keyframe}, o.last.seq)
	})
}

// Release implements journal.Journal. Like Keep, it does not wait for servers that are away.
func (j *Journals) Release(ctx context.Context, name string, token journal.Token) error {
	return j.end(ctx, name, token, func(ctx context.Context, o *owner) error {
		ctx, cancel := j.stream.conn.briefly(ctx)
		defer cancel()
		return j.prove(ctx, name, o)
	})
}

// Remove implements journal.Journal.
func (j *Journals) Remove(ctx context.Context, name string, token journal.Token) error {
	return j.end(ctx, name, token, func(ctx context.Context, o *owner) error {
		if o.damage != nil {
			return o.damage
		}
		e := o.last.next(token)
		e.Removed, e.First = true, 0
		if err := j.write(ctx, name, o, e); err != nil {
			return err
		}
		// The journal is unknown now. If its messages stay, Unused purges them.
		if err := j.stream.purge(ctx, name, o.last.seq); err != nil {
			j.log.Warn("purging a removed journal failed, will retry", "session", journal.Short(name), "error", err)
		}
		return nil
	})
}

// Quarantine implements journal.Journal.
func (j *Journals) Quarantine(ctx context.Context, name string, token journal.Token, reason string) error {
	return j.end(ctx, name, token, func(ctx context.Context, o *owner) error {
		e := o.last.next(token)
		e.Quarantined = journal.CutReason(reason)
		err := j.write(ctx, name, o, e)
		if err == nil {
			j.log.Error("journal quarantined", "session", journal.Short(name), "reason", e.Quarantined, "subject", logSubject.of(name))
		}
		return err
	})
}

// Read implements journal.Journal.
func (j *Journals) Read(ctx context.Context, name string) (contents journal.Contents, err error) {
	err = j.call(ctx, name, func(ctx context.Context, u *used) error {
		_ = j.storeMark(ctx, name, u.owner)
		_, text, err := j.stream.read(ctx, name)
		if err != nil {
			return err
		}
		contents, err = j.stream.contents(ctx, name, text)
		return err
	})
	return contents, err
}

// prove returns an error unless the owner still is the owner. It stores the latest mark.
func (j *Journals) prove(ctx context.Context, name string, o *owner) error {
	if j.marked(o) != nil {
		return j.storeMark(ctx, name, o)
	}
	return j.write(ctx, name, o, o.last.next(o.last.Owner))
}

// write appends a message to the log of an owned journal.
func (j *Journals) write(ctx context.Context, name string, o *owner, e entry) error {
	err := j.stream.append(ctx, name, &e, o.last.seq)
	if err == nil {
		j.reach(o, e)
	}
	return err
}

func newToken() journal.Token { return journal.Token(1 + rand.Uint64N(1<<63)) }
