package replicas_test

import (
	"bytes"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"raftplayground/test/nats/cluster"
)

// supervised is a replica that is restarted as soon as it exits or fails /healthz, as under Kubernetes.
type supervised struct {
	*replica
	test     *testing.T
	servers  string
	restarts int
}

func supervise(t *testing.T, servers string) *supervised {
	s := &supervised{test: t, servers: servers}
	s.launch()
	return s
}

func (s *supervised) launch() {
	s.replica = launch(s.test, s.servers, "PLAYGROUND_OPS_ADDR=127.0.0.1:0")
	s.insist(http.MethodGet, "/healthz", "", nil) // the startup probe
}

// status probes the replica, and then requests a page.
func (s *supervised) status(path string) int {
	if s.try(http.MethodGet, "/healthz", "", nil) != http.StatusOK {
		s.kill()
		s.restarts++
		s.launch()
	}
	return s.try(http.MethodGet, path, "", nil)
}

// waitUntil requests a student's page until a condition holds. The page must never say that it doesn't exist.
func (s *supervised) waitUntil(page, what string, holds func(status int) bool) {
	s.t.Helper()
	cluster.Wait(s.t, what, func() bool {
		time.Sleep(20 * time.Millisecond) // each request renders a page
		status := s.status(page)
		if status/100 == 4 {
			s.t.Fatalf("before %s, the student's page got %d", what, status)
		}
		return holds(status)
	})
}

const lossAdvice = `NATS has lost data.* cure=.*playground data restore`

// wantWaiting checks that the replica notices a loss without being restarted, and tells visitors and the operator.
func (s *supervised) wantWaiting(page string) {
	s.t.Helper()
	restarts := s.restarts
	cure := regexp.MustCompile(lossAdvice)
	s.waitUntil(page, "the advice to restore", func(int) bool { return s.restarts > restarts || cure.MatchString(s.log.String()) })
	for _, path := range []string{page, "/", "/api/sessions", "/readyz"} {
		if status := s.status(path); status != http.StatusServiceUnavailable {
			s.t.Errorf("%s during the wait: status %d", path, status)
		}
	}
	if s.restarts > restarts {
		s.t.Fatal("the replica was restarted before a restore")
	}
	ops := &replica{t: s.t, url: s.waitForLog(`metrics=(\S+)/metrics`)[1]}
	if !strings.Contains(ops.text("/metrics"), "\nplayground_record_failures 1\n") {
		s.t.Error("PlaygroundStorageNeedsRepair wouldn't fire")
	}
}

// wantRecovery checks that the replica is restarted once, and then serves the page.
func (s *supervised) wantRecovery(page string) {
	s.t.Helper()
	restarts := s.restarts
	s.waitUntil(page, "the recovery", func(status int) bool { return s.restarts > restarts && status == http.StatusOK })
	s.insist(http.MethodPost, "/api/sessions", "{}", nil)
	if status := s.status("/readyz"); status != http.StatusOK || s.restarts != restarts+1 {
		s.t.Errorf("/readyz has status %d after %d restarts", status, s.restarts-restarts)
	}
}

// enroll creates an assignment with one student, and returns the student's own page.
func (r *replica) enroll() string {
	r.t.Helper()
	_, results := r.submit("/assignments", url.Values{"title": {"Week 1"}, "lesson": {"two-leaders"}})
	page, _ := r.submit(regexp.MustCompile(`/a/\w+`).FindString(results), url.Values{"name": {"Student One"}, "identifier": {"1001"}})
	return page
}

// wantDataFailure runs `playground data`, which must exit with 1 and give a reason.
func wantDataFailure(t *testing.T, reason string, args ...string) {
	t.Helper()
	r := background(t, nil, append([]string{"data"}, args...)...)
	<-r.done
	if r.cmd.ProcessState.ExitCode() != 1 || !strings.Contains(r.log.String(), reason) {
		t.Fatalf("data %s: %v, want %q", args[0], r.cmd.ProcessState, reason)
	}
}

