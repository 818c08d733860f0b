// Command generate copies the licenses and notices of third-party code to the folder texts. It must run in the parent folder.
package main

import (
	"bytes"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
)

func main() {
	if err := generate(); err != nil {
		fmt.Fprintln(os.Stderr, "notices:", err)
		os.Exit(1)
	}
}

func generate() error {
	modules, err := compiled()
	if err != nil {
		return err
	}
	packages, err := bundled(filepath.Join("..", "..", "..", "static"))
	if err != nil {
		return err
	}
	// The program does not compile without texts, so replace them only when the new ones are complete.
	const fresh = "texts.new"
	if err := os.RemoveAll(fresh); err != nil {
		return err
	}
	defer os.RemoveAll(fresh)
	for group, all := range map[string][]part{"program": modules, "page": packages} {
		for _, p := range all {
			if err := keep(p, filepath.Join(fresh, group, filepath.FromSlash(p.name))); err != nil {
				return err
			}
		}
	}
	if err := os.WriteFile(filepath.Join(fresh, "program", "Go", "NOTICE-parts"), goParts, 0o644); err != nil {
		return err
	}
	if err := os.WriteFile(filepath.Join(fresh, "program", "Go", "NOTICE-parts-Apache-2.0"), apache, 0o644); err != nil {
		return err
	}
	if err := os.WriteFile(filepath.Join(fresh, "page", "brotli-dec-wasm", "NOTICE-parts"), brotliParts, 0o644); err != nil {
		return err
	}
	if err := os.RemoveAll("texts"); err != nil {
		return err
	}
	return os.Rename(fresh, "texts")
}

// licenseFile matches the names of files with licenses and notices.
var licenseFile = regexp.MustCompile(`(?i)^(licen[cs]e|copying|copyright|notice|patents)([.-].*)?$`)

// majorVersion matches the end of a module path that isn't part of the repository's URL.
var majorVersion = regexp.MustCompile(`/v\d+$`)

// apache is the Apache license. Its users may omit the text from their own files, but anyone who distributes the code must include
// it.
//
//go:embed apache-2.0.txt
var apache []byte

// goParts are notices for third-party code in Go's standard library, which has them only in its source files.
//
//go:embed go-parts.txt
var goParts []byte

// brotliParts is the notice of a Rust crate in brotli-dec-wasm, which the npm package omits.
//
//go:embed brotli-parts.txt
var brotliParts []byte

// keep copies the license files of a module or package.
func keep(p part, to string) error {
	var all []byte
	for _, dir := range p.dirs {
		entries, err := os.ReadDir(dir)
		if err != nil {
			return err
		}
		for _, entry := range entries {
			if entry.IsDir() || !licenseFile.MatchString(entry.Name()) {
				continue
			}
			text, err := os.ReadFile(filepath.Join(dir, entry.Name()))
			if err != nil {
				return err
			}
			below, err := filepath.Rel(p.dirs[0], dir)
			if err != nil {
				return err
			}
			if err := write(to, filepath.Join(below, entry.Name()), text); err != nil {
				return err
			}
			all = append(all, text...)
		}
	}
	if len(all) == 0 {
		return fmt.Errorf("no license found for %s in %s", p.name, strings.Join(p.dirs, ", "))
	}
	if bytes.Contains(all, []byte("Mozilla Public License, version 2.0")) { // section 3.2 requires this with every binary
		return write(to, "SOURCE", []byte("The source code is available at https://"+majorVersion.ReplaceAllString(p.name, "")))
	}
	if bytes.Contains(all, []byte("Apache License")) && !bytes.Contains(all, []byte("END OF TERMS AND CONDITIONS")) {
		return write(to, "LICENSE-Apache-2.0", apache)
	}
	return nil
}

// write stores a text with the line endings of this repository. Files from all folders of a part go to one folder.
func write(folder, name string, text []byte) error {
	if err := os.MkdirAll(folder, 0o755); err != nil {
		return err
	}
	text = append(bytes.TrimRight(bytes.ReplaceAll(text, []byte("\r\n"), []byte("\n")), "\n"), '\n')
	return os.WriteFile(filepath.Join(folder, strings.ReplaceAll(filepath.ToSlash(name), "/", "-")), text, 0o644)
}

// bundled returns the packages that contribute to the bundled scripts and styles.
func bundled(static string) ([]part, error) {
	var sources []string
	for _, folder := range []string{"src", "css"} {
		err := filepath.WalkDir(filepath.Join(static, folder), func(file string, entry fs.DirEntry, err error) error {
			if err != nil || entry.IsDir() {
				return err
			}
			name := entry.Name()
			isScript := strings.HasSuffix(name, ".ts") && !strings.HasSuffix(name, ".d.ts") && !strings.HasSuffix(name, ".test.ts")
			if isScript || strings.HasSuffix(name, ".css") {
				relative, err := filepath.Rel(static, file)
				sources = append(sources, filepath.ToSlash(relative))
				return err
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
	}
	out, err := os.MkdirTemp("", "notices")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(out)
	list := filepath.Join(out, "inputs.json")
	// Every source is an entry point. Without splitting, each would get its own copy of all that it imports.
	flags := []string{
		"--bundle", "--splitting", "--format=esm", "--external:node:*", "--loader:.woff2=file", "--log-level=error",
		"--outdir=" + out, "--metafile=" + list,
	}
	bundle := exec.Command(filepath.Join("node_modules", ".bin", "esbuild"), append(flags, sources...)...)
	bundle.Dir, bundle.Stderr = static, os.Stderr
	if err := bundle.Run(); err != nil {
		return nil, fmt.Errorf("bundling the pages' scripts: %w", err)
	}
	content, err := os.ReadFile(list)
	if err != nil {
		return nil, err
	}
	return packagesIn(content, static)
}

// module matches the path of a package's file in the bundler's output.
var module = regexp.MustCompile(`^(.*node_modules/((?:@[^/]+/)?[^/]+))/`)

// packagesIn reads the bundler's metadata.
func packagesIn(list []byte, static string) ([]part, error) {
	var report struct {
		Outputs map[string]struct {
			Inputs map[string]struct{ BytesInOutput int }
		}
	}
	if err := json.Unmarshal(list, &report); err != nil {
		return nil, err
	}
	dirs := make(map[string]string)
	for _, output := range report.Outputs {
		for input, share := range output.Inputs {
			if found := module.FindStringSubmatch(input); found != nil && share.BytesInOutput > 0 {
				dirs[found[2]] = filepath.Join(static, filepath.FromSlash(found[1]))
			}
		}
	}
	if len(dirs) == 0 {
		return nil, errors.New("the bundle contains no npm packages; run npm ci first")
	}
	var all []part
	for name, dir := range dirs {
		all = append(all, part{name: name, dirs: []string{dir}})
	}
	return all, nil
}
