package attach

import (
	"bytes"
	"context"
	"io"
	"os"
	"sync"
)

// Recording is a trace in a file. It can be followed from its beginning while it grows.
type Recording struct {
	file *os.File

	mu     sync.Mutex
	size   int64
	ended  bool
	change chan struct{} // closed when there is more, or the end
}

// Record begins a trace in an empty file.
func Record(file *os.File) *Recording {
	return &Recording{file: file, change: make(chan struct{})}
}

// Write implements io.Writer. It is given whole lines.
func (r *Recording) Write(lines []byte) (int, error) {
	n, err := r.file.Write(lines)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.size += int64(n)
	r.changed()
	return n, err
}

func (r *Recording) changed() {
	close(r.change)
	r.change = make(chan struct{})
}

// End says that nothing follows.
func (r *Recording) End() {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.ended {
		r.ended = true
		r.changed()
	}
}

// piece is how much a reader gets at once, in bytes, but for a line that is longer.
const piece = 256 << 10

// Next waits for what follows an offset, and gives whole lines. At the end it gives io.EOF.
func (r *Recording) Next(ctx context.Context, offset int64) ([]byte, error) {
	for {
		r.mu.Lock()
		size := r.size
		ended := r.ended
		change := r.change
		r.mu.Unlock()
		if offset < size {
			return r.lines(offset, size)
		}
		if ended {
			return nil, io.EOF
		}
		select {
		case <-change:
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
}

func (r *Recording) lines(offset, size int64) ([]byte, error) {
	for most := int64(piece); ; most *= 2 {
		part := make([]byte, min(size-offset, most))
		if _, err := r.file.ReadAt(part, offset); err != nil {
			return nil, err
		}
		if end := bytes.LastIndexByte(part, '\n'); end >= 0 {
			return part[:end+1], nil
		}
	}
}
