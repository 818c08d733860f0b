package replicas_test

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"raftplayground/test/nats/cluster"
	"raftplayground/web/wsconn"
)

// program builds the real program once, and returns its path.
var program = sync.OnceValues(func() (string, error) {
	dir, err := os.MkdirTemp("", "playground")
	if err != nil {
		return "", err
	}
	path := filepath.Join(dir, "playground")
	if out, err := exec.Command("go", "build", "-C", "../../..", "-o", path, "./cmd/playground").CombinedOutput(); err != nil {
		return "", fmt.Errorf("%w: %s", err, out)
	}
	return path, nil
})

func TestMain(m *testing.M) {
	code := m.Run()
	if path, err := program(); err == nil {
		_ = os.RemoveAll(filepath.Dir(path))
	}
	os.Exit(code)
}

// replica is a process of the real program.
type replica struct {
	t    testing.TB
	url  string
	line *cluster.Line // to the NATS servers
	cmd  *exec.Cmd
	done chan struct{}
	log  *lockedLog
}

type lockedLog struct {
	mu sync.Mutex
	b  bytes.Buffer
}

func (l *lockedLog) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.b.Write(p)
}

func (l *lockedLog) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.b.String()
}

// start starts replicas that share a cluster of NATS servers.
func start(t testing.TB, c *cluster.Cluster, n int, args ...string) []*replica {
	t.Helper()
	path, err := program()
	if err != nil {
		t.Fatal(err)
	}
	var all []*replica
	var ready sync.WaitGroup
	for range n {
		r := &replica{t: t, line: c.Line(t), done: make(chan struct{}), log: &lockedLog{}}
		r.cmd = exec.Command(path, append([]string{"serve", "-addr", "127.0.0.1:0", "-open=no", "-cluster", r.line.URL()}, args...)...)
		r.cmd.Stderr = r.log
		out, err := r.cmd.StdoutPipe()
		if err == nil {
			err = r.cmd.Start()
		}
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(r.cleanUp)
		ready.Go(func() {
			defer func() {
				go func() {
					_, _ = io.Copy(io.Discard, out)
					_ = r.cmd.Wait()
					close(r.done)
				}()
			}()
			first, err := bufio.NewReader(out).ReadString('\n')
			if err != nil {
				t.Errorf("the program says %q, %v: %s", first, err, r.log)
			}
			r.url = strings.TrimSuffix(strings.TrimSpace(strings.TrimPrefix(first, "Raft Playground: ")), "/")
		})
		all = append(all, r)
	}
	ready.Wait()
	if t.Failed() {
		t.FailNow()
	}
	return all
}

// cleanUp ends the process at the end of a test.
func (r *replica) cleanUp() {
	r.kill()
	if strings.Contains(r.log.String(), "WARNING: DATA RACE") {
		r.t.Error("the race detector found a data race in the server")
	}
	if r.t.Failed() {
		r.t.Logf("%s:\n%s", r.url, r.log)
	}
}

// kill ends the process as a power failure does.
func (r *replica) kill() {
	_ = r.cmd.Process.Kill()
	<-r.done
}

// stop asks the process to end, and waits for that.
func (r *replica) stop() {
	if err := r.cmd.Process.Signal(syscall.SIGTERM); err != nil {
		r.t.Error(err)
	}
	<-r.done
}

// try sends a request and decodes the answer. It returns the status, or 0 if there was no answer.
func (r *replica) try(method, path, body string, into any) int {
	request, err := http.NewRequestWithContext(r.t.Context(), method, r.url+path, strings.NewReader(body))
	if err != nil {
		r.t.Error(err)
		return 0
	}
	answer, err := http.DefaultClient.Do(request)
	if err != nil {
		return 0
	}
	defer answer.Body.Close()
	raw, err := io.ReadAll(answer.Body)
	if err != nil {
		return 0
	}
	if answer.StatusCode < 300 && into != nil {
		if err := json.Unmarshal(raw, into); err != nil {
			r.t.Errorf("%s: %v in %s", path, err, raw)
		}
	}
	return answer.StatusCode
}

