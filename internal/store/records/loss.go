//go:build !js

package records

import (
	"cmp"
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
//
// A stream whose message files were lost keeps its metadata, and usually its last sequence, so it looks like one whose records were all
// deleted. To tell those apart, replicas give a blank marker to a stream that has records. Nothing deletes a marker.

// ErrLost means that NATS has lost the records, and that no restore has finished since. It is a storeerr.ErrUnavailable.
var ErrLost = fmt.Errorf("%w: NATS has lost data, and is waiting for `playground data restore`", storeerr.ErrUnavailable)

const (
	// createdKey names the time of the stream's creation in its metadata. NATS's own creation time can't identify a stream, because
	// each server stores the time at which it made its copy.
	createdKey = "playground-created"
	// markerSubject doesn't end in a valid key, so no version takes the marker for a record or puts it in a backup.
	markerSubject = subjectPrefix + "STATE"

	markerBlank, markerLost, markerRestored = "", "lost", "restored"
)

// CheckLoss fails with ErrLost if a replica has reported a loss, or if the store in NATS was emptied or replaced after it was opened.
// Any other error means that NATS didn't answer. A store that isn't in NATS always passes.
func (s *Store) CheckLoss(ctx context.Context) error {
	in, ok := s.backend.(*stream)
	if !ok {
		return nil
	}
	return natsconn.Retry(ctx, in.js, func(ctx context.Context) error {
		marker, err := in.inspect(ctx)
		if says(marker, markerLost) {
			return ErrLost
		}
		return err
	})
}

// Guard is CheckLoss for a replica, which calls it regularly. From the first call on, the store gives the stream a marker as soon as
// it has records. Data commands must not call it, because a backup never changes its source.
func (s *Store) Guard(ctx context.Context) error {
	in, ok := s.backend.(*stream)
	if !ok {
		return nil
	}
	in.guarded.Store(true)
	if err := s.CheckLoss(ctx); err != nil {
		return err
	}
	if in.hadRecords.Load() && in.marker.Load() != nil {
		return nil
	}
	return natsconn.Retry(ctx, in.js, func(ctx context.Context) error {
		found, err := in.hasRecords(ctx)
		if found {
			in.noteRecord(ctx)
		}
		return err
	})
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
	marker, err := in.inspect(ctx)
	switch {
	case says(marker, markerLost):
		return ErrLost
	case says(marker, markerRestored):
		return nil
	case !errors.Is(err, ErrLost):
		return err
	}
	isOriginal, err := in.isOriginal(ctx, info)
	if isOriginal || err != nil {
		return err
	}
	// This must not replace the marker of a restore that has just finished.
	return cmp.Or(in.replaceMarker(ctx, marker, markerLost), ErrLost)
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

// checkSameStream fails with ErrLost if the stream was emptied or replaced after it was opened. Until it has passed, a record that
// wasn't found may still exist in a backup.
func (s *stream) checkSameStream(ctx context.Context) error {
	return natsconn.Retry(ctx, s.js, func(ctx context.Context) error {
		_, err := s.inspect(ctx)
		return err
	})
}

// inspect is one attempt at checkSameStream. It also returns the stream's marker, or nil, even with ErrLost.
//
// It reads messages instead of the stream's state, because a copy that is still catching up also reports a state.
func (s *stream) inspect(ctx context.Context) (*jetstream.RawStreamMsg, error) {
	known := s.marker.Load()
	marker, err := orNil(leaderread.Message(ctx, s.js, StreamName, markerSubject))
	if err != nil {
		return nil, err
	}
	if known != nil && marker != nil && marker.Time.Equal(known.Time) {
		return marker, nil
	}
	opened, err := s.js.Stream(ctx, StreamName)
	if err != nil {
		return marker, err
	}
	if !creationTime(opened.CachedInfo()).Equal(s.created) {
		return marker, ErrLost
	}
	if known != nil && !says(marker, markerRestored) {
		// A snapshot from before the marker has older records. An emptied stream has at most newer ones.
		oldest, err := orNil(leaderread.First(ctx, s.js, StreamName, subjectPrefix+">"))
		if err != nil {
			return marker, err
		}
		if oldest == nil || oldest.Time.After(known.Time) {
			return marker, ErrLost
		}
	}
	s.marker.CompareAndSwap(known, marker)
	return marker, nil
}

// isOriginal reports whether a stream was there before the one that was opened, as when the original volume is mounted again.
// A stream without records doesn't count if it takes the place of records that were in use.
func (s *stream) isOriginal(ctx context.Context, info *jetstream.StreamInfo) (bool, error) {
	created := creationTime(info)
	if !created.Before(s.created) {
		return false, nil
	}
	found, err := s.hasRecords(ctx)
	if found || err != nil {
		return found, err
	}
	if s.hadRecords.Load() && !says(s.marker.Load(), markerLost) {
		return false, nil
	}
	// An older version may have created the stream long ago, or just after the loss.
	return cmp.Or(created, info.Created).Before(s.created), nil
}

// hasRecords asks the stream's leader.
func (s *stream) hasRecords(ctx context.Context) (bool, error) {
	for _, read := range []leaderRead{leaderread.First, leaderread.Message} { // the marker can be one of the two
		m, err := orNil(read(ctx, s.js, StreamName, subjectPrefix+">"))
		if m == nil {
			return false, err
		}
		if m.Subject != markerSubject {
			return true, nil
		}
	}
	return false, nil
}

type leaderRead func(ctx context.Context, js jetstream.JetStream, stream, subject string) (*jetstream.RawStreamMsg, error)

// noteRecord gives a guarded stream its blank marker, unless it has a marker. If that fails, Guard tries again.
func (s *stream) noteRecord(ctx context.Context) {
	if !s.guarded.Load() {
		return
	}
	s.hadRecords.Store(true)
	if s.marker.Load() != nil {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, natsconn.AttemptTimeout)
	defer cancel()
	_ = s.replaceMarker(ctx, nil, markerBlank) // another replica may have been first
	_, _ = s.inspect(ctx)                      // which remembers the marker
}

// replaceMarker fails if the stream's marker is no longer old, which is nil for no marker.
func (s *stream) replaceMarker(ctx context.Context, old *jetstream.RawStreamMsg, value string) error {
	var sequence uint64
	if old != nil {
		sequence = old.Sequence
	}
	_, err := s.js.Publish(ctx, markerSubject, []byte(value), jetstream.WithExpectLastSequencePerSubject(sequence))
	return err
}

func says(marker *jetstream.RawStreamMsg, value string) bool {
	return marker != nil && string(marker.Data) == value
}

// orNil turns the leader's answer that there is no such message into a nil message.
func orNil(m *jetstream.RawStreamMsg, err error) (*jetstream.RawStreamMsg, error) {
	if errors.Is(err, jetstream.ErrMsgNotFound) {
		return nil, nil
	}
	return m, err
}

// creationTime returns the zero time for a stream that an older version has created.
func creationTime(info *jetstream.StreamInfo) time.Time {
	created, _ := time.Parse(time.RFC3339Nano, info.Config.Metadata[createdKey])
	return created
}
