//go:build unix

package main

import (
	"io"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// runWithInput runs the program in a process of its own, as kubectl exec does.
func runWithInput(t *testing.T, input string, args ...string) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), fast(t), args...)
	cmd.Env, cmd.Stdin = append(os.Environ(), childArgs+"="+strings.Join(args, " ")), strings.NewReader(input)
	if said, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, said)
	}
}

func TestARunningClassIsBackedUpAndRestoredElsewhere(t *testing.T) {
	private, link := t.TempDir(), filepath.Join(t.TempDir(), "playground")
	if err := os.Symlink(private, link); err != nil { // as systemd does
		t.Fatal(err)
	}
	c := startChild(t, link)
	poll := c.recordPoll(`{}`, `{"kind":"text","text":"Who wins?","options":["S1","S2"]}`)
	c.end() // so that the class is on disk
	c = startChild(t, link)
	defer c.kill()
	c.do("/teach/"+poll.Key, `{"do":"crash","server":"S1"}`)
	want := c.shown("/teach/" + poll.Key)

	backup := playground(t, map[string]string{"PLAYGROUND_DATA": link}, "data", "backup", "-")
	backup.want(t, exitOK, "Clusters: 1, links: 0, classes: 1")
	elsewhere := filepath.Join(t.TempDir(), "data")
	runWithInput(t, backup.stdout, "data", "restore", "-data", elsewhere, "-")
	restored := startChild(t, elsewhere)
	defer restored.kill()
	if got := restored.shown("/teach/" + poll.Key); got != want {
		t.Errorf("the cluster is %+v, want %+v", got, want)
	}
	restored.checkPoll(poll)
}

func TestADamagedRecordIsReportedAsPermanentAndARestoreRepairsIt(t *testing.T) {
	if testing.Short() {
		t.Skip("restarts the server several times")
	}
	dir, archive := t.TempDir(), filepath.Join(t.TempDir(), "backup.tar.gz")
	c := startChild(t, dir)
	defer func() { c.kill() }()
	assign := func() string {
		results, _ := c.submit("/assignments", url.Values{"title": {"Week 1"}, "lesson": {"election"}})
		return results
	}
	first := assign()
	playground(t, nil, "data", "backup", "-data", dir, archive).want(t, exitOK, "")
	files, _ := filepath.Glob(filepath.Join(dir, "records", "r-*")) // the pattern is valid
	later := assign()
	for _, file := range files {
		if err := os.Truncate(file, 40); err != nil {
			t.Fatal(err)
		}
	}

	response, err := http.Get(c.url + first)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	if page, _ := io.ReadAll(response.Body); response.StatusCode != http.StatusServiceUnavailable ||
		!strings.Contains(string(page), "storage needs repair") || strings.Contains(string(page), "Try again in") {
		t.Errorf("%s: %s", response.Status, page)
	}
	if ready := c.page("/readyz"); !strings.Contains(ready, "playground data restore") {
		t.Errorf("/readyz says %q", ready)
	}
	playground(t, nil, "data", "restore", "-data", dir, archive).want(t, exitUnusable, "Stop that server first")
	if c.kill(); !strings.Contains(c.log.String(), "cure=\"run `playground data restore`") {
		t.Errorf("the log names no remedy: %s", c.log)
	}

	playground(t, nil, "data", "restore", "-data", dir, archive).want(t, exitOK, "")
	c = startChild(t, dir)
	c.page(first)
	c.page(later)
}

func TestABackupThatWouldBeEmptyIsAnError(t *testing.T) {
	dir, archive := t.TempDir(), filepath.Join(t.TempDir(), "backup.tar.gz")
	write(t, archive, "yesterday's")
	playground(t, nil, "data", "backup", "-data", dir, archive).want(t, exitUnusable, "that a playground has used")
	startChild(t, dir).kill()
	playground(t, nil, "data", "backup", "-data", dir, archive).want(t, exitFailed, "would be empty")
	if kept, err := os.ReadFile(archive); err != nil || string(kept) != "yesterday's" {
		t.Errorf("the earlier backup is now %q, %v", kept, err)
	}
}
