package web

import (
	"go/build"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// features are the packages around the core, each with the packages below it: see docs/internals/architecture.md.
// Every other package is core, so a new one is checked until it is listed here.
var features = map[string][]string{
	"lessons":     {"lesson", "web/certificate", "internal/draw/figures", "internal/sitesearch", "web/internal/certificates", "web/internal/course", "web/internal/lessons"},
	"practice":    {"internal/practice", "web/internal/practice"},
	"homework":    {"internal/homework", "web/internal/assignments", "web/internal/lti", "web/internal/progress"},
	"classes":     {"classroom", "web/hall", "web/internal/classes"},
	"experiments": {"hunt", "internal/experiment", "web/internal/experiments", "web/internal/repeats"},
	"ranges":      {"internal/ranges", "web/internal/ranges"},
	"exports":     {"raft/export", "web/picture", "internal/export", "web/internal/drawing", "web/internal/embeds", "web/internal/exports", "web/internal/stories"},
	"debugger":    {"attach", "web/attached", "internal/debug", "web/internal/traces"},
}

// assembly puts the core and the features together, or tests and builds them.
var assembly = []string{"cmd", "examples", "test", "internal/testkit", "internal/tools", "internal/store/transfer"}

// coreNeeds lists the imports of features that remain in the core. Don't add to it: pass in a function or an interface.
var coreNeeds = map[string][]string{
	// Manager.Teach takes lessons, and is exported.
	"session": {"lesson"},
	// The pages of lessons and assignments are exported.
	"web/ui": {"internal/homework/assignment", "internal/homework/gradebook", "internal/homework/learner",
		"internal/practice", "internal/practice/bank", "lesson", "web/certificate", "web/picture"},
}

func TestCoreDoesNotImportFeatures(t *testing.T) {
	under := func(dir string, roots []string) bool {
		return slices.ContainsFunc(roots, func(root string) bool { return strings.HasPrefix(dir+"/", root+"/") })
	}
	var all []string
	for _, roots := range features {
		all = append(all, roots...)
	}
	err := filepath.WalkDir("..", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.IsDir() || path == ".." {
			return err
		}
		dir := strings.TrimPrefix(filepath.ToSlash(path), "../")
		if name := entry.Name(); name[0] == '.' || name == "testdata" || name == "node_modules" || under(dir, all) || under(dir, assembly) {
			return fs.SkipDir
		}
		// Package web mounts every handler group. A folder without Go files has no imports.
		if pkg, _ := build.ImportDir(path, 0); dir != "web" {
			var got []string
			for _, imported := range pkg.Imports {
				if own, ok := strings.CutPrefix(imported, "raftplayground/"); ok && under(own, all) {
					got = append(got, own)
				}
			}
			if !slices.Equal(got, coreNeeds[dir]) {
				t.Errorf("%s imports the features %q, want %q", dir, got, coreNeeds[dir])
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}
