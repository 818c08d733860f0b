package web

import (
	"go/build"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// These packages in internal/web must work without a shared server, so they can't depend on hosted code.
func TestCoreGroupsDoNotImportHostedCode(t *testing.T) {
	const module = "raftplayground/"
	core := []string{"api", "certificates", "embeds", "experiments", "exports", "lessons", "links", "pages", "streams", "traces"}
	hosted := []string{"classroom", "replicas", "ops", "internal/web/classes", "internal/web/forward"}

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
		visit("internal/web/" + name)
	}
}
