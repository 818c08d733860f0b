package wsconn

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"io"
	"net"
	"net/http"
	"sync"
	"time"
)

const (
	// sendBuffer limits the system's send buffer per viewer. By default it grows to megabytes: then a slow connection
	// looks like a dead one, and a slow viewer sees a state from a minute ago.
	sendBuffer = 64 << 10
	// writeSize is how much data a client must accept within the stall timeout.
	writeSize = 8 << 10
	// readBuffer and writeBuffer are the sizes of the library's buffers for each connection. They can be small, because
	// commands are short and transport collects the pieces of a short message.
	readBuffer, writeBuffer = 128, 128
	// maxHeld bounds the answers to pings that wait for a slow connection.
	maxHeld = 64 << 10
	// length16 in a frame's length field means that the length follows in 16 bits.
	length16 = 126
)

// transport is the connection below the WebSocket library. A write may take any time, but fails if the client makes no
// progress within the stall timeout.
//
// A Close frame is the last thing that it sends (RFC 6455, section 5.5.1), which the library doesn't ensure.
type transport struct {
	net.Conn
	stallTimeout time.Duration

	mu      sync.Mutex
	writing bool    // a write of the library is in progress
	holding bool    // writes are appended to held
	sending bool    // held is being sent
	held    *[]byte // from heldBuffers; nil if nothing is held

	closeFrame closeFinder
	closing    bool // release closes the connection

	deadline time.Time // of writes, which never overlap
}

var errQueueFull = errors.New("too much data is queued for a slow connection")

// Write implements net.Conn. The library calls it for one frame at a time.
func (l *transport) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	size := len(p)
	p = l.closeFrame.scan(p)
	if len(p) == 0 {
		return size, nil
	}
	if !l.holding {
		l.writing = true
		l.mu.Unlock()
		n, err := l.write(p)
		l.mu.Lock()
		l.writing = false
		if err != nil {
			return n, err
		}
		return size, nil
	}
	if l.held == nil {
		l.held = heldBuffers.Get().(*[]byte)
	}
	if l.sending && len(*l.held)+len(p) > maxHeld {
		return 0, errQueueFull
	}
	*l.held = append(*l.held, p...)
	return size, nil
}

// Close implements net.Conn. If a Close frame is waiting behind other data, the connection stays open until release has
// sent it.
func (l *transport) Close() error {
	l.mu.Lock()
	l.closing = l.holding && l.closeFrame.found
	later := l.closing
	l.mu.Unlock()
	if later {
		return l.SetReadDeadline(time.Now()) // the library waits for its reader
	}
	return l.Conn.Close()
}

// hold buffers all writes until release, so that the pieces of a message are sent together. It also keeps a slow
// connection from tying up a compressor, which takes more than a megabyte until the library has written the whole
// message.
func (l *transport) hold() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.holding = true
}

// holdText is like hold followed by the library's Write of an uncompressed text message, which must be shorter than 64
// KiB. The library hands each frame to its timeout goroutine twice, and that takes a fifth of a busy server's CPU time.
//
// The library's control frames fit into writeBuffer, so they arrive in one write and can't be split by this frame.
// holdText returns false and does nothing while such a write is in progress, or after a Close frame.
func (l *transport) holdText(text []byte) bool {
	const finalText = 0x81 // RFC 6455, section 5.2
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.writing || l.closeFrame.found {
		return false
	}
	l.holding = true
	l.held = heldBuffers.Get().(*[]byte)
	frame := append(*l.held, finalText)
	if len(text) < length16 {
		frame = append(frame, byte(len(text)))
	} else {
		frame = binary.BigEndian.AppendUint16(append(frame, length16), uint16(len(text)))
	}
	*l.held = append(frame, text...)
	return true
}

// heldBuffers are reused for the data between hold and release.
var heldBuffers = sync.Pool{New: func() any { return new([]byte) }}

// release sends the buffered data, including what is written meanwhile. It must follow every hold.
func (l *transport) release() (err error) {
	for {
		l.mu.Lock()
		next := l.held
		l.held = nil
		more := next != nil && err == nil
		closing := l.closing
		l.sending, l.holding = more, more
		l.mu.Unlock()
		if !more {
			if closing || err != nil {
				_ = l.Conn.Close()
			}
			return err
		}
		_, err = l.write(*next)
		if cap(*next) <= 2*writeSize {
			*next = (*next)[:0]
			heldBuffers.Put(next)
		}
	}
}

func (l *transport) write(p []byte) (int, error) {
	written := 0
	for written < len(p) {
		if err := l.extendDeadline(); err != nil {
			return written, err
		}
		n, err := l.Conn.Write(p[written:min(written+writeSize, len(p))])
		written += n
		if err != nil {
			return written, err
		}
	}
	return written, nil
}

// extendDeadline gives the next write at least the stall timeout. Moving a deadline is too expensive to do for every
// frame, so it adds some slack.
func (l *transport) extendDeadline() error {
	if time.Until(l.deadline) >= l.stallTimeout {
		return nil
	}
	l.deadline = time.Now().Add(l.stallTimeout + l.stallTimeout/32)
	return l.SetWriteDeadline(l.deadline)
}

// hijacker wraps the hijacked connection in a transport.
type hijacker struct {
	http.ResponseWriter
	http.Hijacker
	stallTimeout time.Duration
	transport    *transport
}

// Hijack is called once, for the upgrade.
func (h *hijacker) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	conn, rw, err := h.Hijacker.Hijack()
	if err != nil {
		return nil, nil, err
	}
	if tcp, ok := conn.(interface{ SetWriteBuffer(int) error }); ok {
		_ = tcp.SetWriteBuffer(sendBuffer) // if the system refuses, its buffer is larger
	}
	h.transport = &transport{Conn: conn, stallTimeout: h.stallTimeout}
	reader := smallReader(conn, rw.Reader)
	writer := bufio.NewWriterSize(h.transport, writeBuffer)
	return h.transport, bufio.NewReadWriter(reader, writer), nil
}

// smallReader returns a reader that holds what net/http has read beyond the request.
func smallReader(conn net.Conn, early *bufio.Reader) *bufio.Reader {
	n := early.Buffered()
	rest, _ := early.Peek(n)
	r := bufio.NewReaderSize(io.MultiReader(bytes.NewReader(bytes.Clone(rest)), conn), max(readBuffer, n))
	_, _ = r.Peek(n)
	return r
}
