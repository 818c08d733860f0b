//go:build !(((darwin || freebsd) && (amd64 || arm64)) || (windows && (amd64 || arm64)) || (linux && (386 || amd64 || arm || arm64 || loong64 || ppc64le || riscv64 || s390x)))

package tracecheck

import (
	"errors"
	"fmt"
	"runtime"
)

// engine is a placeholder on the systems to which QuickJS has not been ported.
type engine struct{}

func newEngine(string) (*engine, error) {
	return nil, fmt.Errorf("%w on %s/%s; open the trace in a browser instead", errors.ErrUnsupported, runtime.GOOS, runtime.GOARCH)
}

func (*engine) call(string, ...any) (any, error) { return nil, errors.ErrUnsupported }

func (*engine) close() {}
