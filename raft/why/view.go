package why

import (
	"bytes"
	"slices"

	"raftplayground/raft"
	"raftplayground/raft/quorum"
	"raftplayground/raft/sim"
)

const second raft.Micros = 1_000_000

// view is a cluster at the moment of a question, and the work spent on the answer so far.
type view struct {
	c        *sim.Cluster
	history  *History
	recorded bool // the history has observed the run, which can therefore be replayed
	now      raft.Micros
	cfg      sim.Config
	state    sim.State
	paxos    bool
	servers  []server // S1 first

	copy, probe sim.Foresight
	work, limit int
	reported    int // how much of the work onSpend has heard of
	onSpend     func(work int) error
	err         error // from onSpend
}

// server is a server's state. For a crashed server, it's the state that a restart would load from disk.
type server struct {
	raft.Status
	id     raft.NodeID
	up     bool
	frozen bool
	shown  *sim.ServerState
}

func look(c *sim.Cluster) *view {
	v := &view{c: c, now: c.Now(), cfg: c.Settings(), state: c.State(), limit: MaxWork}
	v.paxos = v.cfg.Algorithm == sim.MultiPaxos
	v.history = NewHistory(sim.Config{Algorithm: v.cfg.Algorithm})
	for i := range v.state.Servers {
		shown := &v.state.Servers[i]
		s := server{id: shown.Server, frozen: shown.Status == sim.StatusFrozen, shown: shown}
		if s.Status, s.up = c.StatusOf(s.id); !s.up {
			s.Status, _ = c.StatusIfRestarted(s.id)
		}
		v.servers = append(v.servers, s)
	}
	return v
}

func (v *view) server(id raft.NodeID) *server { return &v.servers[id-1] }

// where returns the servers that match.
func (v *view) where(match func(*server) bool) []raft.NodeID {
	var ids []raft.NodeID
	for i := range v.servers {
		if match(&v.servers[i]) {
			ids = append(ids, v.servers[i].id)
		}
	}
	return ids
}

// pick returns the first argument under Raft and the second under Multi-Paxos.
func (v *view) pick(forRaft, forPaxos string) string {
	if v.paxos {
		return forPaxos
	}
	return forRaft
}

func (v *view) broken(rule string) bool { return slices.Contains(v.state.Broken, rule) }

// due returns the facts of something that happens at a later time.
func (v *view) due(f Facts, at raft.Micros) Facts {
	f.At, f.In = at, max(at-v.now, 0)
	return f
}

// readFormerDisk adds the log of a server whose disk predates a forced recovery. It counts for nothing in the new
// cluster, but a question may be about it.
func (s *server) readFormerDisk() {
	if s.shown.Former == 0 {
		return
	}
	if s.Log = s.shown.Log; s.shown.Snapshot != nil {
		s.Snapshot = &raft.Snapshot{Index: s.shown.Snapshot.LastIncludedIndex, Term: s.shown.Snapshot.LastIncludedTerm}
	}
}

func (s *server) runs() bool { return s.up && !s.frozen }

// leads reports whether the server thinks it's the leader, even if it's frozen.
func (s *server) leads() bool { return s.up && s.Role == raft.Leader }

// base returns the last index in the snapshot, or 0.
func (s *server) base() raft.Index {
	if s.Snapshot == nil {
		return 0
	}
	return s.Snapshot.Index
}

func (s *server) lastIndex() raft.Index { return s.base() + raft.Index(len(s.Log)) }

func (s *server) lastTerm() raft.Term { return s.term(s.lastIndex()) }

// entry returns the entry at an index. ok is false for a gap, and for an index that the snapshot covers.
func (s *server) entry(i raft.Index) (e raft.Entry, ok bool) {
	if i > s.base() && i <= s.lastIndex() {
		e = s.Log[i-s.base()-1]
	}
	return e, e.Term != 0
}

// term returns the term of the entry at an index, or 0 if it's unknown.
func (s *server) term(i raft.Index) raft.Term {
	if i == s.base() && i > 0 {
		return s.Snapshot.Term
	}
	e, _ := s.entry(i)
	return e.Term
}

// knows reports whether the server has learned that the entry at an index is committed.
func (s *server) knows(i raft.Index) bool {
	return s.up && (s.CommitIndex >= i || slices.Contains(s.shown.Chosen, i))
}

