package web

import (
	"go/build"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// The core packages in web/internal must work without a shared server, so they can't depend on hosted code.
func TestCoreGroupsDoNotImportHostedCode(t *testing.T) {
	const module = "raftplayground/"
	hosted := []string{"classroom", "replicas", "ops",
		"web/internal/assignments", "web/internal/classes", "web/internal/forward", "web/internal/health", "web/internal/lti", "web/internal/progress"}
	// Every other package is checked, so a new one can't be forgotten.
	entries, err := os.ReadDir("internal")
	if err != nil {
		t.Fatal(err)
	}
	var core []string
	for _, entry := range entries {
		if entry.IsDir() && !slices.Contains(hosted, "web/internal/"+entry.Name()) {
			core = append(core, entry.Name())
		}
	}

	seen := make(map[string]bool)
	var visit func(chain ...string)
	visit = func(chain ...string) {
		dir := chain[len(chain)-1]
		if slices.ContainsFunc(hosted, func(h string) bool { return strings.HasPrefix(dir+"/", h+"/") }) {
			t.Errorf("%s: pass in a function or an interface instead", strings.Join(chain, " imports "))
			return
		}
		if seen[dir] {
			return
		}
		seen[dir] = true
		pkg, err := build.ImportDir(filepath.Join("..", filepath.FromSlash(dir)), 0)
		if err != nil {
			t.Fatal(err)
		}
		for _, path := range pkg.Imports {
			if next, ok := strings.CutPrefix(path, module); ok {
				visit(append(slices.Clip(chain), next)...)
			}
		}
	}
	for _, name := range core {
		visit("web/internal/" + name)
	}
}
