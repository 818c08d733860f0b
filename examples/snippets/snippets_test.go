// Package snippets tests the pieces of code that print a trace, each in its language.
package snippets

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// TestDocs compares docs/guides/tracing.md with the files.
func TestDocs(t *testing.T) {
	text, err := os.ReadFile("../../docs/guides/tracing.md")
	if err != nil {
		t.Fatal(err)
	}
	docs := string(text)
	for _, name := range []string{"go/trace.go", "python/trace.py", "rust/trace.rs", "java/Trace.java", "cpp/trace.hpp"} {
		snippet, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		block := "```" + filepath.Dir(name) + "\n"
		want := "(../../examples/snippets/" + name + ")"
		if strings.Contains(docs, block) {
			want = block + string(snippet) + "```\n"
		}
		if !strings.Contains(docs, want) {
			t.Errorf("docs/guides/tracing.md must show %s as it is, or only link to it", name)
		}
		if n := len(regexp.MustCompile(`(?m)^.+$`).FindAll(snippet, -1)); n > 20 {
			t.Errorf("%s has %d lines of code: too many to paste", name, n)
		}
	}
	lab, err := os.ReadFile("go/raft.go")
	if err != nil {
		t.Fatal(err)
	}
	calls := regexp.MustCompile("`(rf\\.trace\\(.*?\\))`").FindAllStringSubmatch(docs, -1)
	if len(calls) < 8 {
		t.Errorf("docs/guides/tracing.md shows %d calls", len(calls))
	}
	for _, call := range calls {
		if !strings.Contains(string(lab), call[1]+"\n") {
			t.Errorf("%s is in docs/guides/tracing.md but not in go/raft.go", call[1])
		}
	}
}

// Most labs declare Go 1.15, and the newest have no killed method.
func TestGoSnippetCompilesInABareLab(t *testing.T) {
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("go")); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, "go.mod"), []byte("module lab\n\ngo 1.15\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	build := exec.CommandContext(t.Context(), "go", "build")
	build.Dir, build.Env = dir, append(os.Environ(), "GOWORK=off")
	if output, err := build.CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, output)
	}
}
