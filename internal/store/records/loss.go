//go:build !js

package records

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/nats-io/nats.go/jetstream"

	"raftplayground/internal/store/leaderread"
	"raftplayground/internal/store/natsconn"
	"raftplayground/internal/store/storeerr"
)

// Every replica and every data command creates the stream if it is missing, so a lost stream soon looks like a new installation. Only
// a process that has opened the earlier stream can tell the two apart. It leaves a marker for the others, which a restore replaces.

// ErrLost means that NATS has lost the records, and that no restore has finished since. It is a storeerr.ErrUnavailable.
var ErrLost = fmt.Errorf("%w: NATS has lost data, and is waiting for `playground data restore`", storeerr.ErrUnavailable)

const (
	// createdKey names the time of the stream's creation in its metadata. NATS's own creation time can't identify a stream, because
	// each server stores the time at which it made its copy.
	createdKey = "playground-created"
	// markerSubject doesn't end in a valid key, so no version takes the marker for a record or puts it in a backup.
	markerSubject = subjectPrefix + "STATE"

	markerLost, markerRestored = "lost", "restored"
)

// creationTime returns the zero time for a stream that an older version has created.
func creationTime(info *jetstream.StreamInfo) time.Time {
	created, _ := time.Parse(time.RFC3339Nano, info.Config.Metadata[createdKey])
	return created
}

// checkSameStream fails with ErrLost if the stream isn't the one that was opened. Until it has passed, a record that wasn't found may
// still exist in a backup.
func (s *stream) checkSameStream(ctx context.Context) error {
	return natsconn.Retry(ctx, s.js, func(ctx context.Context) error {
		opened, err := s.js.Stream(ctx, streamName)
		if err == nil && !creationTime(opened.CachedInfo()).Equal(s.created) {
			return ErrLost
		}
		return err
	})
}

// CheckLoss fails with ErrLost if a replica has reported a loss, or if the store in NATS was replaced after it was opened. Any other error
// means that NATS didn't answer. A store that isn't in NATS always passes.
func (s *Store) CheckLoss(ctx context.Context) error {
	in, ok := s.backend.(*stream)
	if !ok {
		return nil
	}
	marker, err := leaderread.Find(ctx, in.js, streamName, markerSubject)
	if err != nil {
		return err
	}
	if marker != nil && string(marker.Data) == markerLost {
		return ErrLost
	}
	return in.checkSameStream(ctx)
}

// ReportLoss is for a replica that has seen NATS lose data. If the records are gone, it makes CheckLoss fail in every process until
// MarkRestored is called, and fails with ErrLost. It returns nil if NATS still has the records, even older ones, or has them again.
func (s *Store) ReportLoss(ctx context.Context) error {
	in, ok := s.backend.(*stream)
	if !ok {
		return nil
	}
	// Without retries, the requests below can't span a restart of NATS, and so mix up two streams.
	ctx, cancel := context.WithTimeout(ctx, natsconn.AttemptTimeout)
	defer cancel()
	info, err := openStream(ctx, in.js)
	if err != nil {
		return err
	}
	marker, err := leaderread.Message(ctx, in.js, streamName, markerSubject)
	switch {
	case err == nil && string(marker.Data) == markerLost:
		return ErrLost
	case !errors.Is(err, jetstream.ErrMsgNotFound):
		return err
	}
	created := creationTime(info)
	isEarlierStream := created.Before(in.created) && info.State.Msgs > 0 // as when the original volume is mounted again
	if created.Equal(in.created) || isEarlierStream {
		return nil
	}
	// This must not replace the marker of a restore that has just finished.
	_, err = in.js.Publish(ctx, markerSubject, []byte(markerLost), jetstream.WithExpectLastSequencePerSubject(0))
	if err != nil {
		return err
	}
	return ErrLost
}

// MarkRestored ends the wait after a loss, including one that no replica has noticed yet. Call it once everything has been copied in.
func (s *Store) MarkRestored(ctx context.Context) error {
	in, ok := s.backend.(*stream)
	if !ok {
		return nil
	}
	if err := in.checkSameStream(ctx); err != nil { // NATS may have lost the first part of the copy
		return err
	}
	return natsconn.Retry(ctx, in.js, func(ctx context.Context) error {
		_, err := in.js.Publish(ctx, markerSubject, []byte(markerRestored))
		return err
	})
}
