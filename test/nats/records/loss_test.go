package records_test

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go/jetstream"

	"raftplayground/internal/store/records"
	"raftplayground/internal/store/records/recordstest"
	"raftplayground/test/nats/cluster"
)

// installation is one NATS server with exchangeable volumes. The first one is called "original".
type installation struct {
	*testing.T
	volumes string
	server  *cluster.Single
	js      jetstream.JetStream
}

func install(t *testing.T) *installation {
	in := &installation{T: t, volumes: t.TempDir()}
	in.server = cluster.StartSingle(t, func(o *server.Options) { o.StoreDir = in.path("original") })
	in.js = connect(t, "nats://"+in.server.Address())
	return in
}

func (in *installation) path(volume string) string { return filepath.Join(in.volumes, volume) }

// mount restarts the server on a volume, and makes the changes while the server is stopped.
func (in *installation) mount(volume string, changes ...func(dir string) error) {
	in.server.Restart(func(o *server.Options) {
		o.StoreDir = in.path(volume)
		for _, change := range changes {
			in.must(change(o.StoreDir))
		}
	})
	cluster.Wait(in, "the connection", func() bool { return in.js.Conn().FlushTimeout(time.Second) == nil })
}

func (in *installation) snapshot(dir string) error {
	return os.CopyFS(in.path("snapshot"), os.DirFS(dir))
}

func (in *installation) must(err error) {
	in.Helper()
	if err != nil {
		in.Fatal(err)
	}
}

// command opens the store as a data command does.
func (in *installation) command() *records.Store { return openOn(in.T, in.js) }

func (in *installation) replica() *records.Store {
	s := in.command()
	if err := s.Guard(in.Context()); !errors.Is(err, records.ErrLost) {
		in.must(err)
	}
	return s
}

// createAsOlderVersion creates the stream without its creation time.
func (in *installation) createAsOlderVersion() {
	_, err := in.js.CreateStream(in.Context(), jetstream.StreamConfig{
		Name: records.StreamName, Subjects: []string{"playground.record.>"}, MaxMsgsPerSubject: 1,
	})
	in.must(err)
}

// report repeats ReportLoss until NATS answers, as a replica does.
func (in *installation) report(replica *records.Store) (err error) {
	cluster.Wait(in, "a report", func() bool {
		err = replica.ReportLoss(in.Context())
		return err == nil || errors.Is(err, records.ErrLost)
	})
	return err
}

// wantLoss checks that a replica sees a loss, and that its report reaches a process that starts later.
func (in *installation) wantLoss(replica *records.Store) {
	in.Helper()
	_, get := replica.Get(in.Context(), "grade")
	_, keys := replica.Keys(in.Context(), "")
	guard := replica.Guard(in.Context())
	report := in.report(replica)
	later := in.command().CheckLoss(in.Context())
	for what, err := range map[string]error{"Get": get, "Keys": keys, "Guard": guard, "ReportLoss": report, "a later CheckLoss": later} {
		if !errors.Is(err, records.ErrLost) {
			in.Errorf("%s: got %v, want a loss", what, err)
		}
	}
}

// wantNoWait checks that the replicas stop waiting, and can serve after a restart.
func (in *installation) wantNoWait(replicas ...*records.Store) {
	in.Helper()
	for _, replica := range replicas {
		in.must(in.report(replica))
	}
	in.must(in.command().Guard(in.Context()))
}

func emptyRecords(dir string) error { return cluster.EmptyStream(dir, records.StreamName) }

// removeIndex makes NATS forget the stream's last sequence too.
func removeIndex(dir string) error {
	return os.Remove(filepath.Join(cluster.StreamDir(dir, records.StreamName), "msgs", "index.db"))
}

func TestLosses(t *testing.T) {
	for name, lose := range map[string]func(*installation){
		"empty message files":           func(in *installation) { in.mount("original", emptyRecords) },
		"empty message files, no index": func(in *installation) { in.mount("original", emptyRecords, removeIndex) },
		"a newcomer saves a record first": func(in *installation) {
			in.mount("original", emptyRecords)
			recordstest.Set(in.T, in.replica(), "progress", "new")
		},
		"a snapshot without records": func(in *installation) { in.mount("snapshot") },
		"an older version creates the stream again": func(in *installation) {
			in.mount("wrong")
			in.createAsOlderVersion()
		},
	} {
		for origin, create := range origins {
			t.Run(name+", "+origin, func(t *testing.T) {
				in := install(t)
				create(in)
				in.mount("original", in.snapshot)
				witness := in.replica()
				recordstest.Set(t, witness, "grade", "A")
				lose(in)
				in.wantLoss(witness)

				restore := in.command()
				recordstest.Set(t, restore, "grade", "A")
				if err := in.report(witness); !errors.Is(err, records.ErrLost) {
					t.Errorf("during the restore: %v", err)
				}
				in.must(restore.MarkRestored(t.Context()))
				in.wantNoWait(witness)
			})
		}
	}
}

