// Package leaderread reads what was stored last in a stream of NATS JetStream. The client's own methods ask any copy of the stream, also
// one that is behind.
package leaderread

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"strings"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"raftplayground/internal/store/natsconn"
)

// API returns the beginning of the subjects of requests to JetStream.
func API(js jetstream.JetStream) string {
	if domain := js.Options().Domain; domain != "" {
		return "$JS." + domain + ".API."
	}
	return strings.TrimSuffix(cmp.Or(js.Options().APIPrefix, jetstream.DefaultAPIPrefix), ".") + "."
}

// Message returns the last message of a subject, which may have wildcards, as the stream's leader has it. If there is none, the error
// is jetstream.ErrMsgNotFound.
func Message(ctx context.Context, js jetstream.JetStream, stream, subject string) (*jetstream.RawStreamMsg, error) {
	return get(ctx, js, stream, map[string]any{"last_by_subj": subject})
}

// First is Message for the oldest message of a subject.
func First(ctx context.Context, js jetstream.JetStream, stream, subject string) (*jetstream.RawStreamMsg, error) {
	return get(ctx, js, stream, map[string]any{"seq": 1, "next_by_subj": subject})
}

// Find is Message with retries. It returns nil only if the leader says that there is no message. Every error is a
// storage.ErrUnavailable.
func Find(ctx context.Context, js jetstream.JetStream, stream, subject string) (*jetstream.RawStreamMsg, error) {
	return retried(ctx, js, stream, map[string]any{"last_by_subj": subject})
}

// Each calls visit with every message of a subject, which may have wildcards, in order. It stops at the first error.
// It asks the leader for one message at a time, because NATS may place a consumer on a dead server.
func Each(ctx context.Context, js jetstream.JetStream, stream, subject string, visit func(*jetstream.RawStreamMsg) error) error {
	for seq := uint64(1); ; {
		m, err := retried(ctx, js, stream, map[string]any{"seq": seq, "next_by_subj": subject})
		if m == nil || err != nil {
			return err
		}
		if err := visit(m); err != nil {
			return err
		}
		seq = m.Sequence + 1
	}
}

func retried(ctx context.Context, js jetstream.JetStream, stream string, query map[string]any) (m *jetstream.RawStreamMsg, err error) {
	err = natsconn.Retry(ctx, js, func(ctx context.Context) (err error) {
		if m, err = get(ctx, js, stream, query); errors.Is(err, jetstream.ErrMsgNotFound) {
			return nil
		}
		return err
	})
	return m, err
}

func get(ctx context.Context, js jetstream.JetStream, stream string, query map[string]any) (*jetstream.RawStreamMsg, error) {
	request, err := json.Marshal(query)
	if err != nil {
		return nil, err
	}
	reply, err := js.Conn().RequestWithContext(ctx, API(js)+"STREAM.MSG.GET."+stream, request)
	if err != nil {
		return nil, err
	}
	var answer struct {
		Error   *jetstream.APIError `json:"error"`
		Message struct {
			Subject string    `json:"subject"`
			Seq     uint64    `json:"seq"`
			Time    time.Time `json:"time"`
			Header  []byte    `json:"hdrs"`
			Data    []byte    `json:"data"`
		} `json:"message"`
	}
	if err := json.Unmarshal(reply.Data, &answer); err != nil {
		return nil, err
	}
	switch {
	case answer.Error == nil:
	case answer.Error.ErrorCode == jetstream.JSErrCodeMessageNotFound:
		return nil, jetstream.ErrMsgNotFound
	default:
		return nil, answer.Error
	}
	m := &jetstream.RawStreamMsg{Subject: answer.Message.Subject, Sequence: answer.Message.Seq, Time: answer.Message.Time, Data: answer.Message.Data}
	if len(answer.Message.Header) > 0 {
		m.Header, err = nats.DecodeHeadersMsg(answer.Message.Header)
	}
	return m, err
}
