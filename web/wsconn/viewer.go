//lint:file-ignore SA1019 see hub.go

package wsconn

import (
	"context"
	"errors"
	"fmt"
	"io"
	"sync"
	"time"

	"nhooyr.io/websocket"

	"raftplayground/internal/process/workerpool"
)

// viewer is a connected client, with one goroutine for reading. Workers write its frames and run its commands.
type viewer struct {
	sender
	conn     *websocket.Conn
	stream   Stream
	timing   timing
	maxBytes int64
	ctx      context.Context // until the connection ends
	cancel   context.CancelFunc
	workers  *workerpool.Workers
	ended    sync.Once
	commands commandQueue

	// Method values, created once because each frame needs them.
	wakeFunc, writeFunc func()

	mu      sync.Mutex
	closed  bool // nothing may be written any more
	writing sync.WaitGroup
}

// closing is the code and reason for closing a connection. The zero value closes it without a handshake, because the
// client has gone or does not respond.
type closing struct {
	code   websocket.StatusCode
	reason string
}

// maxReason is the maximum length of a reason in a close frame, in bytes.
const maxReason = 123

var restarting = closing{websocket.StatusServiceRestart, "the server is restarting; reconnect in a moment"}

// run serves the viewer until either side closes the connection.
func (v *viewer) run() {
	defer v.stream.Close()
	stopPings := v.keepAlive(v.ctx)
	defer stopPings()
	v.wakeFunc, v.writeFunc = v.wake, v.write
	v.wake()
	reason := v.read(v.ctx)
	v.commands.close()
	v.commands.wait()
	v.end(reason)
	v.mu.Lock()
	v.closed = true
	v.mu.Unlock()
	v.writing.Wait()
}

// wake starts a worker that sends the stream's queued frames.
func (v *viewer) wake() {
	v.mu.Lock()
	defer v.mu.Unlock()
	if !v.closed {
		v.writing.Add(1)
		v.workers.Go(v.writeFunc)
	}
}

// end closes the connection once; concurrent calls wait. It can take seconds, until the client answers.
func (v *viewer) end(c closing) {
	v.ended.Do(func() {
		defer v.cancel()
		v.commands.close()
		if c.code == 0 {
			_ = v.conn.CloseNow()
		} else {
			_ = v.conn.Close(c.code, c.reason) // the client may have disconnected
		}
	})
}

func (v *viewer) read(ctx context.Context) closing {
	for {
		kind, reader, err := v.conn.Reader(ctx)
		if err != nil {
			return closing{}
		}
		raw, err := io.ReadAll(io.LimitReader(reader, v.maxBytes+1))
		if err != nil {
			return closing{}
		}
		if int64(len(raw)) > v.maxBytes {
			return closing{websocket.StatusMessageTooBig, fmt.Sprintf("a command must be at most %d bytes", v.maxBytes)}
		}
		v.commands.add(func(ctx context.Context) error {
			if kind != websocket.MessageText {
				return v.stream.Refuse(ctx, "commands must be JSON in text frames, but this frame was binary")
			}
			return v.stream.Do(ctx, raw)
		})
	}
}

// write sends frames until there are no more for now.
func (v *viewer) write() {
	defer v.writing.Done()
	for !v.stream.Rest(v.wakeFunc) {
		frame, err := v.stream.Next(v.ctx)
		if err != nil {
			v.end(closingFor(err))
			return
		}
		if v.send(v.ctx, frame) != nil {
			v.end(closing{})
			return
		}
	}
}

// abort closes the connection without a handshake, so that blocked reads and writes fail.
func (v *viewer) abort() {
	v.commands.close()
	v.cancel()
	_ = v.transport.Conn.Close()
}

// keepAlive sends pings at intervals. It uses a timer instead of a goroutine, because there may be thousands of
// viewers.
func (v *viewer) keepAlive(ctx context.Context) (stop func()) {
	var mu sync.Mutex
	var timer *time.Timer
	mu.Lock()
	defer mu.Unlock()
	timer = time.AfterFunc(v.timing.ping, func() {
		pinging, cancel := context.WithTimeout(ctx, v.timing.pong)
		defer cancel()
		// While data is being sent, a ping would wait behind it. The stall timeout detects dead clients then.
		if !v.busy() && v.conn.Ping(pinging) != nil && !v.busy() {
			v.end(closing{})
			return
		}
		mu.Lock()
		defer mu.Unlock()
		if ctx.Err() == nil {
			timer.Reset(v.timing.ping)
		}
	})
	return func() { timer.Stop() }
}

func closingFor(err error) closing {
	if errors.Is(err, context.Canceled) {
		return closing{}
	}
	reason := err.Error()
	return closing{websocket.StatusGoingAway, reason[:min(len(reason), maxReason)]}
}
