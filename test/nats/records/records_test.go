package records_test

import (
	"context"
	"errors"
	"log/slog"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"raftplayground/internal/store/records"
	"raftplayground/internal/store/records/recordstest"
	"raftplayground/internal/store/storeerr"
	"raftplayground/test/nats/cluster"
)

func open(t *testing.T, line *cluster.Line) *records.Store {
	t.Helper()
	return openOn(t, connect(t, line.URL()))
}

func connect(t *testing.T, url string) jetstream.JetStream {
	t.Helper()
	client, err := nats.Connect(url, nats.MaxReconnects(-1), nats.ReconnectWait(10*time.Millisecond), nats.ReconnectBufSize(-1), nats.RetryOnFailedConnect(true))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(client.Close)
	js, err := jetstream.New(client)
	if err != nil {
		t.Fatal(err)
	}
	return js
}

func openOn(t *testing.T, js jetstream.JetStream) *records.Store {
	t.Helper()
	s, err := records.OpenNATS(t.Context(), js, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestRecords(t *testing.T) {
	servers := cluster.Start(t)
	line := servers.Line(t)
	a, b := open(t, line), open(t, servers.Line(t))
	recordstest.Run(t, a, b)

	t.Run("a lost reply is not a conflict", func(t *testing.T) {
		line.DropAnswer()
		if err := a.Put(t.Context(), records.Record{Key: "once", Value: []byte("work")}); err != nil {
			t.Fatal(err)
		}
		recordstest.Value(t, b, "once")
	})

	t.Run("silence is not a missing record", func(t *testing.T) {
		line.Hold()
		defer line.Restore()
		ctx, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
		defer cancel()
		_, get := a.Get(ctx, "once")
		_, keys := a.Keys(ctx, "")
		for _, err := range []error{get, keys, a.Delete(ctx, "once")} {
			if !errors.Is(err, storeerr.ErrUnavailable) {
				t.Errorf("got %v", err)
			}
		}
	})

	t.Run("a write survives the leader's crash", func(t *testing.T) {
		recordstest.Set(t, b, "durable", "work")
		servers.Crash(servers.Leader("playground-records"))
		cluster.Wait(t, "a new leader", func() bool {
			r, err := a.Get(t.Context(), "durable")
			if !errors.Is(err, storeerr.ErrUnavailable) && string(r.Value) != "work" {
				t.Fatalf("got %q, %v", r.Value, err)
			}
			return err == nil
		})
	})
}
