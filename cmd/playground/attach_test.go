package main

import (
	"bufio"
	"context"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"raftplayground/web/wsconn"
)

// store is a server of a cluster of one. With an argument it forgets what it is told.
const store = `while read -r line; do
	after() { rest=${line#*"\"$1\":"}; rest=${rest%%[,\}]*}; }
	after src; to=$rest
	after msg_id; id=$rest
	after key; key=$rest
	case $line in
	*'"type":"init"'*) body='"type":"init_ok"' ;;
	*'"type":"write"'*) after value; [ "$1" ] || eval "held$key=$rest"; body='"type":"write_ok"' ;;
	*'"type":"cas"'*) body='"type":"error","code":10' ;;
	*) eval "held=\$held$key"; body='"type":"read_ok","value":'${held:-null} ;;
	esac
	echo '{"src":"n1","dest":'"$to"',"body":{'"$body"',"in_reply_to":'"$id"'}}'
done`

func TestAttachJudgesAProgram(t *testing.T) {
	t.Parallel()
	trace := filepath.Join(t.TempDir(), "run.ndjson")
	good := playground(t, nil, "attach", "-n", "1", "-check", "100ms", "-rate", "500", "-faults", "none", "-o", trace, "--", "sh", "-c", store, "sh")
	good.want(t, exitOK, "")
	if !strings.HasSuffix(good.stdout, "\nThe history is linearizable.\n") {
		t.Error(good.stdout)
	}
	if told, err := os.ReadFile(trace); err != nil || !strings.Contains(string(told), `"outcome":"ok"`) {
		t.Errorf("%v; the trace is %.500q", err, told)
	}

	forgetful := playground(t, nil, "attach", "-n", "1", "-check", "1m", "-rate", "500", "--", "sh", "-c", store, "sh", "forget")
	forgetful.want(t, exitFailed, "")
	if !strings.Contains(forgetful.stdout, "The history is not linearizable. No valid ordering of the operations on key ") {
		t.Error(forgetful.stdout)
	}
}

func TestAttachChoosesItsServices(t *testing.T) {
	t.Parallel()
	// This server passes every request on to lww-kv, so its history is linearizable only if that service is.
	const relay = `while read -r line; do
	after() { rest=${line#*"\"$1\":"}; rest=${rest%%[,\}]*}; }
	after src; from=$rest
	after dest; me=$rest
	body=${line#*'"body":'}; body=${body%%\}*}\}
	case $line in
	*'"type":"init"'*) after msg_id; to=$from; body='{"type":"init_ok","in_reply_to":'$rest'}' ;;
	*'"src":"lww-kv"'*) to=$client ;;
	*) client=$from; to='"lww-kv"' ;;
	esac
	echo '{"src":'"$me"',"dest":'"$to"',"body":'"$body"'}'
done`
	for flags, strong := range map[string]bool{
		"-n 1":                           true,
		"-n 1 -strong-services=false":    false,
		"-node-count 1":                  false,
		"-node-count 1 -strong-services": true,
	} {
		t.Run(flags, func(t *testing.T) {
			t.Parallel()
			duration, want := "1m", exitFailed // a check ends at the first stale read
			if strong {
				duration, want = "1s", exitOK
			}
			args := strings.Fields("attach " + flags + " -clients 1 -rate 500 -faults none -check " + duration)
			got := playground(t, nil, append(args, "--", "sh", "-c", relay, "sh")...)
			got.want(t, want, "")
			if stale := strings.Contains(got.stdout, "The history is not linearizable."); stale == strong {
				t.Error(got.stdout)
			}
		})
	}
}

func TestAttachSaysWhatIsWrong(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		args string
		code int
		want string
	}{
		{"-check 1s", exitUnusable, "specify the program to run, for example: playground attach -n 5 -- ./my-raft"},
		{"-check 1s -n 10 -- true", exitUnusable, "-n is 10, but must be between 1 and 9"},
		{"-check 1s -node-count 0 -- true", exitUnusable, "-node-count is 0, but must be between 1 and 9"},
		{"-check 1s -n 3 -node-count 3 -- true", exitUnusable, "use either -n or -node-count"},
		{"-check 1s -loss 2 -- true", exitUnusable, "-loss and -duplicate must be between 0 and 1"},
		{"-check 1s -rate -1 -- true", exitUnusable, "-rate must be greater than 0"},
		{"-check 1s -faults fire -- true", exitUnusable, `unknown fault "fire"`},
		{"-check 1s -- ./no-such-raft", exitFailed, "can't start ./no-such-raft"},
		{"-check 1s -n 1 -- true", exitFailed, "n1 exited before replying to init: exit code 0. Its standard error was empty."},
		{"-check 1s -n 1 -- echo ready", exitFailed, `n1 printed an invalid message on standard output: "ready"`},
	} {
		playground(t, nil, append([]string{"attach"}, strings.Fields(c.args)...)...).want(t, c.code, c.want)
	}
}

