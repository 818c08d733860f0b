// Package imports tests rules about all Go sources, mainly those of docs/internals/architecture.md about which folder may import
// which. Any edit runs these tests again, so they stay out of packages whose other tests take long.
package imports

import (
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
	"testing"
)

// floors numbers the top-level folders. A package imports only its own folder and lower floors.
var floors = map[string]int{
	"internal": 1, "raft": 2, "explain": 3, "static": 4, "learn": 5, "session": 6, "teach": 7, "debug": 7, "web": 8, "cmd": 9,
}

// outside are the folders that aren't part of the program, and may import anything.
var outside = []string{"examples", "scripts", "test"}

// features surround the main job, which is to run a visitor's cluster. A new package is part of the main job until it is listed here.
var features = []string{
	"debug", "learn", "teach", "raft/experiment", "raft/hunt", "raft/ranges", "explain/diagram", "explain/draw/figures", "explain/picture",
	"web/learn", "web/share", "web/site", "web/teach", "web/tools",
}

// mistake returns the rule that an import breaks, or "".
func mistake(from, to string) string {
	floor, _, _ := strings.Cut(from, "/")
	target, _, _ := strings.Cut(to, "/")
	isBelow := floors[target] != 0 && floors[target] < floors[floor]
	mountsFeatures := floor == "cmd" || from == "web"
	playsLessons := from == "session" && (to == "learn/lesson" || to == "learn/movedsteps")
	switch {
	case slices.Contains(outside, floor):
		return ""
	case floor != target && !isBelow:
		return "imports go down"
	case isFeature(to) && !isFeature(from) && !mountsFeatures && !playsLessons:
		return "the main job imports no feature; pass in a function or an interface"
	}
	return ""
}

func isFeature(dir string) bool {
	return slices.ContainsFunc(features, func(feature string) bool { return strings.HasPrefix(dir+"/", feature+"/") })
}

// The files are parsed rather than listed by the Go tool, so that every system and build tag is covered.
func TestImportsGoDown(t *testing.T) {
	root, checked := os.DirFS("../.."), 0
	err := fs.WalkDir(root, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && name != "." && (entry.Name()[0] == '.' || entry.Name() == "testdata" || entry.Name() == "node_modules"):
			return fs.SkipDir
		case entry.IsDir() || path.Ext(name) != ".go" || strings.HasSuffix(name, "_test.go"):
			return nil
		}
		file, err := parser.ParseFile(token.NewFileSet(), "../../"+name, nil, parser.ImportsOnly)
		if err != nil {
			return err
		}
		for _, spec := range file.Imports {
			if to, isOurs := strings.CutPrefix(strings.Trim(spec.Path.Value, `"`), "raftplayground/"); isOurs {
				checked++
				if rule := mistake(path.Dir(name), to); rule != "" {
					t.Errorf("%s imports %s, but %s", name, to, rule)
				}
			}
		}
		return nil
	})
	if err != nil || checked == 0 {
		t.Fatalf("checked %d imports: %v", checked, err)
	}
}
