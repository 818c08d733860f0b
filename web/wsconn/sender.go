//lint:file-ignore SA1019 see hub.go

package wsconn

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"sync/atomic"
	"time"

	"nhooyr.io/websocket"
)

const (
	// minCompressed is the minimum size of messages that are compressed on a slow connection. Below it, compression
	// saves little.
	minCompressed = 512
	// alwaysCompressed is the minimum size of messages that are compressed on any connection if a compressor is free.
	alwaysCompressed = 16 << 10
	// maxCompressed is the maximum size of compressed messages. Viewers share a frame, but each holds its own
	// compressed copy.
	maxCompressed = 1 << 20
	// chunkBytes is the size of the messages into which a long frame is split, if the client requests it. A browser's
	// script sees a message only when it is complete, so without chunks it can't distinguish a slow connection from a
	// dead one.
	chunkBytes = 16 << 10
)

const (
	// slowAfter is the duration of a write that marks a connection as slow.
	slowAfter = 100 * time.Millisecond
	// slowFor is how long a connection counts as slow afterwards.
	slowFor = time.Minute
)

// compressors limits concurrent compression: each compressor takes more than a megabyte, and the clusters need the CPU
// as well.
type compressors chan struct{}

func newCompressors() compressors { return make(compressors, max(1, runtime.GOMAXPROCS(0)/2)) }

// sender sends frames to one client, one at a time.
type sender struct {
	conn        *websocket.Conn
	transport   *transport
	compressors compressors
	compression bool // the client accepts compressed messages
	chunks      bool // the client accepts long frames in chunks
	sending     atomic.Bool
	slowUntil   atomic.Int64 // in ns since 1970
}

// slow reports whether the connection was slow recently.
func (s *sender) slow() bool { return time.Now().UnixNano() < s.slowUntil.Load() }

// busy reports whether data is waiting for the connection.
func (s *sender) busy() bool { return s.sending.Load() || s.slow() }

func (s *sender) send(ctx context.Context, frame []byte) error {
	s.sending.Store(true)
	defer s.sending.Store(false)
	if !s.chunks || len(frame) <= chunkBytes {
		return s.sendMessage(ctx, websocket.MessageText, frame)
	}
	header := fmt.Appendf(nil, `{"kind":"chunks","bytes":%d}`, len(frame))
	if err := s.sendMessage(ctx, websocket.MessageText, header); err != nil {
		return err
	}
	for chunk := range slices.Chunk(frame, chunkBytes) {
		if err := s.sendMessage(ctx, websocket.MessageBinary, chunk); err != nil {
			return err
		}
	}
	return nil
}

func (s *sender) sendMessage(ctx context.Context, kind websocket.MessageType, text []byte) error {
	if s.acquireCompressor(len(text)) {
		s.transport.hold()
		err := s.conn.Write(ctx, kind, text)
		<-s.compressors
		defer s.noteDuration(time.Now())
		return errors.Join(err, s.transport.release())
	}
	defer s.noteDuration(time.Now())
	if len(text) <= writeSize {
		if kind == websocket.MessageText && s.transport.holdText(text) {
			return s.transport.release()
		}
		s.transport.hold()
		return errors.Join(s.sendUncompressed(ctx, kind, text), s.transport.release())
	}
	return s.sendUncompressed(ctx, kind, text)
}

// sendUncompressed sends a message uncompressed.
func (s *sender) sendUncompressed(ctx context.Context, kind websocket.MessageType, text []byte) error {
	if !s.compression || len(text) < minCompressed {
		return s.conn.Write(ctx, kind, text)
	}
	// The library compresses only if the first write of a message reaches its threshold, so a short first write avoids
	// it.
	w, err := s.conn.Writer(ctx, kind)
	if err != nil {
		return err
	}
	for _, piece := range [][]byte{text[:minCompressed-1], text[minCompressed-1:]} {
		if _, err := w.Write(piece); err != nil {
			return err
		}
	}
	return w.Close()
}

// acquireCompressor reports whether to compress a message, and reserves a compressor for it. On a slow connection it
// waits for a free one; otherwise the message is sent uncompressed.
func (s *sender) acquireCompressor(size int) bool {
	slow := s.slow()
	worthCompressing := size >= alwaysCompressed || slow && size >= minCompressed
	switch {
	case !s.compression || !worthCompressing || size > maxCompressed:
		return false
	case slow:
		s.compressors <- struct{}{}
		return true
	}
	select {
	case s.compressors <- struct{}{}:
		return true
	default:
		return false
	}
}

// noteDuration marks the connection as slow if the write that began at start took too long.
func (s *sender) noteDuration(start time.Time) {
	if now := time.Now(); now.Sub(start) > slowAfter {
		s.slowUntil.Store(now.Add(slowFor).UnixNano())
	}
}
