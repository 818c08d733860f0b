package replicas_test

import (
	"encoding/pem"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/nats-io/nats-server/v2/server"

	"raftplayground/test/nats/cluster"
)

// launch starts the program with -cluster and doesn't wait for it to connect. env is added to its environment.
func launch(t *testing.T, servers string, env ...string) *replica {
	t.Helper()
	r := background(t, env, "serve", "-addr", "127.0.0.1:0", "-open=no", "-cluster", servers)
	r.url = "http://" + r.waitForLog(`until NATS is ready" address=(\S+)`)[1]
	return r
}

// background starts the program, and kills it when the test ends.
func background(t *testing.T, env []string, args ...string) *replica {
	t.Helper()
	path, err := program()
	if err != nil {
		t.Fatal(err)
	}
	r := &replica{t: t, cmd: exec.Command(path, args...), done: make(chan struct{}), log: &lockedLog{}}
	r.cmd.Env, r.cmd.Stdout, r.cmd.Stderr = append(os.Environ(), env...), r.log, r.log
	if err := r.cmd.Start(); err != nil {
		t.Fatal(err)
	}
	go func() {
		_ = r.cmd.Wait()
		close(r.done)
	}()
	t.Cleanup(r.cleanUp)
	return r
}

func (r *replica) waitForLog(pattern string) (match []string) {
	r.t.Helper()
	re := regexp.MustCompile(pattern)
	cluster.Wait(r.t, "the log entry "+pattern, func() bool {
		match = re.FindStringSubmatch(r.log.String())
		return match != nil
	})
	return match
}

// A replica explains a refused token without logging it, and connects as soon as NATS accepts it. One server is enough.
func TestRefusedToken(t *testing.T) {
	token := func(token string) func(*server.Options) {
		return func(o *server.Options) { o.Authorization, o.AuthTimeout = token, 30 }
	}
	single := cluster.StartSingle(t, token("mistyped"))
	r := launch(t, "nats://made-up-token@"+single.Address())
	refusals := func() {
		t.Helper()
		cluster.Wait(t, "more refusals than the client accepts by default", func() bool { return single.Connections() > 4 })
	}
	refusals()
	r.waitForLog(`Authorization Violation.*check the credentials`)
	for _, path := range []string{"/", "/healthz", "/readyz"} {
		if status := r.try(http.MethodGet, path, "", nil); status != http.StatusServiceUnavailable {
			t.Errorf("%s while waiting: status %d", path, status)
		}
	}

	single.Restart(token("made-up-token"))
	var made struct{ ID string }
	r.insist(http.MethodPost, "/api/sessions", "{}", &made)
	r.waitForLog(`nothing is replicated`)
	cluster.Wait(t, "the only server on /cluster", func() bool {
		var c shown
		r.ask(http.MethodGet, "/cluster/state", "", &c)
		return c.Leader == "n1" && len(c.Servers) == 1
	})

	single.Restart(token("mistyped"))
	refusals()
	single.Restart(token("made-up-token"))
	r.insist(http.MethodPost, "/api/sessions", "{}", nil)
	r.insist(http.MethodGet, "/s/"+made.ID+"/state", "", nil)
	if strings.Contains(r.log.String(), "made-up-token") {
		t.Error("the token is in the log")
	}
}

func TestPrivateCA(t *testing.T) {
	issuer := httptest.NewTLSServer(nil) // only for its certificate, which is valid for 127.0.0.1
	issuer.Close()
	single := cluster.StartSingle(t, func(o *server.Options) { o.TLSConfig, o.TLSTimeout = issuer.TLS.Clone(), 30 })
	url := "tls://" + single.Address()

	r := background(t, nil, "data", "export", "-data", t.TempDir(), "-cluster", url, "-wait", "1h")
	r.waitForLog(`unknown authority.*SSL_CERT_FILE`)
	r.kill()

	ca := filepath.Join(t.TempDir(), "ca.pem")
	if err := os.WriteFile(ca, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: issuer.Certificate().Raw}), 0o600); err != nil {
		t.Fatal(err)
	}
	launch(t, url, "SSL_CERT_FILE="+ca).insist(http.MethodPost, "/api/sessions", "{}", nil)
}
