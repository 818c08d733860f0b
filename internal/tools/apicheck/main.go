// Command apicheck writes the exported API of a module to a file. The tests of this package use apidiff to compare
// the current code with that baseline.
//
//	go run ./internal/tools/apicheck MODULE_DIR internal/tools/apicheck/testdata/baseline.zip
package main

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"go/token"
	"go/types"
	"io/fs"
	"maps"
	"os"
	"slices"
	"strings"

	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/go/gcexportdata"
	"golang.org/x/tools/go/packages"
)

func main() {
	if len(os.Args) != 3 {
		fmt.Fprintln(os.Stderr, "usage: apicheck MODULE_DIR OUTPUT_FILE")
		os.Exit(2)
	}
	if err := writeBaseline(os.Args[1], os.Args[2]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func writeBaseline(dir, file string) error {
	api, err := load(dir)
	if err != nil {
		return err
	}
	data, err := encode(api)
	if err != nil {
		return err
	}
	return os.WriteFile(file, data, 0o644)
}

// load returns the packages of the module in dir except commands.
func load(dir string) ([]*types.Package, error) {
	mode := packages.NeedName | packages.NeedFiles | packages.NeedTypes
	loaded, err := packages.Load(&packages.Config{Mode: mode, Dir: dir}, "./...")
	if err != nil {
		return nil, err
	}
	var api []*types.Package
	for _, p := range loaded {
		if len(p.Errors) > 0 {
			return nil, p.Errors[0]
		}
		if p.Name != "main" && len(p.GoFiles) > 0 {
			api = append(api, p.Types)
		}
	}
	if len(api) == 0 {
		return nil, errors.New("no importable packages in " + dir)
	}
	slices.SortFunc(api, func(a, b *types.Package) int { return strings.Compare(a.Path(), b.Path()) })
	return api, nil
}

const extension = ".x"

// encode returns a zip archive with the export data of each importable package. The format is defined by the version of x/tools
// in go.mod, not by the compiler. Source positions are left out, so the archive contains no local paths.
func encode(api []*types.Package) ([]byte, error) {
	var buf bytes.Buffer
	archive := zip.NewWriter(&buf)
	for _, p := range api {
		if isInternal(p) {
			continue
		}
		w, err := archive.Create(p.Path() + extension)
		if err != nil {
			return nil, err
		}
		if err := gcexportdata.Write(w, nil, p); err != nil {
			return nil, fmt.Errorf("export %s: %w", p.Path(), err)
		}
	}
	err := archive.Close()
	return buf.Bytes(), err
}

func decode(data []byte) ([]*types.Package, error) {
	archive, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil {
		return nil, err
	}
	var api []*types.Package
	imports := map[string]*types.Package{}
	for _, file := range archive.File {
		raw, err := fs.ReadFile(archive, file.Name)
		if err != nil {
			return nil, err
		}
		path := strings.TrimSuffix(file.Name, extension)
		p, err := gcexportdata.Read(bytes.NewReader(raw), token.NewFileSet(), imports, path)
		if err != nil {
			return nil, fmt.Errorf("import %s: %w", path, err)
		}
		api = append(api, p)
	}
	return api, nil
}

// breakingChanges lists the differences that would break a program written against the baseline.
func breakingChanges(baseline, current []*types.Package) []string {
	var changes []string
	exposed := exposedTypes(baseline)
	for _, before := range slices.AppendSeq(slices.Clip(baseline), maps.Keys(exposed)) {
		i := slices.IndexFunc(current, func(p *types.Package) bool { return p.Path() == before.Path() })
		if i < 0 {
			changes = append(changes, before.Path()+": package removed")
			continue
		}
		for _, change := range apidiff.Changes(before, current[i]).Changes {
			if !change.Compatible && (!isInternal(before) || isAbout(change.Message, exposed[before])) {
				changes = append(changes, before.Path()+": "+change.Message)
			}
		}
	}
	return changes
}
