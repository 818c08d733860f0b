package main

import (
	"go/constant"
	"go/token"
	"go/types"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// versionConstants name the newest version of a format, so their values may increase.
var versionConstants = map[string][]string{
	"raftplayground/lesson":   {"Version"},
	"raftplayground/raft/sim": {"EngineVersion", "ScenarioVersion"},
}

// The baseline is the API of commit 6c08dab3. If this test fails, restore the old name, signature or value, and add
// what you need next to it. New constants go at the end of an iota list.
func TestAPIIsBackwardCompatible(t *testing.T) {
	data, err := os.ReadFile("testdata/baseline.zip")
	if err != nil {
		t.Fatal(err)
	}
	baseline, err := decode(data)
	if err != nil {
		t.Fatal(err)
	}
	if len(baseline) == 0 {
		t.Fatal("the baseline is empty")
	}
	current, err := load("../../..")
	if err != nil {
		t.Fatal(err)
	}
	changes := breakingChanges(baseline, current)
	for path, names := range versionConstants {
		for _, name := range names {
			before, after := constValue(baseline, path, name), constValue(current, path, name)
			if constant.Compare(after, token.GTR, before) {
				changes = slices.DeleteFunc(changes, func(change string) bool {
					return strings.HasPrefix(change, path+": "+name+": value changed")
				})
			}
		}
	}
	for _, change := range changes {
		t.Error(change)
	}
}

func constValue(api []*types.Package, path, name string) constant.Value {
	for _, p := range api {
		if c, ok := p.Scope().Lookup(name).(*types.Const); ok && p.Path() == path {
			return c.Val()
		}
	}
	return constant.MakeUnknown()
}

const sample = `package p
type Kind int
const ( Sent Kind = iota; Added )
type Event struct { Kind Kind; Term int }
func Run(seed int) {}
`

func TestBreakingChanges(t *testing.T) {
	data, err := encode(loadSample(t, "p", sample))
	if err != nil {
		t.Fatal(err)
	}
	baseline, err := decode(data)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ name, dir, old, new, want string }{
		{"appended constant", "p", "Added )", "Added; Promised )", ""},
		{"added field", "p", "Term int", "Term, Ballot int", ""},
		{"renumbered constant", "p", "; Added", "; Promised; Added", "m/p: Added: value changed from 1 to 2"},
		{"removed function", "p", "Run", "run", "m/p: Run: removed"},
		{"removed field", "p", "; Term int", "", "m/p: Event.Term: removed"},
		{"changed parameter", "p", "seed int", "seed uint", "m/p: Run: changed from func(int) to func(uint)"},
		{"moved package", "q", "", "", "m/p: package removed"},
	} {
		t.Run(c.name, func(t *testing.T) {
			current := loadSample(t, c.dir, strings.Replace(sample, c.old, c.new, 1))
			if got := strings.Join(breakingChanges(baseline, current), "\n"); got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

// The baseline must be the same no matter where the module is checked out.
func TestEncodingIsIndependentOfDirectory(t *testing.T) {
	a, errA := encode(loadSample(t, "p", sample))
	b, errB := encode(loadSample(t, "p", sample))
	if errA != nil || errB != nil || !slices.Equal(a, b) {
		t.Errorf("two checkouts have different baselines (errors: %v, %v)", errA, errB)
	}
}

// loadSample loads a new module that has one package, in the directory dir.
func loadSample(t *testing.T, dir, source string) []*types.Package {
	t.Helper()
	root := t.TempDir()
	if err := os.Mkdir(filepath.Join(root, dir), 0o755); err != nil {
		t.Fatal(err)
	}
	for name, text := range map[string]string{"go.mod": "module m\n", dir + "/p.go": source} {
		if err := os.WriteFile(filepath.Join(root, name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	api, err := load(root)
	if err != nil {
		t.Fatal(err)
	}
	return api
}