func TestReplicasWaitForARestoreAfterNATSLosesItsData(t *testing.T) {
	t.Parallel()
	servers := cluster.Start(t)
	url := servers.Line(t).URL()
	archive := filepath.Join(t.TempDir(), "backup.tar.gz")
	backup := []string{"backup", "-cluster", url, "-wait", "3m", archive}
	restore := []string{"restore", "-cluster", url, "-wait", "3m", archive}
	lateLine := servers.Line(t)
	witness, late := supervise(t, url), supervise(t, lateLine.URL())
	var made struct{ ID string }
	witness.insist(http.MethodPost, "/api/sessions", "{}", &made)
	witness.command("/s/"+made.ID, `{"do":"write","key":"x","value":"saved"}`)
	page := witness.enroll()
	runData(t, backup, "Clusters: 1")
	good, err := os.ReadFile(archive)
	if err != nil {
		t.Fatal(err)
	}

	lateLine.Cut()
	servers.Wipe()
	witness.wantWaiting(page)

	interruptRestore(t, url, restore)
	newcomer := supervise(t, url)
	newcomer.wantWaiting(page)
	wantDataFailure(t, "NATS has lost data", backup...)
	if now, err := os.ReadFile(archive); err != nil || !bytes.Equal(now, good) {
		t.Errorf("the earlier backup has changed: %v", err)
	}
	witness.wantWaiting(page)

	runData(t, restore, "Restored: 1 record")
	witness.wantRecovery(page)
	newcomer.wantRecovery(page)
	lateLine.Restore() // this replica notices the loss only after the restore
	late.wantRecovery(page)
	if got := witness.text("/s/" + made.ID + "/scenario"); !strings.Contains(got, `"saved"`) {
		t.Errorf("after the restore: %s", got)
	}
	runData(t, backup, "The backup is complete", "records: 2")
}

// interruptRestore kills a restore that has copied the student's work, but not the assignment.
func interruptRestore(t *testing.T, servers string, restore []string) {
	t.Helper()
	conn, err := nats.Connect(servers, nats.RetryOnFailedConnect(true))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	js, err := jetstream.New(conn)
	if err != nil {
		t.Fatal(err)
	}
	var config jetstream.StreamConfig
	waitForMessages := func(n uint64) {
		cluster.Wait(t, "messages in the stream of records", func() bool {
			stream, err := js.Stream(t.Context(), "playground-records")
			if err != nil {
				return false
			}
			config = stream.CachedInfo().Config
			return stream.CachedInfo().State.Msgs == n
		})
	}
	limitMessages := func(n int64) {
		config.MaxMsgs, config.Discard = n, jetstream.DiscardNew
		cluster.Wait(t, "the stream's new limit", func() bool {
			_, err := js.UpdateStream(t.Context(), config)
			return err == nil
		})
	}
	waitForMessages(1) // the marker of the loss
	limitMessages(2)
	r := background(t, nil, append([]string{"data"}, restore...)...)
	waitForMessages(2)
	r.kill()
	limitMessages(-1)
}

// Here, another process creates the streams again before the replica has missed them.
func TestOtherWaysToEndTheWait(t *testing.T) {
	t.Parallel()
	volumes := t.TempDir() // outlives the server
	original, snapshot := filepath.Join(volumes, "original"), filepath.Join(volumes, "snapshot")
	mount := func(dir string) func(*server.Options) { return func(o *server.Options) { o.StoreDir = dir } }
	single := cluster.StartSingle(t, mount(original))
	url := "nats://" + single.Address()
	witness := supervise(t, url)
	page := witness.enroll()
	single.Restart(func(o *server.Options) {
		o.StoreDir = original
		if err := os.CopyFS(snapshot, os.DirFS(original)); err != nil {
			t.Fatal(err)
		}
	})
	for range 5 { // the snapshot lacks these
		witness.insist(http.MethodPost, "/api/sessions", "{}", nil)
	}

	t.Log("a snapshot needs no restore")
	single.Restart(mount(snapshot))
	witness.wantRecovery(page)

	t.Log("a replica that took the loss for a new installation stops serving, and both wait for the original volume")
	single.Restart(mount(filepath.Join(volumes, "wrong")))
	newcomer := supervise(t, url)
	witness.wantWaiting(page)
	newcomer.waitForLog(lossAdvice)
	newcomer.wantWaiting(page)
	single.Restart(mount(original))
	witness.wantRecovery(page)
	newcomer.wantRecovery(page)
	newcomer.kill()

	source := t.TempDir()
	lose := func(volume, page string) {
		single.Restart(mount(filepath.Join(volumes, volume)))
		wantDataFailure(t, "no backup was made", "backup", "-cluster", url, filepath.Join(volumes, "backup.tar.gz"))
		witness.wantWaiting(page)
	}
	t.Log("the manual's way to start empty")
	lose("empty", page)
	if err := os.Mkdir(filepath.Join(source, "journals"), 0o700); err != nil {
		t.Fatal(err)
	}
	copyData(t, "import", source, url, "records:  0 copied")
	witness.wantRecovery("/privacy")

	t.Log("an import that reports damage")
	lose("empty again", witness.enroll())
	if err := os.WriteFile(filepath.Join(source, "records", "r-assignment.noise"), []byte("noise"), 0o600); err != nil {
		t.Fatal(err)
	}
	wantDataFailure(t, "the source has damaged data", "import", "-data", source, "-cluster", url)
	witness.wantRecovery("/privacy")
}

