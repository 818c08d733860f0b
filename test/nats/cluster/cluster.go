// Package cluster starts three NATS servers with JetStream in the test process. All their connections, also those
// between them, lead over lines that a test can cut and slow down.
package cluster

import (
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
)

// Size is the number of servers.
const Size = 3

// Cluster is three NATS servers. Its methods must be called from one goroutine, and name a server by its index.
type Cluster struct {
	t       testing.TB
	servers [Size]*server.Server // nil while a server is down
	options [Size]*server.Options
	routes  [Size]*wire // lead to the servers' ports for each other
	lines   []*Line
}

// Start starts three servers on loopback, with empty directories, and waits until JetStream is ready. They end with the
// test.
func Start(t testing.TB) *Cluster {
	t.Helper()
	c := &Cluster{t: t}
	var urls []*url.URL
	for i := range Size {
		c.routes[i] = listen(t)
		urls = append(urls, &url.URL{Scheme: "nats", Host: c.routes[i].address()})
	}
	dir := t.TempDir()
	for i := range Size {
		others := slices.Delete(slices.Clone(urls), i, i+1)
		c.options[i] = &server.Options{
			ServerName: fmt.Sprintf("n%d", i+1),
			Host:       "127.0.0.1", Port: server.RANDOM_PORT,
			NoLog: true, NoSigs: true,
			JetStream: true, StoreDir: filepath.Join(dir, strconv.Itoa(i)),
			JetStreamMaxMemory: 1 << 30, JetStreamMaxStore: 4 << 30,
			Cluster: server.ClusterOpts{
				Name: "test", Host: "127.0.0.1", Port: server.RANDOM_PORT,
				Advertise: c.routes[i].address(), NoAdvertise: true, // clients stay on their lines
				PoolSize: -1, // one connection to each server
			},
			Routes: others,
		}
	}
	t.Cleanup(func() {
		for i := range Size {
			c.Kill(i)
		}
	})
	for i := range Size {
		c.start(i)
	}
	c.ready()
	return c
}

func (c *Cluster) start(i int) {
	c.t.Helper()
	options := *c.options[i] // the server changes them
	s, err := server.NewServer(&options)
	if err != nil {
		c.t.Fatal(err)
	}
	c.servers[i] = s
	s.Start()
	Wait(c.t, "the server's ports", func() bool { return s.Addr() != nil && s.ClusterAddr() != nil })
	c.lead()
}

// lead leads all lines to the ports that the servers have now.
func (c *Cluster) lead() {
	for i, s := range c.servers {
		if s == nil {
			continue
		}
		c.routes[i].lead(s.ClusterAddr().String())
		for _, l := range c.lines {
			l.wires[i].lead(s.Addr().String())
		}
	}
}

// ready waits until one server leads JetStream and knows all that run, and these have caught up.
func (c *Cluster) ready() {
	c.t.Helper()
	Wait(c.t, "JetStream", func() bool {
		running, known := 0, 0
		for _, s := range c.servers {
			if s == nil {
				continue
			}
			running++
			if !s.JetStreamIsCurrent() {
				return false
			}
			if s.JetStreamIsLeader() {
				known = len(s.JetStreamClusterPeers())
			}
		}
		return known == running
	})
}

// Crash ends a server without its handing over what it leads. For that, the servers lose each other for a moment.
func (c *Cluster) Crash(i int) {
	for _, route := range c.routes {
		route.set(true, false, 0)
	}
	c.Kill(i)
	for _, route := range c.routes {
		route.set(false, false, 0)
	}
}

// Kill ends a server, which hands over what it leads. Its directory stays.
func (c *Cluster) Kill(i int) {
	if s := c.servers[i]; s != nil {
		c.servers[i] = nil
		s.Shutdown()
		s.WaitForShutdown()
	}
}

// Restart starts killed servers with their directories, and waits until JetStream is ready.
func (c *Cluster) Restart(servers ...int) {
	c.t.Helper()
	for _, i := range servers {
		c.start(i)
	}
	c.ready()
}

// Wipe restarts all servers with empty directories, and waits until JetStream is ready.
func (c *Cluster) Wipe() {
	c.t.Helper()
	for i := range Size {
		c.Kill(i)
	}
	for i := range Size {
		if err := os.RemoveAll(c.options[i].StoreDir); err != nil {
			c.t.Fatal(err)
		}
		c.start(i)
	}
	c.ready()
}

// Leader returns the server that leads a stream; a key-value bucket's stream is called KV_ and its name.
func (c *Cluster) Leader(stream string) int {
	c.t.Helper()
	leader := -1
	Wait(c.t, "a leader of "+stream, func() bool {
		for i, s := range c.servers {
			if s != nil && s.JetStreamIsStreamLeader(server.DEFAULT_GLOBAL_ACCOUNT, stream) {
				leader = i
			}
		}
		return leader >= 0
	})
	return leader
}

// Wait waits until a condition holds, and fails the test if that takes three minutes.
func Wait(t testing.TB, what string, holds func() bool) {
	t.Helper()
	for end := time.Now().Add(3 * time.Minute); !holds(); time.Sleep(5 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatalf("still waiting for %s", what)
		}
	}
}
