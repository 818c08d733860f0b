package journal_test

import (
	"errors"
	"log/slog"
	"strings"
	"testing"

	"github.com/nats-io/jsm.go"
	"github.com/nats-io/nats.go"
	natsjs "github.com/nats-io/nats.go/jetstream"

	"raftplayground/session/journal"
	"raftplayground/session/journal/jetstream"
	"raftplayground/test/nats/cluster"
)

const streamName = "playground-journals"

// A journal that lacks a message, or has one of another program, is damaged. It can be quarantined, and nothing of it is
// lost by that.
func TestDamagedJournals(t *testing.T) {
	js := connect(t, cluster.Start(t).Line(t))
	j := open(t, js)
	stream, err := js.Stream(t.Context(), streamName)
	if err != nil {
		t.Fatal(err)
	}
	for what, test := range map[string]struct {
		reason string
		damage func(subject string) error
	}{
		"gap": {"found 2 records up to this point, but expected 3", func(subject string) error {
			m, err := stream.GetMsg(t.Context(), 1, natsjs.WithGetMsgSubject(subject))
			if err == nil {
				m, err = stream.GetMsg(t.Context(), m.Sequence+2, natsjs.WithGetMsgSubject(subject))
			}
			if err != nil {
				return err
			}
			return stream.DeleteMsg(t.Context(), m.Sequence)
		}},
		"beginning": {"the beginning is missing", func(subject string) error {
			m, err := stream.GetMsg(t.Context(), 1, natsjs.WithGetMsgSubject(subject))
			if err != nil {
				return err
			}
			return stream.DeleteMsg(t.Context(), m.Sequence)
		}},
		"stranger": {"not written by the playground", func(subject string) error {
			_, err := js.Publish(t.Context(), subject, []byte("hello"))
			return err
		}},
	} {
		s := session{t, j, what}
		token := s.create()
		for i, record := range []string{`1`, `2`, `3`, `4`} {
			s.append(token, journal.Position(i), record)
		}
		s.no(j.Release(t.Context(), what, token))
		s.no(test.damage("playground.journal." + what + ".log"))
		var damage *journal.DamageError
		if _, err := j.Read(t.Context(), what); !errors.As(err, &damage) || !strings.Contains(damage.Reason, test.reason) {
			t.Errorf("%s: reading: %v", what, err)
		}
		for range 2 { // the claim does not repair it
			if token, _, err = j.Claim(t.Context(), what); !errors.As(err, &damage) || damage.Name != what {
				t.Errorf("%s: claiming: %v", what, err)
			}
			if _, err := j.Append(t.Context(), what, token, 4, []byte(`5`)); !errors.Is(err, journal.ErrDamaged) {
				t.Errorf("%s: appending: %v", what, err)
			}
		}
		s.no(j.Quarantine(t.Context(), what, token, damage.Error()))
		if m, err := stream.GetMsg(t.Context(), 1, natsjs.WithGetMsgSubject("playground.journal."+what+".log")); err != nil || len(m.Data) == 0 {
			t.Errorf("%s: what was stored is gone: %v", what, err)
		}

		// A restore can replace it, and the old messages stay.
		s.no(j.SetAside(t.Context(), what))
		s.create()
		s.no(j.SetAside(t.Context(), what))
		if c, err := j.Read(t.Context(), what); err != nil || len(c.Records) != 0 {
			t.Errorf("%s: the new journal: %+v, %v", what, c, err)
		}
		if m, err := stream.GetMsg(t.Context(), 1, natsjs.WithGetMsgSubject("playground.journal."+what+".damaged")); err != nil || len(m.Data) == 0 {
			t.Errorf("%s: nothing was set aside: %v", what, err)
		}
	}
}

