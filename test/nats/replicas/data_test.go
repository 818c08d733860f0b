package replicas_test

import (
	"io"
	"maps"
	"net/http"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats.go"

	"raftplayground/test/nats/cluster"
)

// serveDir starts a single server on a data directory.
func serveDir(t *testing.T, dir string) *replica {
	t.Helper()
	r := background(t, nil, "serve", "-addr", "127.0.0.1:0", "-open=no", "-data", dir)
	r.url = r.waitForLog(`Raft Playground: (\S+)/\n`)[1]
	return r
}

// copyData runs `playground data` and checks that its report has each of the wanted texts.
func copyData(t *testing.T, direction, dir, servers string, want ...string) {
	t.Helper()
	runData(t, []string{direction, "-data", dir, "-cluster", servers, "-wait", "1m"}, want...)
}

func runData(t *testing.T, args []string, want ...string) {
	t.Helper()
	r := background(t, nil, append([]string{"data"}, args...)...)
	<-r.done
	for _, text := range want {
		if !r.cmd.ProcessState.Success() || !strings.Contains(r.log.String(), text) {
			t.Fatalf("data %s: %v, want %q", args[0], r.cmd.ProcessState, text)
		}
	}
}

// text returns the body of a page. Like a browser that is told to retry, it waits for a 503 to pass.
func (r *replica) text(path string) string {
	r.t.Helper()
	var status int
	var body []byte
	cluster.Wait(r.t, path, func() bool {
		answer, err := http.Get(r.url + path)
		if err == nil {
			defer answer.Body.Close()
			status = answer.StatusCode
			body, err = io.ReadAll(answer.Body)
		}
		if err != nil {
			r.t.Fatal(err)
		}
		return status != http.StatusServiceUnavailable
	})
	if status != http.StatusOK {
		r.t.Fatalf("%s: status %d", path, status)
	}
	return string(body)
}

// openClass starts a class with one student, who is called name, and returns the teacher's key.
func (r *replica) openClass(name string) string {
	r.t.Helper()
	var made struct{ ID, Code string }
	r.insist(http.MethodPost, "/api/sessions", "{}", &made)
	r.command("/s/"+made.ID, `{"do":"pause"}`)
	r.insist(http.MethodPost, "/api/classes", `{"session":"`+made.ID+`"}`, &made)
	r.send("/class/"+made.Code+"/stream", `{"id":1,"do":"name","name":"`+name+`"}`)
	return made.ID
}

// A backup names what is damaged in NATS, and an earlier one repairs it.
func TestDamageInNATS(t *testing.T) {
	dir, archive := t.TempDir(), filepath.Join(t.TempDir(), "backup.tar.gz")
	before := serveDir(t, dir)
	before.openClass("first-student")
	before.openClass("second-student") // its cluster stays intact
	before.stop()
	url := "nats://" + cluster.StartSingle(t, nil).Address()
	copyData(t, "import", dir, url, "clusters: 2 copied")
	runData(t, []string{"backup", "-cluster", url, archive}, "complete")

	conn, err := nats.Connect(url)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	journals, _ := filepath.Glob(filepath.Join(dir, "journals", "*.jsonl")) // the pattern is valid
	name := strings.TrimSuffix(filepath.Base(journals[0]), ".jsonl")
	if _, err := conn.Request("playground.journal."+name+".log", []byte("noise"), time.Minute); err != nil {
		t.Fatal(err)
	}
	classes, _ := filepath.Glob(filepath.Join(dir, "classes", "*.class")) // the pattern is valid
	class := strings.TrimSuffix(filepath.Base(classes[0]), ".class")
	if _, err := conn.Request("$JS.API.STREAM.PURGE.OBJ_playground-classes", []byte(`{"filter":"$O.playground-classes.C.>"}`), time.Minute); err != nil {
		t.Fatal(err)
	}
	r := background(t, nil, "data", "backup", "-cluster", url, archive)
	if <-r.done; r.cmd.ProcessState.ExitCode() != 1 || !strings.Contains(r.log.String(), name) ||
		!strings.Contains(r.log.String(), "class "+class+": is damaged") || !strings.Contains(r.log.String(), "backup-damaged-1.tar.gz") {
		t.Errorf("%v: %s", r.cmd.ProcessState, r.log.String())
	}
	runData(t, []string{"restore", "-cluster", url, archive}, "Restored: 1 cluster, 2 classes")
	runData(t, []string{"backup", "-cluster", url, archive}, "complete. Clusters: 2", "classes: 2")
}

// Clusters, links and classes move from a directory into NATS and out again, and their URLs keep working.
func TestDataRoundTrip(t *testing.T) {
	dir, backup := t.TempDir(), t.TempDir()
	before := serveDir(t, dir)
	id := before.openClass("first-student")
	before.command("/s/"+id, `{"do":"crash","server":"S2"}`)
	before.command("/s/"+id, `{"do":"seek","at":2000000}`)
	var link struct{ URL, ViewURL string }
	before.ask(http.MethodPost, "/s/"+id+"/link", "", &link)
	short, view := link.URL[strings.Index(link.URL, "/m/"):], link.ViewURL[strings.Index(link.ViewURL, "/v/"):]
	pages := func(r *replica) map[string]string {
		return map[string]string{
			"run": r.text("/s/" + id + "/scenario"), "view": r.text(view + "/scenario"),
			"link":     r.text("/embed.svg?scenario=" + strings.TrimPrefix(short, "/m/")),
			"students": r.text("/teach/" + id + "/students.csv?zone=0"),
		}
	}
	want := pages(before)
	before.stop()

	servers := cluster.Start(t)
	url := servers.Line(t).URL()
	copyData(t, "import", dir, url, "clusters: 1 copied", "links:    1 copied", "classes:  1 copied")
	copyData(t, "import", dir, url, "clusters: 0 copied, 1 already", "links:    0 copied, 1 already", "classes:  0 copied, 1 already")
	replica := start(t, servers, 1)[0]
	if got := pages(replica); !maps.Equal(got, want) || !strings.Contains(got["students"], "first-student") {
		t.Fatalf("after the import: %.300v\nwant %.300v", got, want)
	}

	// Importing again undoes nothing, and a backup needs no downtime.
	replica.command("/s/"+id, `{"do":"write","key":"x","value":"later"}`)
	second := replica.openClass("second-student")
	copyData(t, "import", dir, url, "clusters: 0 copied, 0 already there, 1 newer")
	want = pages(replica)
	copyData(t, "export", t.TempDir(), url, "clusters: 2 copied", "links:    1 copied", "classes:  2 copied")
	archive := filepath.Join(t.TempDir(), "backup.tar.gz")
	runData(t, []string{"backup", "-cluster", url, "-wait", "1m", archive}, "Clusters: 2, links: 1, classes: 2")
	runData(t, []string{"restore", "-cluster", url, "-wait", "1m", archive}, "Already the same as in the backup", "1 link")
	runData(t, []string{"restore", "-data", backup, archive}, "Restored: 2 clusters")
	after := serveDir(t, backup)
	if got := pages(after); !maps.Equal(got, want) || !strings.Contains(got["run"], "later") {
		t.Errorf("after the restore: %.300v\nwant %.300v", got, want)
	}
	if list := after.text("/teach/" + second + "/students.csv"); !strings.Contains(list, "second-student") {
		t.Errorf("the class that started in NATS: %q", list)
	}
}
