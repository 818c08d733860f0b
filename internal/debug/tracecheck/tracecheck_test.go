package tracecheck

import (
	"bytes"
	"context"
	"errors"
	"os"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"
)

const twoLeaders = `{"t":1000,"server":0,"role":"leader","term":1}
{"t":2500,"server":1,"role":"leader","term":1}
`

func TestReportInWords(t *testing.T) {
	t.Parallel()
	bug, err := os.ReadFile("../../../examples/testdata/goraft/voteTwice.ndjson")
	if err != nil {
		t.Fatal(err)
	}
	oneLeader, _, _ := strings.Cut(twoLeaders, "\n")
	for _, c := range []struct {
		name, text string
		exitCode   int
		want       string
	}{
		{"clean", oneLeader, 0, "\nNo problems found.\n"},
		{"violation", twoLeaders, 1, "Safety violated: Election Safety. S0 and S1 both lead term 1. (at 1.5 ms, line 2)\n"},
		{"mistake", string(bug), 1, "  Fix: Record every vote in votedFor"},
		{"failed test", "=== RUN   TestA\n" + oneLeader + "\n    a_test.go:3: no\n--- FAIL: TestA (0.10s)\n", 1, "TestA: failed, no problems found\n    a_test.go:3: no\n"},
		{"no trace", "hello \xff\x00\n", 2, "Nothing could be checked"},
		{"several chunks", strings.Repeat(strings.Repeat("é", 500)+"\n", 300) + twoLeaders, 1, "line 302"},
	} {
		report, err := Check(t.Context(), []byte(c.text))
		if err != nil {
			t.Fatalf("%s: %v", c.name, err)
		}
		var text strings.Builder
		if err := report.WriteText(&text); err != nil || report.ExitCode != c.exitCode || !strings.Contains(text.String(), c.want) {
			t.Errorf("%s: exit code %d, error %v, want %d and %q in:\n%s", c.name, report.ExitCode, err, c.exitCode, c.want, &text)
		}
	}
}

func TestCheckCanBeCanceled(t *testing.T) {
	t.Parallel()
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := Check(ctx, []byte(twoLeaders)); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v", err)
	}
}

func TestOnlyTraceDataIsHidden(t *testing.T) {
	t.Parallel()
	const line = `{"t":1,"server":0,"term":1}`
	for text, want := range map[string]string{
		line + "\r\n":                          "",
		line + line + "\n":                     "",
		"2026/01/02 10:00:00.5 " + line + "\n": "",
		"012345 VOTE S1 Got vote\n":            "",
		`{"Action":"output","Output":"{\"t\":1,\"server\":0}\n"}` + "\n": "",
		"  ... Passed --" + line + "\n":                                  "  ... Passed --\n",
	} {
		var other strings.Builder
		if all, err := Read(strings.NewReader(text), &other); err != nil || string(all) != text || other.String() != want {
			t.Errorf("%q: printed %q, returned %q, error %v", text, &other, all, err)
		}
	}
	const kept = "    a_test.go:10: got {1 2}, want {1 3}\r\nraft.(*Raft).Start(0xc000, {0x5a, 0xc0})\n3 Tests failed\n\n\xff{\n" +
		`{"level":"info","server":"a","msg":"ready"}` + "\n    a_test.go:11: got " + line + "\n" + `{"Action":"pass"}` + "\n"
	var other strings.Builder
	if _, err := Read(strings.NewReader(kept), &other); err != nil || other.String() != kept {
		t.Errorf("printed %q, error %v", &other, err)
	}
}

func TestReadDecodes(t *testing.T) {
	t.Parallel()
	wide, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(twoLeaders)
	if err != nil {
		t.Fatal(err)
	}
	for _, saved := range []string{wide, wide[2:], "\uFEFF" + twoLeaders, strings.ReplaceAll(twoLeaders, "\n", "\r")} {
		var other bytes.Buffer
		if text, err := Read(strings.NewReader(saved), &other); err != nil || string(text) != twoLeaders || other.Len() > 0 {
			t.Errorf("%q: returned %q, printed %q, error %v", saved, text, &other, err)
		}
	}
}
