package jetstream

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/nats-io/nats.go"

	"raftplayground/internal/store/natsconn"
)

// connection ends requests when it breaks, since their answers can't arrive any more.
type connection struct {
	*nats.Conn
	changes chan nats.Status

	mu    sync.Mutex
	now   context.Context // ends when the connection breaks
	end   context.CancelFunc
	broke time.Time // when it broke; zero while it works
}

// errBroken: the connection broke before the answer.
var errBroken = errors.New("the connection to the NATS server was lost")

// watch watches a connection until unwatch.
func watch(conn *nats.Conn) *connection {
	c := &connection{Conn: conn, changes: conn.StatusChanged(nats.CONNECTED, nats.RECONNECTING, nats.CLOSED)}
	c.now, c.end = context.WithCancel(context.Background())
	go func() {
		for status := range c.changes {
			c.mu.Lock()
			if status == nats.CONNECTED {
				c.broke = time.Time{}
			} else if c.broke.IsZero() { // else it is another try to connect
				c.broke = time.Now()
				c.end()
				c.now, c.end = context.WithCancel(context.Background())
			}
			c.mu.Unlock()
		}
		c.end()
	}()
	return c
}

func (c *connection) unwatch() { c.RemoveStatusListener(c.changes) }

// briefly ends a call a second after the connection broke. That suffices to find another server if one has died.
func (c *connection) briefly(ctx context.Context) (context.Context, context.CancelFunc) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.IsConnected() {
		return ctx, func() {}
	}
	broke := c.broke
	if broke.IsZero() { // a moment ago
		broke = time.Now()
	}
	return context.WithDeadlineCause(ctx, broke.Add(time.Second), natsconn.ErrDisconnected)
}

// during makes a request. It ends with the connection or after limit.
func (c *connection) during(ctx context.Context, limit time.Duration, request func(context.Context) error) error {
	c.mu.Lock()
	now := c.now
	c.mu.Unlock()
	attempt, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	defer context.AfterFunc(now, cancel)()
	err := request(attempt)
	if err != nil && now.Err() != nil {
		return errBroken
	}
	return err
}
