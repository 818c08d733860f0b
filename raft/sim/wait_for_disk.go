package sim

import "raftplayground/raft"

// With Config.WaitForDisk, a server works like etcd (server/etcdserver/raft.go), where a single loop fires the timers,
// sends the messages and syncs the log. While that loop waits for a write, the node still handles what arrives, but
// nobody collects its output. The next round of the loop then sends and saves all of it at once.

// WaitsForDisk reports whether a server is held up by a pending write, so that it sends nothing and its timers don't
// fire.
func (c *Cluster) WaitsForDisk(id raft.NodeID) bool { return c.server(id).waitsForDisk() }

func (s *server) waitsForDisk() bool { return len(s.disk.writes) > 0 && s.syncsInLoop() }

// syncsInLoop is settings().WaitForDisk without the cost of copying the configuration.
func (s *server) syncsInLoop() bool {
	if own := s.own.WaitForDisk; own != nil {
		return *own
	}
	return s.c.cfg.WaitForDisk
}

// sleepUntil schedules the server's next tick for a deadline on its own clock, unless it must wait for its disk.
func (s *server) sleepUntil(deadline raft.Micros) {
	if s.waitsForDisk() {
		s.c.wakeAt(s, raft.Never)
	} else {
		s.c.wakeAt(s, s.clock.cluster(deadline))
	}
}

// catchUpOnTimers fires the timers that came due during a write. That can't wait for the next tick, because a busy
// server begins another write first and would never send a heartbeat.
func (s *server) catchUpOnTimers() {
	if s.syncsInLoop() && len(s.disk.writes) == 0 && !s.c.manual && s.replica.Deadline() <= s.now() {
		s.replica.Tick(s.now())
	}
}
