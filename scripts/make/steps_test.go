//go:build integration

package make_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

const makefile = `
include scripts/make/stages.mk
both:
	@$(side-by-side) timed/other timed/tests
tests:
	@echo 'ok  	a/package'; echo '--- TestSomething'; exit $(STATUS)
other:
	@echo 'other is done'
`

func TestTheOutputEndsWithTheStepThatFailed(t *testing.T) {
	output, err := runBoth(t, "1")
	if err == nil {
		t.Errorf("make passed:\n%s", output)
	}
	first, repeated, _ := strings.Cut(output, "== tests failed. ")
	if !strings.Contains(first, "other is done") || !strings.Contains(first, "a/package") {
		t.Errorf("the output of both steps should come first:\n%s", output)
	}
	if !strings.Contains(repeated, "--- TestSomething") || strings.Contains(repeated, "a/package") || strings.Contains(repeated, "other") {
		t.Errorf("only the failure should be repeated:\n%s", output)
	}
}

func TestStepsThatPassArePrintedOnce(t *testing.T) {
	output, err := runBoth(t, "0")
	if err != nil {
		t.Fatalf("%v:\n%s", err, output)
	}
	for _, line := range []string{"--- TestSomething", "== tests took ", "other is done", "== other took "} {
		if strings.Count(output, line) != 1 {
			t.Errorf("%q should appear once:\n%s", line, output)
		}
	}
}

func runBoth(t *testing.T, status string) (string, error) {
	dir := t.TempDir()
	if err := os.CopyFS(filepath.Join(dir, "scripts", "make"), os.DirFS(".")); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, "Makefile"), []byte(makefile), 0o600); err != nil {
		t.Fatal(err)
	}
	command := exec.CommandContext(t.Context(), "make", "both", "STATUS="+status)
	command.Dir = dir
	// These tests are themselves a step, whose variables would change the run.
	command.Env = []string{"PATH=" + os.Getenv("PATH")}
	output, err := command.CombinedOutput()
	return string(output), err
}
