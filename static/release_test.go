//go:build integration

package static

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

func TestReleaseIgnoresTheDevTag(t *testing.T) {
	cmd := exec.Command("../scripts/build.sh", filepath.Join(t.TempDir(), "playground"))
	// With -a -n, go build prints every compiler command and runs none.
	cmd.Env = append(os.Environ(), "VERSION=test", "GOFLAGS=-tags=dev -a -n")
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	compiled := ""
	for line := range strings.Lines(string(out)) {
		if strings.Contains(line, " -p raftplayground/static ") {
			compiled = line
		}
	}
	if !strings.Contains(compiled, "embedded.go") || strings.Contains(compiled, "disk.go") {
		t.Errorf("a release should have embedded.go instead of disk.go, but it compiles the package with %q", compiled)
	}
}
