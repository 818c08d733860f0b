//lint:file-ignore SA1019 nhooyr.io/websocket is what this project was asked to use; its package is marked
// deprecated in favor of github.com/coder/websocket, which has the same API.

// Package wsconn sends the streams of sessions over WebSockets. Only this package imports the WebSocket library, so
// switching to its successor means changing one import line in each file here.
package wsconn

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"nhooyr.io/websocket"

	"raftplayground/internal/process/workerpool"
)

// Subprotocol must be offered by clients.
const Subprotocol = "raft-playground.v1"

// Stream is what a viewer receives and sends. Next and Rest are called by one goroutine at a time, and so is Do.
type Stream interface {
	// Next waits for the next frame to send, which must not change afterwards. An error disconnects the viewer.
	Next(ctx context.Context) ([]byte, error)
	// Rest returns false if the caller should call Next. Otherwise there is nothing to send, and the stream calls wake
	// once when that may have changed. wake must not block. This way, no goroutine has to wait for frames.
	Rest(wake func()) bool
	// Do handles a command. ctx is canceled shortly after the viewer disconnects. An error disconnects the viewer.
	Do(ctx context.Context, raw []byte) error
	// Refuse replies to a frame that is not a command.
	Refuse(ctx context.Context, reason string) error
	// Close is called once, when the viewer has disconnected.
	Close()
}

// Local is a ResponseWriter whose client is in the same process, as in an exported site. It gets the stream itself
// instead of a WebSocket, and must close it.
type Local interface{ TakeStream(Stream) }

// Hub keeps track of all viewers. http.Server does not close connections that have become WebSockets, so the hub has to
// do it when the server stops.
type Hub struct {
	log         *slog.Logger
	timing      timing
	maxBytes    int64
	compressors compressors
	workers     *workerpool.Workers // for writes and commands, so that the goroutines of viewers stay small
	live        sync.WaitGroup
	tabs        tabs

	mu       sync.Mutex
	viewers  map[*viewer]struct{}
	draining bool
}

// timing contains the timeouts for clients that do not respond. Slow clients that make progress are never disconnected.
type timing struct {
	write    time.Duration // for the client to accept a slice of data
	ping     time.Duration // interval of pings; many proxies close connections after a minute of silence
	pong     time.Duration // for the answer to a ping, which on a slow connection waits behind earlier frames
	shutdown time.Duration // for the answer to a close frame when the server stops
}

// NewHub returns a hub. Its viewers may send frames of up to maxBytes.
func NewHub(maxBytes int64, log *slog.Logger) *Hub {
	return &Hub{
		log: log,
		timing: timing{
			write:    30 * time.Second,
			ping:     25 * time.Second,
			pong:     30 * time.Second,
			shutdown: 2 * time.Second,
		},
		maxBytes:    maxBytes,
		compressors: newCompressors(),
		workers:     workerpool.New(),
		viewers:     make(map[*viewer]struct{}),
	}
}

// Upgradable returns an error for the client if a request can't be upgraded.
func Upgradable(r *http.Request) error {
	if !r.ProtoAtLeast(1, 1) {
		return errors.New("this WebSocket endpoint requires HTTP/1.1")
	}
	if !strings.EqualFold(r.Header.Get("Upgrade"), "websocket") {
		return errors.New("this WebSocket endpoint requires the header Upgrade: websocket")
	}
	if !strings.Contains(strings.ToLower(strings.Join(r.Header.Values("Connection"), ",")), "upgrade") {
		return errors.New("this WebSocket endpoint requires the header Connection: Upgrade")
	}
	for _, offered := range strings.Split(strings.Join(r.Header.Values("Sec-WebSocket-Protocol"), ","), ",") {
		if strings.TrimSpace(offered) == Subprotocol {
			return nil
		}
	}
	return fmt.Errorf("this WebSocket endpoint requires the subprotocol %s", Subprotocol)
}

// Serve upgrades the request and returns. The viewer runs on its own goroutines, because a waiting handler would keep
// the request's memory. The stream is closed when the viewer disconnects. If Serve returns an error, it has answered
// the request and closed the stream.
//
// w must be http.Server's own ResponseWriter or implement http.Hijacker, because the WebSocket library does not use
// Unwrap methods.
func (h *Hub) Serve(w http.ResponseWriter, r *http.Request, stream Stream) error {
	if local, ok := w.(Local); ok {
		local.TakeStream(stream)
		return nil
	}
	wrapper := &hijacker{ResponseWriter: w, stallTimeout: h.timing.write}
	upgraded := w
	if hijacks, ok := w.(http.Hijacker); ok {
		wrapper.Hijacker = hijacks
		upgraded = wrapper
	}
	conn, err := websocket.Accept(upgraded, r, &websocket.AcceptOptions{
		Subprotocols:       []string{Subprotocol},
		InsecureSkipVerify: true, // Origins has checked; the library can't allow "null"
		// A compressor per connection would permanently take a megabyte each.
		CompressionMode:      websocket.CompressionNoContextTakeover,
		CompressionThreshold: minCompressed,
	})
	if err != nil {
		stream.Close()
		return fmt.Errorf("upgrade to a WebSocket: %w", err)
	}
	// The viewer enforces maxBytes itself, with a helpful reason. This limit is only a safeguard.
	conn.SetReadLimit(2 * h.maxBytes)
	ctx, cancel := context.WithCancel(context.Background())
	v := &viewer{
		conn:     conn,
		stream:   stream,
		timing:   h.timing,
		maxBytes: h.maxBytes,
		ctx:      ctx,
		cancel:   cancel,
		workers:  h.workers,
		sender: sender{
			conn: conn, transport: wrapper.transport, compressors: h.compressors,
			compression: w.Header().Get("Sec-WebSocket-Extensions") != "",
			chunks:      r.URL.Query().Get("chunks") == "1",
		},
	}
	v.commands.workers = h.workers
	v.commands.onError = func(err error) { v.end(closingFor(err)) }
	if !h.add(v) {
		stream.Close()
		go v.end(restarting)
		return nil
	}
	tab := tabOf(r)
	go func() {
		defer h.remove(v)
		h.tabs.run(tab, v)
	}()
	return nil
}

// Drain tells all viewers that the server restarts and waits until they have disconnected. It cuts the connections that
// do not answer soon, or when ctx ends: a sleeping phone never answers.
func (h *Hub) Drain(ctx context.Context) {
	defer h.workers.End()
	h.mu.Lock()
	h.draining = true
	viewers := slices.Collect(maps.Keys(h.viewers))
	h.mu.Unlock()

	for _, v := range viewers {
		go v.end(restarting) // waits for the client's answer
	}
	ctx, cancel := context.WithTimeout(ctx, h.timing.shutdown)
	defer cancel()
	gone := make(chan struct{})
	go func() {
		h.live.Wait()
		close(gone)
	}()
	select {
	case <-gone:
	case <-ctx.Done():
		h.log.Info("disconnected viewers that did not respond at shutdown", "viewers", h.Viewers())
		for _, v := range viewers {
			v.abort()
		}
	}
}

// Viewers returns the number of connected viewers.
func (h *Hub) Viewers() int {
	h.mu.Lock()
	defer h.mu.Unlock()
	return len(h.viewers)
}

func (h *Hub) add(v *viewer) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.draining {
		return false
	}
	h.viewers[v] = struct{}{}
	h.live.Add(1)
	return true
}

func (h *Hub) remove(v *viewer) {
	h.mu.Lock()
	delete(h.viewers, v)
	h.mu.Unlock()
	h.live.Done()
}