var origins = map[string]func(*installation){
	"new installation":      func(in *installation) { in.command() },
	"upgraded installation": (*installation).createAsOlderVersion,
}

func TestRecordsFromBeforeTheReplicaAreGuarded(t *testing.T) {
	in := install(t)
	recordstest.Set(t, in.command(), "grade", "A")
	witness := in.replica()
	in.mount("original", emptyRecords)
	in.wantLoss(witness)
}

func TestARestoreFailsIfTheStreamIsEmptiedMeanwhile(t *testing.T) {
	in := install(t)
	witness := in.replica()
	recordstest.Set(t, witness, "grade", "A")
	in.mount("original", emptyRecords)
	in.wantLoss(witness)
	restore := in.command()
	recordstest.Set(t, restore, "grade", "A")
	in.mount("original", emptyRecords)
	in.wantLoss(witness)
	if err := restore.MarkRestored(t.Context()); !errors.Is(err, records.ErrLost) {
		t.Errorf("got %v", err)
	}
}

func TestWhatIsNoLoss(t *testing.T) {
	for name, happen := range map[string]func(*installation){
		"a restart":  func(*installation) {},
		"a deletion": func(in *installation) { in.must(in.command().Delete(in.Context(), "grade")) },
		"expiry":     func(in *installation) { in.must(in.command().Sweep(in.Context(), time.Now().Add(2*time.Hour))) },
		"the manual's purge": func(in *installation) {
			stream, err := in.js.Stream(in.Context(), records.StreamName)
			in.must(err)
			in.must(stream.Purge(in.Context(), jetstream.WithPurgeSubject("playground.record.grade")))
		},
		"a restore, and then a deletion": func(in *installation) {
			in.must(in.command().MarkRestored(in.Context()))
			in.must(in.command().Delete(in.Context(), "grade"))
		},
		"a snapshot from before the marker": func(in *installation) {
			in.mount("snapshot")
			in.must(os.RemoveAll(in.path("original")))
			in.must(os.CopyFS(in.path("original"), os.DirFS(in.path("snapshot"))))
		},
	} {
		t.Run(name, func(t *testing.T) {
			in := install(t)
			in.must(in.command().Put(t.Context(), records.Record{Key: "grade", Expires: time.Now().Add(time.Hour)}))
			in.mount("original", in.snapshot)
			witness := in.replica()
			happen(in)
			in.mount("original")
			in.must(witness.Guard(t.Context()))
			if _, err := witness.Get(t.Context(), "other"); !errors.Is(err, records.ErrNotFound) {
				t.Errorf("a record that never existed: %v", err)
			}
			in.wantNoWait(witness)
		})
	}
}

func TestAnOriginalVolumeWithoutRecordsEndsTheWait(t *testing.T) {
	for origin, create := range origins {
		t.Run(origin, func(t *testing.T) {
			in := install(t)
			create(in)
			witness := in.replica()
			in.mount("wrong")
			early := in.replica()
			recordstest.Set(t, early, "progress", "saved before the witness reported the loss")
			in.wantLoss(witness)
			if err := early.Guard(t.Context()); !errors.Is(err, records.ErrLost) {
				t.Errorf("the replica that came first: %v", err)
			}
			late := in.replica()

			in.mount("also wrong")
			in.createAsOlderVersion()
			in.wantLoss(late)

			in.mount("original")
			in.wantNoWait(early, late, witness)
		})
	}
}

func TestAnEarlierEmptyVolumeDoesNotReplaceRecords(t *testing.T) {
	in := install(t)
	in.command()
	in.mount("in use")
	witness := in.replica()
	recordstest.Set(t, witness, "grade", "A")
	in.mount("original")
	in.wantLoss(witness)
}

// A server that has lost its disk has an empty copy of the stream until it has caught up.
func TestOneLostDiskOfThreeIsNoLoss(t *testing.T) {
	servers := cluster.Start(t)
	witness := open(t, servers.Line(t))
	guard := func() bool {
		err := witness.Guard(t.Context())
		if errors.Is(err, records.ErrLost) {
			t.Fatal(err)
		}
		return err == nil
	}
	cluster.Wait(t, "the first check", guard)
	recordstest.Set(t, witness, "grade", "A")
	leader := servers.Leader(records.StreamName)
	servers.Kill(leader)
	if err := os.RemoveAll(servers.Dir(leader)); err != nil {
		t.Fatal(err)
	}
	cluster.Wait(t, "a new leader", guard)
	servers.Restart(leader)
	cluster.Wait(t, "the server's new copy", func() bool {
		_, err := os.Stat(cluster.StreamDir(servers.Dir(leader), records.StreamName))
		return guard() && err == nil
	})
	cluster.Wait(t, "the last check", guard)
}
