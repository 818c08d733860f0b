package jetstream

import (
	"context"
	"errors"

	"github.com/nats-io/nats.go"

	"raftplayground/session/journal"
)

// damagedSubject has the logs that SetAside has removed. Nothing reads or deletes them.
const damagedSubject subject = "damaged"

// SetAside removes a damaged or quarantined journal, so that a restore can create it again. It leaves any other journal as it is.
func (j *Journals) SetAside(ctx context.Context, name string) error {
	return j.call(ctx, name, func(ctx context.Context, _ *used) error {
		s := j.stream
		end, _, err := s.read(ctx, name)
		if !errors.Is(err, journal.ErrDamaged) && !errors.Is(err, journal.ErrQuarantined) {
			return err
		}
		messages, err := s.between(ctx, logSubject.of(name), 1, end.seq)
		if err != nil {
			return err
		}
		for _, m := range messages {
			aside := &nats.Msg{Subject: damagedSubject.of(name), Header: nats.Header{stateHeader: m.header.Values(stateHeader)}, Data: m.data}
			err := s.try(ctx, len(m.data), func(ctx context.Context) error {
				_, err := s.js.PublishMsg(ctx, aside)
				return err
			})
			if err != nil {
				return err
			}
		}
		removal := end.next(newToken())
		removal.Removed, removal.First = true, 0
		return s.append(ctx, name, &removal, end.seq)
	})
}
