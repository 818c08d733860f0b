package bundle

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// mainPackage is the engine's source directory in a checkout.
const mainPackage = "web/site/engine/wasm"

// buildTags leave out HTTP/2 and the files that the engine downloads on demand.
const buildTags = "-tags=ondemand,nethttpomithttp2"

// Build compiles the engine in a checkout. The same source and Go version give the same bytes.
func Build(ctx context.Context, checkout string, level Compression) (*Bundle, error) {
	return build(ctx, checkout, level.compress, io.Discard)
}

type compressor func(ctx context.Context, module []byte, progress io.Writer) ([]byte, error)

func build(ctx context.Context, checkout string, compress compressor, progress io.Writer) (*Bundle, error) {
	root, err := runGo(ctx, checkout, "env", "GOROOT")
	if err != nil {
		return nil, err
	}
	runtime, err := os.ReadFile(filepath.Join(root, "lib", "wasm", runtimeName))
	if err != nil {
		return nil, err
	}
	fmt.Fprintln(progress, "Compiling the engine (step 1 of 2).")
	module, err := compile(ctx, checkout)
	if err != nil {
		return nil, err
	}
	compressed, err := compress(ctx, module, progress)
	if err != nil {
		return nil, err
	}
	return &Bundle{Wasm: compressed, Runtime: runtime}, nil
}

// compile returns the engine's module.
func compile(ctx context.Context, checkout string) ([]byte, error) {
	work, err := os.MkdirTemp("", "playground-engine")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(work)
	output := filepath.Join(work, "engine.wasm")
	// Inlining makes the download larger, and one user's cluster doesn't need the speed.
	_, err = runGo(ctx, checkout, "build", "-trimpath", "-buildvcs=false", "-gcflags=all=-l", "-ldflags=-w",
		buildTags, "-o", output, "./"+mainPackage)
	if err != nil {
		return nil, err
	}
	linked, err := os.ReadFile(output)
	if err != nil {
		return nil, err
	}
	smaller, err := dropCertificateCode(linked)
	if err != nil {
		return nil, err
	}
	merged, err := mergeSegments(smaller)
	if err != nil {
		return nil, err
	}
	clearCurveTable(merged)
	return merged, nil
}

func runGo(ctx context.Context, dir string, args ...string) (string, error) {
	cmd := exec.CommandContext(ctx, "go", args...)
	cmd.Dir, cmd.Env = dir, append(os.Environ(), "GOOS=js", "GOARCH=wasm", "CGO_ENABLED=0")
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if errors.Is(err, exec.ErrNotFound) {
		return "", errors.New("building the engine needs Go: install it, or use a release archive, which includes the engine")
	}
	if err != nil {
		return "", fmt.Errorf("building the engine: %w\n%s", err, stderr.Bytes())
	}
	return strings.TrimSpace(string(out)), nil
}
