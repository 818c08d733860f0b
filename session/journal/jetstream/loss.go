package jetstream

import (
	"context"
	"errors"

	"github.com/nats-io/nats.go/jetstream"

	"raftplayground/internal/store/leaderread"
)

// CheckLoss reports whether NATS has emptied the stream, or replaced it with an older or a new one, since the previous call. An error
// means that the stream's leader didn't answer, which is also the case while the stream doesn't exist.
//
// It relies on the message of listSubject, which is only ever replaced by one with a higher sequence.
func (j *Journals) CheckLoss(ctx context.Context) (hasLost bool, err error) {
	ctx, cancel := context.WithTimeout(ctx, answerTime)
	defer cancel()
	before := j.lastList.Load()
	now, err := leaderread.Message(ctx, j.stream.js, streamName, listSubject)
	if err != nil && !errors.Is(err, jetstream.ErrMsgNotFound) {
		return false, err
	}
	j.lastList.Store(now)
	switch {
	case before == nil:
		return false, nil
	case now == nil:
		return true, nil
	}
	return now.Sequence <= before.Sequence && !now.Time.Equal(before.Time), nil
}
