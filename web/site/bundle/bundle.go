// Package bundle builds and finds the WebAssembly engine of exported sites. The binary is too large to commit, so a release carries
// it in a file next to the program, and a checkout builds it.
package bundle

import (
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
)

// FileName is the name of the bundle in release archives and in the container image.
const FileName = "playground-engine.zip"

// The members of the bundle.
const (
	wasmName    = "engine.wasm.br"
	runtimeName = "wasm_exec.js"
)

// Bundle is a compiled engine.
type Bundle struct {
	// Wasm is the module, compressed with Brotli.
	Wasm []byte
	// Runtime is the JavaScript support file of the Go version that compiled the module.
	Runtime []byte
}

// Installed returns the path of the bundle next to the running program. ok is false if there is none.
func Installed() (file string, ok bool) {
	program, err := os.Executable()
	if err == nil {
		program, err = filepath.EvalSymlinks(program)
	}
	if err != nil {
		return "", false
	}
	file = filepath.Join(filepath.Dir(program), FileName)
	_, err = os.Stat(file)
	return file, !errors.Is(err, fs.ErrNotExist)
}

// Find returns the bundle next to the running program, or else builds it from the checkout that contains the working directory. A
// build takes minutes, so it reports its steps to progress.
func Find(ctx context.Context, progress io.Writer) (*Bundle, error) {
	if file, ok := Installed(); ok {
		return Read(file)
	}
	dir, err := os.Getwd()
	if err != nil {
		return nil, err
	}
	for {
		if _, err := os.Stat(filepath.Join(dir, mainPackage)); err == nil {
			fmt.Fprintln(progress, "Building the engine. This takes several minutes the first time.")
			return build(ctx, dir, compressOnce, progress)
		}
		if filepath.Dir(dir) == dir {
			return nil, fmt.Errorf("the engine is missing: copy %s from the release archive next to the program, pass its path with -engine, "+
				"or run this command in a checkout of the source", FileName)
		}
		dir = filepath.Dir(dir)
	}
}

// Read reads a file that contains the result of Marshal.
func Read(file string) (*Bundle, error) {
	raw, err := os.ReadFile(file)
	if err != nil {
		return nil, fmt.Errorf("reading the engine: %w", err)
	}
	b := &Bundle{}
	archive, err := zip.NewReader(bytes.NewReader(raw), int64(len(raw)))
	if err == nil {
		b.Wasm, err = fs.ReadFile(archive, wasmName)
	}
	if err == nil {
		b.Runtime, err = fs.ReadFile(archive, runtimeName)
	}
	if err != nil {
		return nil, fmt.Errorf("%s is not an engine for this version (%v); use %s from the same release archive as the program", file, err, FileName)
	}
	return b, nil
}

// Marshal returns the bundle as a ZIP file.
func (b *Bundle) Marshal() ([]byte, error) {
	var packed bytes.Buffer
	archive := zip.NewWriter(&packed)
	add := func(name string, content []byte) error {
		w, err := archive.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Store})
		if err == nil {
			_, err = w.Write(content)
		}
		return err
	}
	err := errors.Join(add(wasmName, b.Wasm), add(runtimeName, b.Runtime), archive.Close())
	return packed.Bytes(), err
}