// NATS keeps the replicas' bucket here, so only the damaged stream shows the loss.
func TestTheLossOfOneStream(t *testing.T) {
	t.Parallel()
	volume, archives := t.TempDir(), t.TempDir()
	single := cluster.StartSingle(t, func(o *server.Options) { o.StoreDir = volume })
	damage := func(harm func(dir, stream string) error, stream string) {
		single.Restart(func(o *server.Options) {
			o.StoreDir = volume
			if err := harm(volume, stream); err != nil {
				t.Fatal(err)
			}
		})
	}
	remove := func(dir, stream string) error { return os.RemoveAll(cluster.StreamDir(dir, stream)) }
	url, archive := "nats://"+single.Address(), filepath.Join(archives, "nightly.tar.gz")
	backup := []string{"backup", "-cluster", url, "-wait", "3m", archive}
	restore := []string{"restore", "-cluster", url, "-wait", "3m", archive}
	witness := supervise(t, url)
	var made struct{ ID string }
	witness.insist(http.MethodPost, "/api/sessions", "{}", &made)
	witness.command("/s/"+made.ID, `{"do":"write","key":"x","value":"saved"}`)
	page := witness.enroll()
	runData(t, backup, "Clusters: 1", "records: 2")

	t.Log("without the journals, homework stays available, and the backup that has them is kept")
	damage(remove, "playground-journals")
	witness.waitForLog(`NATS has lost streams.*playground-journals.* cure=.*playground data restore`)
	witness.text(page)
	runData(t, backup, "Clusters: 0", "nightly-last-with-clusters.tar.gz")
	if err := os.Rename(filepath.Join(archives, "nightly-last-with-clusters.tar.gz"), archive); err != nil {
		t.Fatal(err)
	}
	runData(t, restore, "Restored: 1 cluster")
	if log := witness.log.String(); strings.Contains(log, "is safe") || strings.Contains(log, "answering 503 until NATS has") {
		t.Errorf("the log is wrong about the journals: %s", log)
	}

	for _, harm := range []func(dir, stream string) error{cluster.EmptyStream, remove} {
		t.Log("without the records, the replica waits for a restore")
		damage(harm, "playground-records")
		witness.wantWaiting(page)
		wantDataFailure(t, "NATS has lost data", backup...)
		// The cluster counts as restored too if the replica has just stored its position, so the total varies.
		runData(t, restore, "2 records.", "Assignments brought back: 1.")
		witness.wantRecovery(page)
	}
	if got := witness.text("/s/" + made.ID + "/scenario"); !strings.Contains(got, `"saved"`) {
		t.Errorf("after the restores: %s", got)
	}

	t.Log("emptied journals are logged too")
	const clustersLost = "NATS has lost stored clusters"
	runData(t, backup, "The backup is complete")
	if strings.Contains(witness.log.String(), clustersLost) {
		t.Error("the replica took a backup for a loss")
	}
	damage(cluster.EmptyStream, "playground-journals")
	witness.waitForLog(clustersLost)
	witness.text(page)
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
		if strings.Contains(r.log.String(), "NATS has lost") {
			t.Error("a replica took the outage for a loss of data")
		}
	}
}
