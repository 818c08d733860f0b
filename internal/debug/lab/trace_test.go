package lab

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftplayground/internal/debug/tracecheck"
)

// build compiles the lab's tests, and returns a function that runs them with extra environment variables.
func build(t *testing.T, l *Lab) func(env ...string) string {
	t.Helper()
	binary := filepath.Join(t.TempDir(), "raft.test.exe")
	compile := exec.CommandContext(t.Context(), "go", "test", "-vet=off", "-ldflags=-s -w", "-c", "-o", binary)
	compile.Dir, compile.Env = l.path(l.Packages[0]), append(os.Environ(), "GOWORK=off")
	if output, err := compile.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, output)
	}
	return func(env ...string) string {
		t.Helper()
		test := exec.CommandContext(t.Context(), binary)
		test.Env = append(os.Environ(), env...)
		output, err := test.CombinedOutput()
		if err != nil {
			t.Fatalf("%v\n%s", err, output)
		}
		return string(output)
	}
}

func findingsOf(t *testing.T, output string) []string {
	t.Helper()
	report, err := tracecheck.Check(t.Context(), []byte(output))
	if err != nil || len(report.Tests) != 1 || report.Outcome == tracecheck.Unchecked {
		t.Fatalf("got %+v, %v for\n%s", report, err, output)
	}
	var codes []string
	for _, finding := range report.Tests[0].Findings {
		codes = append(codes, finding.Code)
	}
	return codes
}

func TestTraceOfEachLayout(t *testing.T) {
	for year, layout := range layouts {
		if testing.Short() && year != "2026" {
			continue
		}
		t.Run(year, func(t *testing.T) {
			l := checkout(t, layout(t))
			must(t, l.Install)
			run := build(t, l)
			output := run()
			if codes := findingsOf(t, output); len(codes) > 0 || strings.Contains(output, "playground lab:") {
				t.Errorf("a correct Raft has the findings %v in\n%s", codes, output)
			}
			for _, want := range []string{
				"=== RUN   TestRestart",
				`"server":1,"restart":true,"start":true,"traced":true}`,
				`"server":2,"crash":true}`,
				`"cuts":[[0,1],[0,2],[1,0],[2,0]]}`,
				`"server":1,"role":"leader"}`,
				`"lastLogIndex":2,"lastLogTerm":1,"other":{"CandidateID":1},"term":2,"to":2,"type":"RequestVote"}`,
				`"entries":[{"term":1,"command":"a"},{"term":1,"command":"b"},{"term":2,"command":"c"}]`,
				`"server":1,"apply":{"command":"c","index":3}}`,
			} {
				if !strings.Contains(output, want) {
					t.Errorf("the trace lacks %s", want)
				}
			}
			if output := run("RAFT_TRACE=off"); strings.Contains(output, "{") {
				t.Errorf("RAFT_TRACE=off printed\n%s", output)
			}
			if _, rest, found := strings.Cut(run("ABANDON=1"), "next cluster"); !found || strings.Contains(rest, "{") {
				t.Errorf("an abandoned server printed\n%s", rest)
			}
			forgotten := map[string]string{"append": "unsavedLog"}
			if year == "2026" {
				forgotten = map[string]string{"append": "logNotSaved", "write": "unsavedLog", "vote": "unsavedVote", "campaign": "unsavedVote", "all": "termNotSaved"}
			}
			for caller, want := range forgotten {
				if codes := findingsOf(t, run("FORGET="+caller)); !slices.Contains(codes, want) {
					t.Errorf("without persist in %s, the findings are %v, want %s", caller, codes, want)
				}
			}
		})
	}
}

// The grader replaces the course's files, so a student who forgets to remove the tracing must still compile.
func TestPassesWithTheOriginalCourseFiles(t *testing.T) {
	files := lab2023(t)
	l := checkout(t, files)
	must(t, l.Install)
	delete(files, "raft/raft.go")
	files.writeTo(t, l.Root)
	if output := build(t, l)(); strings.Contains(output, "{") {
		t.Errorf("the tests printed\n%s", output)
	}
}
