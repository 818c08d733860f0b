package main

import (
	"fmt"
	"io"
	"os"
	"strings"
	"sync/atomic"
	"time"

	"github.com/mattn/go-isatty"
)

// showStatus redraws the line until stop is called, and then erases it. It writes nothing to a file or a pipe.
func showStatus(w io.Writer, line func() string) (stop func()) {
	file, ok := w.(*os.File)
	if !ok || !isatty.IsTerminal(file.Fd()) && !isatty.IsCygwinTerminal(file.Fd()) {
		return func() {}
	}
	return redrawStatus(line, w)
}

func redrawStatus(line func() string, terminal io.Writer) (stop func()) {
	ended, cleared := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(cleared)
		ticks := time.NewTicker(200 * time.Millisecond)
		defer ticks.Stop()
		width := 0
		for {
			select {
			case <-ticks.C:
				text := line()
				width = max(width, len(text))
				fmt.Fprintf(terminal, "\r%-*s", width, text)
			case <-ended:
				fmt.Fprintf(terminal, "\r%s\r", strings.Repeat(" ", width))
				return
			}
		}
	}()
	return func() { close(ended); <-cleared }
}

// showProgress shows a progress bar for a number of runs, like showStatus. Call set with the number that have finished.
func showProgress(w io.Writer, total int) (set func(done int), stop func()) {
	var finished atomic.Int64
	stop = showStatus(w, func() string { return progressBar(int(finished.Load()), total) })
	return func(done int) { finished.Store(int64(done)) }, stop
}

func progressBar(done, total int) string {
	const width = 30
	return fmt.Sprintf("[%-*s] %d of %d runs", width, strings.Repeat("#", width*done/total), done, total)
}
