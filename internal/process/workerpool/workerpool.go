// Package workerpool runs functions that need a large stack on a few goroutines. A goroutine keeps the stack that it once
// needed, which would waste memory in thousands of mostly idle sessions and viewers.
package workerpool

import (
	"runtime"
	"sync"
)

// Workers is a goroutine pool. It keeps up to 4 × GOMAXPROCS idle workers, and any others exit. Create it with New.
type Workers struct {
	mu      sync.Mutex
	idle    []chan func() // a stack, so that the worker whose memory is still in the CPU cache goes first
	maxIdle int           // 0 after End
}

// New returns a pool without any goroutines yet. The caller must call End.
func New() *Workers { return &Workers{maxIdle: 4 * runtime.GOMAXPROCS(0)} }

// Go calls f on a worker. It waits neither for f nor for a free worker.
func (w *Workers) Go(f func()) {
	w.mu.Lock()
	last := len(w.idle) - 1
	if last < 0 {
		w.mu.Unlock()
		go w.work(f)
		return
	}
	jobs := w.idle[last]
	w.idle = w.idle[:last]
	w.mu.Unlock()
	jobs <- f
}

// End stops the idle workers. Go still works afterward, with a new goroutine for each call.
func (w *Workers) End() {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, jobs := range w.idle {
		close(jobs)
	}
	w.idle, w.maxIdle = nil, 0
}

func (w *Workers) work(f func()) {
	jobs := make(chan func(), 1)
	for f != nil {
		f()
		if !w.park(jobs) {
			return
		}
		f = <-jobs
	}
}

// park adds a worker to the idle ones, unless there are enough.
func (w *Workers) park(jobs chan func()) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	if len(w.idle) >= w.maxIdle {
		return false
	}
	w.idle = append(w.idle, jobs)
	return true
}
