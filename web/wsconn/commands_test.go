package wsconn

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// send writes a text frame of at most 125 bytes, with a mask of zeros.
func (c *rawClient) send(text string) {
	c.t.Helper()
	if _, err := c.conn.Write(append([]byte{textFrame, 0x80 | byte(len(text)), 0, 0, 0, 0}, text...)); err != nil {
		c.t.Fatal(err)
	}
}

func TestDisconnectCancelsALongCommand(t *testing.T) {
	withRawClient(t, func(t *testing.T, c *rawClient) {
		c.send("take 1h")
		c.send("queued")
		time.Sleep(time.Second)
		left := time.Now()
		_ = c.conn.Close()
		<-c.stream.closed
		if took := time.Since(left); took != commandGrace {
			t.Errorf("the command stopped %v after the disconnect, want %v", took, commandGrace)
		}
		if len(c.stream.in) > 0 {
			t.Errorf("%q took effect", <-c.stream.in)
		}
	})
}

func TestShortCommandsSurviveADisconnect(t *testing.T) {
	withRawClient(t, func(t *testing.T, c *rawClient) {
		const count = maxQueuedCommands + 5
		for range count {
			c.send("take 90ms")
		}
		_ = c.conn.Close()
		<-c.stream.closed
		if len(c.stream.in) != count {
			t.Errorf("%d of %d commands took effect", len(c.stream.in), count)
		}
	})
}

func TestPongsAreReadDuringALongCommand(t *testing.T) {
	withRawClient(t, func(t *testing.T, c *rawClient) {
		c.send("take 5m")
		for len(c.stream.in) == 0 {
			c.pong(c.expect(pingFrame))
			synctest.Wait()
		}
	})
}

// Text frames up to the size of a slice get their header from holdText, and longer ones from the library.
func TestFramesOfEveryHeaderSizeArrive(t *testing.T) {
	client, stream := newFixture(t, nil).dial(t)
	for _, size := range []int{1, 125, 126, 127, 256, writeSize, writeSize + 1, 1 << 16} {
		want := strings.Repeat("x", size)
		stream.out <- []byte(want)
		if got, err := client.Next(t.Context()); err != nil || string(got) != want {
			t.Fatalf("sent %d bytes, got %d and error %v", size, len(got), err)
		}
	}
}

// simulateWork waits if a command has the form "take DURATION".
func simulateWork(ctx context.Context, command string) error {
	d, err := time.ParseDuration(strings.TrimPrefix(command, "take "))
	if err != nil {
		return nil
	}
	select {
	case <-time.After(d):
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}
