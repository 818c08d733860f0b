// Command racelist lists the packages whose tests need the race detector: those whose code or tests import a sync
// package or contain a go statement. With -not it lists the other packages. Packages without tests are never listed.
//
//	go run ./internal/tools/racelist [-not] PATTERN...
package main

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

func main() {
	not := flag.Bool("not", false, "list the packages that don't need the race detector")
	flag.Parse()
	concurrent, sequential, err := classify(".", flag.Args())
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	if *not {
		concurrent = sequential
	}
	for _, path := range concurrent {
		fmt.Println(path)
	}
}

// classify puts every matching package that has tests into exactly one of two lists.
func classify(dir string, patterns []string) (concurrent, sequential []string, err error) {
	list := exec.Command("go", append([]string{"list", "-json=ImportPath,Dir,GoFiles,TestGoFiles,XTestGoFiles"}, patterns...)...)
	list.Dir, list.Stderr = dir, os.Stderr
	out, err := list.Output()
	if err != nil {
		return nil, nil, fmt.Errorf("go list: %w", err)
	}
	for decoder := json.NewDecoder(bytes.NewReader(out)); decoder.More(); {
		var p struct {
			ImportPath, Dir                    string
			GoFiles, TestGoFiles, XTestGoFiles []string
		}
		if err := decoder.Decode(&p); err != nil {
			return nil, nil, err
		}
		tests := slices.Concat(p.TestGoFiles, p.XTestGoFiles)
		if len(tests) == 0 {
			continue
		}
		found := false
		for _, name := range slices.Concat(p.GoFiles, tests) {
			file, err := parser.ParseFile(token.NewFileSet(), filepath.Join(p.Dir, name), nil, parser.SkipObjectResolution)
			if err != nil {
				return nil, nil, err
			}
			found = found || isConcurrent(file)
		}
		if found {
			concurrent = append(concurrent, p.ImportPath)
		} else {
			sequential = append(sequential, p.ImportPath)
		}
	}
	return concurrent, sequential, nil
}

// isConcurrent also counts sync/atomic and golang.org/x/sync/errgroup.
func isConcurrent(file *ast.File) bool {
	for node := range ast.Preorder(file) {
		switch node := node.(type) {
		case *ast.GoStmt:
			return true
		case *ast.ImportSpec:
			if slices.Contains(strings.Split(strings.Trim(node.Path.Value, "\"`"), "/"), "sync") {
				return true
			}
		}
	}
	return false
}
