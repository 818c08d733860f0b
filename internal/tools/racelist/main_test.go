package main

import (
	"os"
	"slices"
	"testing"
	"testing/fstest"
)

func TestClassify(t *testing.T) {
	files := fstest.MapFS{}
	for name, text := range map[string]string{
		"go.mod":              "module m",
		"atomic/p.go":         `package p; import _ "sync/atomic"`,
		"atomic/p_test.go":    "package p",
		"goroutine/p.go":      "package p; func f() { if true { go f() } }",
		"goroutine/p_test.go": "package p",
		"intest/p.go":         "package p",
		"intest/p_test.go":    `package p_test; import _ "sync"`,
		"plain/p.go":          `package p; const text = "sync" // go f()`,
		"plain/p_test.go":     "package p",
		"untested/p.go":       `package p; import _ "sync"`,
	} {
		files[name] = &fstest.MapFile{Data: []byte(text + "\n")}
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, files); err != nil {
		t.Fatal(err)
	}
	concurrent, sequential, err := classify(dir, []string{"./..."})
	if err != nil {
		t.Fatal(err)
	}
	if want := []string{"m/atomic", "m/goroutine", "m/intest"}; !slices.Equal(concurrent, want) {
		t.Errorf("concurrent: got %q, want %q", concurrent, want)
	}
	if want := []string{"m/plain"}; !slices.Equal(sequential, want) {
		t.Errorf("sequential: got %q, want %q", sequential, want)
	}
}
