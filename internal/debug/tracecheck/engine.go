//go:build ((darwin || freebsd) && (amd64 || arm64)) || (windows && (amd64 || arm64)) || (linux && (386 || amd64 || arm || arm64 || loong64 || ppc64le || riscv64 || s390x))

package tracecheck

import "modernc.org/quickjs"

// engine is QuickJS, translated to Go.
type engine struct{ vm *quickjs.VM }

func newEngine(script string) (*engine, error) {
	vm, err := quickjs.NewVM()
	if err != nil {
		return nil, err
	}
	// Reference counts free almost all of the checker's garbage. The cycle collector would only rescan the parsed trace.
	vm.SetGCThreshold(^uintptr(0))
	if _, err := vm.Eval(script, quickjs.EvalGlobal); err != nil {
		_ = vm.Close()
		return nil, err
	}
	return &engine{vm}, nil
}

func (e *engine) call(function string, args ...any) (any, error) { return e.vm.Call(function, args...) }

func (e *engine) close() { _ = e.vm.Close() }
