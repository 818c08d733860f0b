//go:build !js

//lint:file-ignore SA1019 see hub.go

package wsconn

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"sync"

	"nhooyr.io/websocket"
)

// Client is the client side of a stream, for tests and load generators. One goroutine may read while another one sends.
type Client struct{ conn *websocket.Conn }

// Dial opens a stream at a ws: or http: URL. The header may contain an Origin. If the server does not upgrade the
// connection, the error contains the status, and the response is returned as well.
func Dial(ctx context.Context, url string, header http.Header) (*Client, *http.Response, error) {
	return DialWith(ctx, nil, url, header)
}

// DialWith is like Dial, but sends the handshake with the given HTTP client.
func DialWith(
	ctx context.Context, client *http.Client, url string, header http.Header,
) (*Client, *http.Response, error) {
	conn, response, err := websocket.Dial(ctx, url, &websocket.DialOptions{
		HTTPClient:      client,
		HTTPHeader:      header,
		Subprotocols:    []string{Subprotocol},
		CompressionMode: websocket.CompressionDisabled,
	})
	if err != nil {
		return nil, response, fmt.Errorf("open %s: %w", url, err)
	}
	conn.SetReadLimit(-1) // keyframes may be long
	return &Client{conn}, response, nil
}

// Next waits for the next frame. After the server has closed the connection, it returns a *ClosedError.
func (c *Client) Next(ctx context.Context) ([]byte, error) {
	_, reader, err := c.conn.Reader(ctx)
	if err != nil {
		return nil, closedError(err)
	}
	buffer := frameBuffers.Get().(*bytes.Buffer)
	defer frameBuffers.Put(buffer)
	buffer.Reset()
	if _, err := buffer.ReadFrom(reader); err != nil {
		return nil, closedError(err)
	}
	return bytes.Clone(buffer.Bytes()), nil
}

// frameBuffers let Next read a frame in one call. The library's Read grows a new buffer in many small reads, and each
// of them wakes the connection's timeout goroutine twice.
var frameBuffers = sync.Pool{New: func() any { return new(bytes.Buffer) }}

// Send sends a text frame.
func (c *Client) Send(ctx context.Context, frame []byte) error {
	return c.conn.Write(ctx, websocket.MessageText, frame)
}

// SendBinary sends a binary frame, which servers refuse.
func (c *Client) SendBinary(ctx context.Context, frame []byte) error {
	return c.conn.Write(ctx, websocket.MessageBinary, frame)
}

// Drop closes the connection without a close handshake.
func (c *Client) Drop() { _ = c.conn.CloseNow() }

// ClosedError contains the code and reason with which the server closed a connection.
type ClosedError struct {
	Code   int // see RFC 6455, section 7.4
	Reason string
}

func (e *ClosedError) Error() string { return fmt.Sprintf("closed with %d: %s", e.Code, e.Reason) }

func closedError(err error) error {
	var closed websocket.CloseError
	if errors.As(err, &closed) {
		return &ClosedError{int(closed.Code), closed.Reason}
	}
	return err
}
