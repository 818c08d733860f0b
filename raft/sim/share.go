package sim

import (
	"raftplayground/raft"
	"raftplayground/raft/memory"
)

// Share lets the cluster use the memory of another cluster's longest log for equal parts of its own logs and disks. It
// is for long-lived clones of one run: otherwise each would keep its own array for every server from before the arrays
// grew. The cluster's state does not change.
func (c *Cluster) Share(with *Cluster) {
	if c.cfg.Algorithm != Raft {
		return
	}
	held := with.longestLog()
	for _, s := range c.servers {
		if s.up() {
			s.raft().ShareLog(held)
		}
		s.disk.entries = raft.SharedEntries(s.disk.entries, held)
		for i := range s.disk.writes {
			s.disk.writes[i].Entries = raft.SharedEntries(s.disk.writes[i].Entries, held)
		}
	}
	for i := range c.net.flights {
		m := &c.net.flights[i].Raft
		m.Entries = raft.SharedEntries(m.Entries, held)
	}
}

func (c *Cluster) longestLog() []raft.Entry {
	last := c.LastIndex()
	for _, s := range c.servers {
		if s.up() && s.raft().LastIndex() == last {
			return s.raft().Log()
		}
		if s.disk.lastIndex() == last {
			return s.disk.entries
		}
	}
	return nil
}

// LastIndex returns the last index of the longest log, in memory or on disk.
func (c *Cluster) LastIndex() raft.Index {
	var last raft.Index
	for _, s := range c.servers {
		last = max(last, s.disk.lastIndex())
		if s.up() {
			last = max(last, s.replica.lastIndex())
		}
	}
	return last
}

// PendingWrites returns the number of disk writes that have begun and are not complete, on all servers.
func (c *Cluster) PendingWrites() int {
	n := 0
	for _, s := range c.servers {
		n += len(s.disk.writes)
	}
	return n
}

// PendingRequests returns the number of client requests that servers have received and not answered.
func (c *Cluster) PendingRequests() int {
	n := 0
	for _, s := range c.servers {
		n += len(s.waiting)
	}
	return n
}

// CheckerSteps returns how many steps the checkers have spent on searches. Checkers are included if they have a method
// Steps. A step takes about as long as a map lookup.
func (c *Cluster) CheckerSteps() uint64 {
	var steps uint64
	for _, checker := range c.checkers {
		if searching, ok := checker.(interface{ Steps() uint64 }); ok {
			steps += searching.Steps()
		}
	}
	return steps
}

// Memory adds an estimate of the memory that grows with the run or with the number of servers. Memory shared by several
// clusters counts once per ledger. Checkers are included if they have a method Memory.
func (c *Cluster) Memory(l *memory.Ledger) {
	l.Add(memory.SizeOf[Cluster]())
	memory.AddSlice(l, c.queue.list)
	memory.AddSlice(l, c.held)
	memory.AddSlice(l, c.net.flights)
	memory.AddSlice(l, c.net.spare)
	l.Add((len(c.net.flights) + len(c.net.spare)) * memory.SizeOf[Message]())
	memory.AddSlice(l, c.ops.recent)
	memory.AddSlice(l, c.line)
	memory.AddSlice(l, c.violations)
	memory.AddSlice(l, c.grounds)
	memory.AddSlice(l, c.violationEvents)
	l.Add(len(c.clients) * memory.SizeOf[client]())
	for _, s := range c.servers {
		s.memory(l)
	}
	for _, checker := range c.checkers {
		if sized, ok := checker.(interface{ Memory(*memory.Ledger) }); ok {
			sized.Memory(l)
		}
	}
}

func (s *server) memory(l *memory.Ledger) {
	l.Add(memory.SizeOf[server]())
	memory.AddSlice(l, s.waiting)
	memory.AddSlice(l, s.disk.writes)
	s.disk.memory(l)
	if s.stall != nil {
		memory.AddSlice(l, s.stall.arrivals)
	}
	if s.up() {
		s.replica.Memory(l)
		s.machine.Memory(l)
	}
}

func (d *disk) memory(l *memory.Ledger) {
	memory.AddSlice(l, d.entries)
	if d.snapshot != nil {
		memory.AddSlice(l, d.snapshot.Data)
	}
}
