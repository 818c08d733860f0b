package main

import (
	"go/constant"
	"go/token"
	"go/types"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

// versionConstants name the newest version of a format, so their values may increase.
var versionConstants = map[string][]string{
	"raftplayground/lesson":   {"Version"},
	"raftplayground/raft/sim": {"EngineVersion", "ScenarioVersion"},
}

// movedPackages maps the baseline's internal packages to their current paths.
var movedPackages = map[string]string{}

// The baseline is the API of commit ae271ad1. If this test fails, restore
// the old name, signature or value, and add what you need next to it. New constants go at the end of an iota list.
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
	followMoves(baseline, movedPackages)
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

func TestInternalTypesInTheAPIKeepTheirMembers(t *testing.T) {
	const hidden = "package q\ntype Shown struct{ Field int }\nfunc (*Shown) Method() {}\ntype Private struct{ Other int }\n"
	version := func(dir, old, new string) []*types.Package {
		return loadFiles(t, map[string]string{
			"p/p.go":      "package p\nimport \"m/" + dir + "\"\ntype T struct { All []*q.Shown; one q.Private }",
			dir + "/q.go": strings.Replace(hidden, old, new, 1),
		})
	}
	data, err := encode(version("internal/q", "", ""))
	if err != nil {
		t.Fatal(err)
	}
	baseline, err := decode(data)
	if err != nil {
		t.Fatal(err)
	}
	for old, want := range map[string]string{
		"Field":  "m/internal/q: Shown.Field: removed",
		"Method": "m/internal/q: (*Shown).Method: removed",
		"Other":  "",
	} {
		if got := strings.Join(breakingChanges(baseline, version("internal/q", old, "Renamed")), "\n"); got != want {
			t.Errorf("renaming %s: got %q, want %q", old, got, want)
		}
	}
	followMoves(baseline, map[string]string{"m/internal/q": "m/internal/r/q"})
	if got := breakingChanges(baseline, version("internal/r/q", "Field", "Renamed")); !slices.Equal(got, []string{"m/internal/r/q: Shown.Field: removed"}) {
		t.Errorf("renaming a field in a moved package: got %q", got)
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
	return loadFiles(t, map[string]string{dir + "/p.go": source})
}

func loadFiles(t *testing.T, sources map[string]string) []*types.Package {
	t.Helper()
	root, files := t.TempDir(), fstest.MapFS{"go.mod": {Data: []byte("module m\n")}}
	for name, text := range sources {
		files[name] = &fstest.MapFile{Data: []byte(text)}
	}
	if err := os.CopyFS(root, files); err != nil {
		t.Fatal(err)
	}
	api, err := load(root)
	if err != nil {
		t.Fatal(err)
	}
	return api
}
