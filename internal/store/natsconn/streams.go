package natsconn

import (
	"context"
	"slices"
	"strings"

	"github.com/nats-io/nats.go/jetstream"
)

// MissingAnswers is how many times in a row NATS must answer that it doesn't have a stream before the stream counts as lost. A server
// that has just started may still be catching up.
const MissingAnswers = 10

// A StreamWatch notices when NATS stops listing one of the playground's streams. Only the leader of all servers provides that list,
// whereas any server that is behind can answer "not found" to a request for the stream itself.
type StreamWatch struct {
	js     jetstream.JetStream
	misses map[string]int // for each stream that has been listed, how many lists in a row have lacked it since
}

// WatchStreams returns a watch that isn't safe for concurrent use. It learns the streams from its first Check.
func WatchStreams(js jetstream.JetStream) *StreamWatch {
	return &StreamWatch{js: js, misses: map[string]int{}}
}

// Check asks for the list once, and returns the streams that have just come to count as lost. An error means that NATS didn't answer.
func (w *StreamWatch) Check(ctx context.Context) (gone []string, err error) {
	var listed []string
	err = attempt(ctx, w.js, func(ctx context.Context) error {
		names := w.js.StreamNames(ctx)
		for name := range names.Name() {
			if strings.Contains(name, "playground-") { // other programs may share the servers, and buckets have a prefix
				listed = append(listed, name)
			}
		}
		return names.Err()
	})
	if err != nil {
		for name := range w.misses {
			w.misses[name] = 0
		}
		return nil, err
	}
	for name := range w.misses {
		w.misses[name]++
	}
	for _, name := range listed {
		w.misses[name] = 0
	}
	for name, misses := range w.misses {
		if misses == MissingAnswers {
			gone = append(gone, name)
		}
	}
	slices.Sort(gone)
	return gone, nil
}
