package jetstream

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/nats-io/nats.go/jetstream"

	"raftplayground/internal/store/leaderread"
	"raftplayground/internal/store/natsconn"
	"raftplayground/session/journal"
)

const (
	streamName = "playground-journals"
	// subjects is where the subjects of the stream begin.
	subjects = "playground.journal."
)

// subject is the last token of a subject.
type subject string

const (
	logSubject      subject = "log"
	markSubject     subject = "mark"
	keyframeSubject subject = "keyframe"
)

// of returns the subject for a journal.
func (s subject) of(name string) string { return subjects + name + "." + string(s) }

// format is the version of the stream's messages. A version that earlier programs can't read gets a new number. Then they
// refuse the stream when they start, and the journals that a later program wrote while they run.
const format = 1

// formatKey is the version's name in the stream's metadata.
const formatKey = "playground-format"

// errLater: a later version of the program wrote it.
var errLater = errors.New("written by a newer version of the playground; upgrade this server")

// stream is the stream with all journals.
type stream struct {
	js jetstream.JetStream
	// api is the beginning of the subjects for requests to JetStream.
	api  string
	conn *connection
	// latest is the latest sequence that this process has seen.
	latest atomic.Uint64
}

// old is how many messages back an old one is. To find the messages of a subject, JetStream reads all blocks of the stream
// from its first one to its last one. A block has 8 MB, which is some thousand messages.
const old = 20_000

func (s *stream) isOld(seq uint64) bool { return seq+old < s.latest.Load() }

// see notes a sequence.
func (s *stream) see(seq uint64) {
	for before := s.latest.Load(); seq > before && !s.latest.CompareAndSwap(before, seq); before = s.latest.Load() {
	}
}

// openStream opens the stream, and creates it if needed.
func openStream(ctx context.Context, js jetstream.JetStream, log *slog.Logger) (*stream, error) {
	s := &stream{js: js, api: leaderread.API(js), conn: watch(js.Conn())}
	said := ""
	for {
		attempt, cancel := context.WithTimeout(ctx, answerTime)
		final, err := s.open(attempt, log)
		cancel()
		if err == nil || final {
			return s, err
		}
		if said != err.Error() {
			said = err.Error()
			natsconn.LogWaiting(js, log, err)
		}
		if !pause(ctx, time.Second/4) {
			return nil, fmt.Errorf("%w: %w", context.Cause(ctx), err)
		}
	}
}

// open opens the stream. final reports that an error stays.
func (s *stream) open(ctx context.Context, log *slog.Logger) (final bool, err error) {
	if !s.conn.IsConnected() {
		return false, natsconn.ErrDisconnected
	}
	if most := s.conn.MaxPayload(); most < maxPayload {
		return true, fmt.Errorf("the NATS servers accept messages of up to %d bytes, but %d are needed; set max_payload to its default of 1MB", most, maxPayload)
	}
	found, err := s.js.Stream(ctx, streamName)
	if errors.Is(err, jetstream.ErrStreamNotFound) {
		found, err = natsconn.Create(func(copies int) (jetstream.Stream, error) {
			return s.js.CreateStream(ctx, jetstream.StreamConfig{
				Name: streamName, Description: "Journals of the Raft Playground's sessions", Subjects: []string{subjects + ">"},
				Storage: jetstream.FileStorage, Replicas: copies, Discard: jetstream.DiscardNew,
				AllowDirect: true, AllowRollup: true, AllowAtomicPublish: true,
				Metadata: map[string]string{formatKey: strconv.Itoa(format)},
			})
		})
	}
	if err != nil {
		return false, err
	}
	s.see(found.CachedInfo().State.LastSeq)
	c := found.CachedInfo().Config
	if wrote, err := strconv.Atoi(c.Metadata[formatKey]); err == nil && wrote > format {
		return true, fmt.Errorf("stream %s: %w", streamName, errLater)
	}
	if !c.AllowDirect || !c.AllowRollup || !c.AllowAtomicPublish {
		return true, fmt.Errorf("stream %s must allow direct gets, rollups and atomic batches: use NATS 2.12 or later", streamName)
	}
	if c.Replicas < natsconn.Copies {
		log.Warn("nothing is replicated: all data is lost if this NATS server loses its disk", "copies", c.Replicas,
			"cure", "for production, run three NATS servers and move the data there with `playground data`")
	}
	return false, nil
}

// room returns ErrFull if no new journals should be created.
func (s *stream) room(ctx context.Context) error {
	var info *jetstream.StreamInfo
	err := s.try(ctx, 0, func(ctx context.Context) error {
		found, err := s.js.Stream(ctx, streamName)
		if err == nil {
			info = found.CachedInfo()
		}
		return err
	})
	if err != nil {
		return err
	}
	if most := info.Config.MaxBytes; most > 0 && info.State.Bytes >= uint64(most-most/sparedShare) {
		return fmt.Errorf("%w: the last 5%% of stream %s is reserved for existing journals", journal.ErrFull, streamName)
	}
	return nil
}

// sparedShare is the part of a limited stream that is reserved for existing journals.
const sparedShare = 20

// vacate lets a journal be created whose name another one had. It returns ErrExists if there still is one.
func (s *stream) vacate(ctx context.Context, name string) error {
	switch end, err := s.end(ctx, name); {
	case errors.Is(err, journal.ErrUnknown):
		return s.purge(ctx, name, end.seq) // what was left when it was removed
	case isThere(err):
		return journal.ErrExists
	default:
		return err
	}
}

// purge deletes the messages of a removed journal up to the one with which it was removed.
func (s *stream) purge(ctx context.Context, name string, last uint64) error {
	return s.try(ctx, 0, func(ctx context.Context) error {
		found, err := s.js.Stream(ctx, streamName)
		if err != nil {
			return err
		}
		for _, subject := range []subject{markSubject, keyframeSubject, logSubject} {
			if err := found.Purge(ctx, jetstream.WithPurgeSubject(subject.of(name)), jetstream.WithPurgeSequence(last+1)); err != nil {
				return err
			}
		}
		return nil
	})
}