// newer reports whether the server's log is more up to date than the other's (§5.4.1).
func (s *server) newer(other *server) bool {
	if a, b := s.lastTerm(), other.lastTerm(); a != b {
		return a > b
	}
	return s.lastIndex() > other.lastIndex()
}

// same reports whether two entries are the same. In Multi-Paxos a value keeps its identity under a new ballot.
func same(paxos bool, a, b *raft.Entry) bool {
	return a.Index == b.Index && (paxos || a.Term == b.Term) && bytes.Equal(a.Data, b.Data)
}

func (v *view) holds(s *server, e raft.Entry) bool {
	own, ok := s.entry(e.Index)
	return ok && same(v.paxos, &own, &e)
}

// about returns the facts that identify an entry.
func about(id raft.NodeID, e raft.Entry) Facts {
	return Facts{Server: id, Index: e.Index, LogTerm: e.Term, Data: e.Data}
}

func running(c *sim.Cluster, id raft.NodeID) bool {
	_, _, up := c.RoleOf(id)
	return up && !c.IsFrozen(id)
}

func open(c *sim.Cluster, from, to raft.NodeID) bool {
	link, cut := c.LinkOf(from, to)
	return !cut && link.Loss < 1
}

// connected reports whether both servers are running and messages can pass in both directions.
func connected(c *sim.Cluster, a, b raft.NodeID) bool {
	return running(c, a) && running(c, b) && (a == b || open(c, a, b) && open(c, b, a))
}

// follows reports whether a server is connected to a leader and hasn't moved on to a later term.
func follows(c *sim.Cluster, id, leader raft.NodeID) bool {
	_, own, _ := c.RoleOf(id)
	_, term, _ := c.RoleOf(leader)
	return own <= term && connected(c, leader, id)
}

// writeTime returns how long a write that starts now takes to reach the server's disk.
func writeTime(c *sim.Cluster, id raft.NodeID) raft.Micros {
	return max(c.DiskBusyUntil(id)-c.Now(), 0) + c.DiskWriteOf(id)
}

// canCommit reports whether a majority follows the leader, and can write an entry to disk within a time.
func canCommit(c *sim.Cluster, leader raft.NodeID, conf *raft.Conf, within raft.Micros) bool {
	return majority(conf, func(id raft.NodeID) bool { return follows(c, id, leader) && writeTime(c, id) <= within }).Reached
}

// leading returns the leader with the highest term, or nil. A term can have two leaders after a disk is wiped.
func (v *view) leading() *server {
	var best *server
	for i := range v.servers {
		s := &v.servers[i]
		if s.leads() && (best == nil || s.CurrentTerm > best.CurrentTerm || s.CurrentTerm == best.CurrentTerm && !v.works(best)) {
			best = s
		}
	}
	return best
}

// serves reports whether a majority follows the leader, which may be nil.
func (v *view) serves(leader *server) bool {
	return leader != nil && majority(&leader.Conf, func(id raft.NodeID) bool { return follows(v.c, id, leader.id) }).Reached
}

// works reports whether the leader, which may be nil, can commit in the time that an answer looks ahead.
func (v *view) works(leader *server) bool {
	return leader != nil && canCommit(v.c, leader.id, &leader.Conf, v.horizon(v.leaderGoal()))
}

// majority counts the voters that match, in both halves of a joint configuration.
func majority(conf *raft.Conf, has func(raft.NodeID) bool) Majority {
	count := func(voters []raft.NodeID) Tally {
		t := Tally{Needed: quorum.Majority(len(voters)), Of: len(voters)}
		for _, id := range voters {
			if has(id) {
				t.Have++
			}
		}
		return t
	}
	m := Majority{Tally: count(conf.Voters)}
	m.Reached = m.Of > 0 && m.reached()
	if conf.Joint() {
		old := count(conf.Outgoing)
		m.Old, m.Reached = &old, m.Reached && old.reached()
	}
	return m
}

// counting adds a tally of the given servers to the facts.
func (f Facts) counting(conf *raft.Conf, ids []raft.NodeID) Facts {
	m := majority(conf, func(id raft.NodeID) bool { return slices.Contains(ids, id) })
	f.Tally, f.Old = &m.Tally, m.Old
	return f
}

func without(ids []raft.NodeID, id raft.NodeID) []raft.NodeID {
	return slices.DeleteFunc(slices.Clone(ids), func(other raft.NodeID) bool { return other == id })
}
