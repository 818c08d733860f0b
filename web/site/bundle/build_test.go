package bundle

import (
	"slices"
	"strings"
	"testing"

	"raftplayground/test/kit/testcache"
)

// listEngine runs go list on the engine and everything that it imports.
func listEngine(t *testing.T, format string) (string, error) {
	t.Helper()
	const engine = "raftplayground/" + mainPackage
	testcache.DependOn(t, engine, "GOOS=js", "GOARCH=wasm", "GOFLAGS="+buildTags)
	return runGo(t.Context(), ".", "list", "-deps", "-f", format, buildTags, engine)
}

// Readers of an exported site download whatever the engine imports. scripts/test-release.sh limits the size itself.
func TestTheEngineImportsNothingThatOnlyTheProgramNeeds(t *testing.T) {
	listed, err := listEngine(t, "{{.ImportPath}}")
	if err != nil {
		t.Fatal(err)
	}
	imported := strings.Fields(listed)
	if !slices.Contains(imported, "raftplayground/raft/sim") {
		t.Fatalf("the engine's packages don't include the simulator: %s", imported)
	}
	for _, unwanted := range []string{
		"encoding/gob",
		"github.com/urfave/cli",
		"github.com/xuri/excelize",
		"github.com/andybalholm/brotli",
		"github.com/klauspost/compress",
		"github.com/nats-io",
		"golang.org/x/text/collate",
		"golang.org/x/text/encoding/htmlindex",
		"golang.org/x/text/encoding/japanese",
		"golang.org/x/text/encoding/korean",
		"golang.org/x/text/encoding/simplifiedchinese",
		"golang.org/x/text/encoding/traditionalchinese",
		"raftplayground/internal/text/spreadsheet",
		"raftplayground/teach/homework/assignment",
		"raftplayground/teach/homework/gradebook",
		"raftplayground/teach/homework/lti",
		"raftplayground/web/teach/classes",
	} {
		for _, name := range imported {
			if strings.HasPrefix(name+"/", unwanted+"/") {
				t.Errorf("the engine imports %s; import it only from files with //go:build !js", name)
			}
		}
	}
}

// A call through an interface would reach a function that dropCertificateCode has emptied, and P-256 would lack its table.
func TestOnlyTheStandardLibraryUsesCertificateCode(t *testing.T) {
	const imports = `{{if not .Standard}}{{join .Imports " "}}{{end}}`
	listed, err := listEngine(t, imports)
	if err != nil || !strings.Contains(listed, "net/http") {
		t.Fatal(listed, err)
	}
	for name := range strings.FieldsSeq(listed) {
		if certificateCode.MatchString(strings.ReplaceAll(name, "/", "_") + ".") {
			t.Errorf("the engine imports %s; remove it from certificateCode", name)
		}
	}
}