// An older version beside a newer one refuses what it can't read, and leaves it as it is.
func TestLaterFormats(t *testing.T) {
	js := connect(t, cluster.Start(t).Line(t))
	j := open(t, js)
	s := session{t, j, "a"}
	token := s.create()
	later := nats.NewMsg("playground.journal.a.log")
	later.Header.Set("Playground", `{"format":2,"owner":1}`)
	if _, err := js.PublishMsg(t.Context(), later); err != nil {
		t.Fatal(err)
	}
	_, _, claimed := j.Claim(t.Context(), "a")
	_, read := j.Read(t.Context(), "a")
	for what, err := range map[string]error{"Claim": claimed, "Read": read} {
		if err == nil || !strings.Contains(err.Error(), "written by a newer version of the playground; upgrade this server") || errors.Is(err, journal.ErrDamaged) {
			t.Errorf("%s: %v", what, err)
		}
	}
	if _, err := j.Append(t.Context(), "a", token, 0, []byte(`1`)); !errors.Is(err, journal.ErrFenced) {
		t.Errorf("appending: %v", err)
	}

	stream, err := js.Stream(t.Context(), streamName)
	if err != nil {
		t.Fatal(err)
	}
	config := stream.CachedInfo().Config
	config.Metadata["playground-format"] = "2"
	if _, err := js.UpdateStream(t.Context(), config); err != nil {
		t.Fatal(err)
	}
	if _, err := jetstream.Open(t.Context(), js, slog.New(slog.DiscardHandler)); err == nil || !strings.Contains(err.Error(), "upgrade this server") {
		t.Errorf("opening: %v", err)
	}
}

// A stream with a limit refuses new journals before it is full, and can still be listed when it is.
func TestFullStream(t *testing.T) {
	js := connect(t, cluster.Start(t).Line(t))
	j := open(t, js)
	s := session{t, j, "a"}
	token := s.create()
	stream, err := js.Stream(t.Context(), streamName)
	if err != nil {
		t.Fatal(err)
	}
	limit := func(bytes int64) {
		t.Helper()
		config := stream.CachedInfo().Config
		config.MaxBytes = bytes
		if _, err := js.UpdateStream(t.Context(), config); err != nil {
			t.Fatal(err)
		}
	}
	limit(10_000)
	s.no(j.Check(t.Context()))
	s.append(token, 0, `"`+strings.Repeat("x", 9_000)+`"`)
	if err := j.Check(t.Context()); !errors.Is(err, journal.ErrFull) {
		t.Errorf("%v, want ErrFull", err)
	}
	if _, err := j.Append(t.Context(), "a", token, 1, []byte(`"`+strings.Repeat("x", 1_000)+`"`)); !errors.Is(err, journal.ErrFull) {
		t.Errorf("%v, want ErrFull", err)
	}
	limit(9_000) // less than there is
	if infos, err := j.List(t.Context()); err != nil || len(infos) != 1 {
		t.Errorf("%v, %v", infos, err)
	}
	limit(-1)
	s.append(token, 1, `2`)
}

// What `nats stream backup` writes, `nats stream restore` brings back on new servers.
func TestBackup(t *testing.T) {
	dir := t.TempDir()
	js := connect(t, cluster.Start(t).Line(t))
	s := session{t, open(t, js), "a"}
	token := s.create()
	s.append(token, 0, `1`)
	_, _, err := s.Claim(t.Context(), "a") // it begins with another message now
	s.no(err)
	manager, err := jsm.New(js.Conn())
	if err != nil {
		t.Fatal(err)
	}
	stream, err := manager.LoadStream(streamName)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := stream.SnapshotToDirectory(t.Context(), dir); err != nil {
		t.Fatal(err)
	}

	js = connect(t, cluster.Start(t).Line(t))
	if manager, err = jsm.New(js.Conn()); err != nil {
		t.Fatal(err)
	}
	if _, _, err := manager.RestoreSnapshotFromDirectory(t.Context(), streamName, dir); err != nil {
		t.Fatal(err)
	}
	s.Journal = open(t, js)
	unused, err := s.Unused(t.Context(), 0)
	if s.no(err); len(unused) != 1 {
		t.Errorf("%v", unused)
	}
	token, contents, err := s.Claim(t.Context(), "a")
	if s.no(err); string(contents.Header) != `"header"` || texts(contents) != `1` {
		t.Errorf("%s %s", contents.Header, texts(contents))
	}
	s.append(token, 1, `2`)
}
