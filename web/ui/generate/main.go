// Command generate compiles the templates of the working directory, as `templ generate` does. Of templ it takes the generator alone:
// the command brings a language server and a proxy along, which cost more to compile than the whole web server.
package main

import (
	"bytes"
	"errors"
	"fmt"
	"go/format"
	"os"
	"path/filepath"
	"strings"

	"github.com/a-h/templ/generator"
	"github.com/a-h/templ/parser/v2"
)

func main() {
	if err := generate(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func generate() error {
	folder, err := folderInModule()
	if err != nil {
		return err
	}
	templates, err := filepath.Glob("*.templ")
	if err != nil {
		return err
	}
	var all []error
	for _, template := range templates {
		code, err := compile(folder, template)
		if err == nil {
			err = os.WriteFile(strings.TrimSuffix(template, ".templ")+"_templ.go", code, 0o644)
		}
		if err != nil {
			all = append(all, fmt.Errorf("%s: %w", template, err))
		}
	}
	return errors.Join(all...)
}

// folderInModule returns the working directory relative to the module's root. The generated code names its template by that
// path, as templ's watch mode does in `make dev`, so both write the same files.
func folderInModule() (string, error) {
	dir, err := os.Getwd()
	if err != nil {
		return "", err
	}
	for root := dir; root != filepath.Dir(root); root = filepath.Dir(root) {
		if _, err := os.Stat(filepath.Join(root, "go.mod")); err == nil {
			return filepath.Rel(root, dir)
		}
	}
	return "", fmt.Errorf("%s is not in a Go module", dir)
}

// compile returns the Go code of a template.
func compile(folder, template string) ([]byte, error) {
	parsed, err := parser.Parse(template)
	if err != nil {
		return nil, err
	}
	found, err := parser.Diagnose(parsed)
	if err != nil {
		return nil, err
	}
	for _, one := range found {
		return nil, fmt.Errorf("%d:%d: %s", one.Range.From.Line+1, one.Range.From.Col+1, one.Message)
	}
	var code bytes.Buffer
	if _, err := generator.Generate(parsed, &code, generator.WithFileName(filepath.ToSlash(filepath.Join(folder, template)))); err != nil {
		return nil, err
	}
	return format.Source(code.Bytes())
}