// ask is try for requests that must succeed.
func (r *replica) ask(method, path, body string, into any) {
	r.t.Helper()
	if status := r.try(method, path, body, into); status/100 != 2 {
		r.t.Fatalf("%s %s %s: %d", method, path, body, status)
	}
}

// insist is ask for the times when a replica rightly answers 503: while it connects to NATS, and during a failover.
func (r *replica) insist(method, path, body string, into any) {
	r.t.Helper()
	status := 0
	cluster.Wait(r.t, "an answer to "+path, func() bool {
		status = r.try(method, path, body, into)
		return status != http.StatusServiceUnavailable
	})
	if status/100 != 2 {
		r.t.Fatalf("%s %s %s: %d", method, path, body, status)
	}
}

// command repeats a command until it is acknowledged. It must be safe to repeat.
func (r *replica) command(path, command string) {
	r.t.Helper()
	cluster.Wait(r.t, command, func() bool { return r.try(http.MethodPost, path+"/do", command, nil) == http.StatusOK })
}

// send is command over a stream.
func (r *replica) send(stream, command string) {
	r.t.Helper()
	cluster.Wait(r.t, command, func() bool {
		viewer := r.watch(r.t.Context(), stream)
		if viewer == nil {
			return false
		}
		defer viewer.Drop()
		if viewer.Send(r.t.Context(), []byte(command)) != nil {
			return false
		}
		f, _ := nextOf(r.t.Context(), viewer, "ack", "refused")
		return f.Kind == "ack"
	})
}

// create creates a session and returns its id.
func (r *replica) create() string {
	r.t.Helper()
	var made struct{ ID string }
	r.ask(http.MethodPost, "/api/sessions", "{}", &made)
	return made.ID
}

// run is a session's run, as its scenario has it.
type run struct {
	Hash    string
	Actions []struct{ Value string }
}

func (r *replica) run(id string) (all run, raw json.RawMessage) {
	r.t.Helper()
	r.ask(http.MethodGet, "/s/"+id+"/scenario", "", &raw)
	if err := json.Unmarshal(raw, &all); err != nil {
		r.t.Fatal(err)
	}
	return all, raw
}

// hash returns the hash of what a session shows.
func (r *replica) hash(id string) string {
	r.t.Helper()
	var shown struct{ State struct{ Hash string } }
	r.ask(http.MethodGet, "/s/"+id+"/state", "", &shown)
	return shown.State.Hash
}

// watch opens a stream. It returns nil if the replica refuses, or is dead.
func (r *replica) watch(ctx context.Context, path string) *wsconn.Client {
	viewer, _, err := wsconn.Dial(ctx, r.url+path, nil)
	if err != nil {
		return nil
	}
	return viewer
}

// frame is what tests read of a frame.
type frame struct {
	Kind string
	ID   *int
	Code string
}

// nextOf returns the next frame of one of these kinds.
func nextOf(ctx context.Context, viewer *wsconn.Client, kinds ...string) (frame, error) {
	for {
		raw, err := viewer.Next(ctx)
		if err != nil {
			return frame{}, err
		}
		var f frame
		if err := json.Unmarshal(raw, &f); err != nil {
			return frame{}, err
		}
		for _, kind := range kinds {
			if f.Kind == kind {
				return f, nil
			}
		}
	}
}

// processorTime returns what the process has used so far.
func (r *replica) processorTime() time.Duration {
	raw, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", r.cmd.Process.Pid))
	if err != nil { // only Linux has it
		return 0
	}
	fields := strings.Fields(string(raw[bytes.LastIndexByte(raw, ')')+1:]))
	var ticks time.Duration
	for _, field := range fields[11:13] {
		n, _ := strconv.Atoi(field)
		ticks += time.Duration(n)
	}
	return ticks * time.Second / 100
}