func TestAttachAdaptsToTheProgram(t *testing.T) {
	t.Parallel()
	n0 := strings.ReplaceAll(store, `"src":"n1"`, `"src":"n0"`)
	first := func(check string) string { return strings.Replace(store, "do\n", "do\n"+check+"\n", 1) }
	for name, c := range map[string]struct{ size, program, servers, restart string }{
		"n1":            {"-n", store, "n1", ""},
		"n0 as asked":   {"-node-count", n0, "n0", ""},
		"uses n0":       {"-n", n0, "n0", "-node-count 1"},
		"exits with n1": {"-n", strings.Replace(n0, "do\n", "do\ncase $line in *'\"n1\"'*) exit 1; esac\n", 1), "n0", "-node-count 1"},
		"requires id":   {"-n", first(`case $line in *'"id":'*) ;; *) exit 1; esac`), "n1", ""},
		"rejects id":    {"-n", first(`case $line in *'"id":'*) exit 1; esac`), "n1", "-message-ids=false"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			got := playground(t, nil, "attach", c.size, "1", "-check", "100ms", "-faults", "none", "--", "sh", "-c", c.program, "sh")
			got.want(t, exitOK, "")
			_, restart, _ := strings.Cut(got.stderr, "Starting again with ")
			if restart, _, _ = strings.Cut(restart, ".\n"); restart != c.restart || !strings.Contains(got.stdout, " as "+c.servers+". ") {
				t.Errorf("want %s and the restart %q, got:\n%s%s", c.servers, c.restart, got.stderr, got.stdout)
			}
		})
	}
}

func TestAttachShowsAProgramWhileItRuns(t *testing.T) {
	t.Parallel()
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	out, stdout := io.Pipe()
	code := make(chan int, 1)
	go func() {
		code <- run(ctx, []string{"attach", "-n", "1", "-open=false", "--", "sh", "-c", store, "sh"}, os.Getenv, stdout, io.Discard)
		_ = stdout.Close()
	}()
	said := bufio.NewScanner(out)
	said.Scan()
	page := regexp.MustCompile(`http://127\.0\.0\.1:\d+/trace/\w{26}$`).FindString(said.Text())
	go func() { _, _ = io.Copy(io.Discard, out) }()
	client, _, err := wsconn.Dial(t.Context(), page+"/source", nil)
	if err != nil {
		t.Fatalf("%q: %v", said.Text(), err)
	}
	defer client.Drop()
	for told := ""; !strings.Contains(told, `"outcome":"ok"`); { // its clients work by themselves
		lines, err := client.Next(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		told += string(lines)
	}
	client.Drop()
	stop()
	if got := <-code; got != exitOK {
		t.Errorf("exit %d", got)
	}
}

// The clients of this program see nothing wrong. Only its trace shows that it leaves a term and goes back to it.
func TestAttachAgreesWithTheTrace(t *testing.T) {
	t.Parallel()
	const program = `for state in '"term":2' '"term":1'; do echo "{\"server\":0,$state}" >&2; done
i=0; while [ $i -lt 500 ]; do echo "line $i" >&2; i=$((i+1)); done; printf 'no newline' >&2
` + store
	dir := t.TempDir()
	trace := filepath.Join(dir, "run.ndjson")
	live := playground(t, nil, "attach", "-n", "1", "-check", "100ms", "-rate", "200", "-faults", "none", "-o", trace, "--", "sh", "-c", program, "sh")
	live.want(t, exitFailed, filepath.Join(dir, "run-logs"))
	saved := playground(t, nil, "trace", "-check", trace)
	saved.want(t, exitFailed, "")
	if !strings.Contains(saved.stdout, "Safety violated") || !strings.Contains(live.stdout, saved.stdout) {
		t.Errorf("attach says:\n%s\ntrace says:\n%s", live.stdout, saved.stdout)
	}
	log, err := os.ReadFile(filepath.Join(dir, "run-logs", "n1.log"))
	if err != nil || strings.Count(string(log), "\n") != 502 || !strings.HasSuffix(string(log), "line 499\nno newline") {
		t.Errorf("%v; the log has %d bytes", err, len(log))
	}
}
