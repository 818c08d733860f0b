package replicas_test

import (
	"net/http"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	natsjs "github.com/nats-io/nats.go/jetstream"

	"raftplayground/replicas/jetstream"
	"raftplayground/test/nats/cluster"
)

func (r *replica) hasExited() bool {
	select {
	case <-r.done:
		return true
	default:
		return false
	}
}

// wantDataLoss waits until the replica has exited with an error that gives the reason and the fix.
func (r *replica) wantDataLoss(reason string) {
	r.t.Helper()
	cluster.Wait(r.t, "the replica to exit", r.hasExited)
	if code := r.cmd.ProcessState.ExitCode(); code != 1 {
		r.t.Errorf("exit code %d", code)
	}
	for _, want := range []string{"NATS has lost data", reason, "playground data restore"} {
		if !strings.Contains(r.log.String(), want) {
			r.t.Errorf("the log lacks %q", want)
		}
	}
}

// A restore doesn't create the replicas' bucket, but a restart does.
func TestReplicaExitsAfterNATSLosesItsData(t *testing.T) {
	t.Parallel()
	servers := cluster.Start(t)
	url := servers.Line(t).URL()
	archive := filepath.Join(t.TempDir(), "backup.tar.gz")
	before := start(t, servers, 1)[0]
	var made struct{ ID string }
	before.insist(http.MethodPost, "/api/sessions", "{}", &made)
	before.command("/s/"+made.ID, `{"do":"write","key":"x","value":"saved"}`)
	runData(t, []string{"backup", "-cluster", url, "-wait", "3m", archive}, "Clusters: 1")

	servers.Wipe()
	runData(t, []string{"restore", "-cluster", url, "-wait", "3m", archive}, "Restored: 1 cluster")
	before.wantDataLoss("no longer exists")

	after := start(t, servers, 1)[0]
	if got := after.text("/s/" + made.ID + "/scenario"); !strings.Contains(got, `"saved"`) {
		t.Errorf("after the restore: %s", got)
	}
	after.insist(http.MethodPost, "/api/sessions", "{}", nil)
}

// The first replica to restart creates the bucket again, so NATS stops telling the others that it is missing.
func TestReplicaExitsAfterItsBucketIsRecreated(t *testing.T) {
	t.Parallel()
	dir := t.TempDir() // outlives the server
	single := cluster.StartSingle(t, nil)
	url := "nats://" + single.Address()
	createBucket(t, url, 1_000_000) // as after a day or two of renewing leases
	stale := launch(t, url)
	stale.insist(http.MethodPost, "/api/sessions", "{}", nil)

	// The new server has the bucket before the replica can reach it.
	inDir := func(o *server.Options) { o.StoreDir = dir }
	single.Restart(func(o *server.Options) {
		inDir(o)
		o.Authorization = "made-up-token"
		o.AuthTimeout = 30
	})
	createBucket(t, "nats://made-up-token@"+single.Address(), 1)
	single.Restart(inDir)
	stale.wantDataLoss("lacks writes")
}

// createBucket creates the replicas' bucket as a replica does, and makes it start at a revision.
func createBucket(t *testing.T, url string, revision uint64) {
	t.Helper()
	conn, err := nats.Connect(url, nats.Timeout(time.Minute))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	js, err := natsjs.New(conn, natsjs.WithDefaultTimeout(time.Minute))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := jetstream.Open(t.Context(), js); err != nil {
		t.Fatal(err)
	}
	stream, err := js.Stream(t.Context(), "KV_"+jetstream.Bucket)
	if err != nil {
		t.Fatal(err)
	}
	config := stream.CachedInfo().Config
	config.FirstSeq = revision
	if err := js.DeleteStream(t.Context(), config.Name); err != nil {
		t.Fatal(err)
	}
	if _, err := js.CreateStream(t.Context(), config); err != nil {
		t.Fatal(err)
	}
}

// One replica can't reach any server, and the other reaches one that has no majority. A lease takes longer to expire than a missing
// bucket takes to be noticed.
func TestReplicasOutlastALongOutage(t *testing.T) {
	t.Parallel()
	servers := cluster.Start(t)
	all := start(t, servers, 2)
	all[0].line.Cut()
	servers.Kill(0)
	servers.Kill(1)
	for _, r := range all {
		r.waitForLog("lease expired|NATS has lost data")
	}
	servers.Kill(2)
	all[0].line.Restore()
	servers.Restart(0, 1, 2)
	for _, r := range all {
		r.insist(http.MethodPost, "/api/sessions", "{}", nil)
		if strings.Contains(r.log.String(), "NATS has lost data") {
			t.Error("a replica took the outage for a loss of data")
		}
	}
}
