package why

import (
	"maps"
	"slices"

	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// entryHistory records where each log entry was created, committed and lost.
type entryHistory struct {
	logs    [sim.MaxServers + 1]shadowLog
	created map[position]record
	commits map[raft.Index][]commit // an index has several only after a safety violation
	highest raft.Index              // the highest index in commits
	losses  []loss

	// snapshotLosses are the snapshots that servers lost. Each entry holds only the snapshot's last index.
	snapshotLosses []loss

	lags   [sim.MaxServers + 1]lag
	forced Citation // the latest forced recovery

	// Once a rule has been turned off, a server may mark an entry as committed that isn't. See mistakes.go.
	doubted  bool
	confs    [sim.MaxServers + 1]raft.Conf
	accepted map[position]uint16 // Multi-Paxos: a bit for each acceptor
	mistakes []raft.Entry
}

// lag is how far a server has been behind the commits of the cluster.
type lag struct {
	known        raft.Index // its highest commit index so far
	crashed      raft.Micros
	since, until raft.Micros // the latest time in which it was far behind
}

type position struct {
	index raft.Index
	term  raft.Term
}

// record is something that a server did with an entry.
type record struct {
	server raft.NodeID
	entry  raft.Entry
	event  Citation
}

func (r record) facts() Facts {
	f := about(r.server, r.entry)
	f.At = r.event.At
	return f
}

// commit is the first time that any server marked an entry as committed.
type commit struct {
	record
	applied bool
	early   bool // it wasn't committed yet when it was marked
	wrong   bool // the entry isn't committed in the paper's sense (§5.3, §5.4.2)
}

// loss is an entry that left a server's log other than by compaction.
type loss struct {
	record
	how      string // truncated, installed, crashed or wiped
	peer     raft.NodeID
	peerTerm raft.Term
}

// shadowLog is a server's log, rebuilt from events. Gaps in a Multi-Paxos log have term 0.
type shadowLog struct {
	base      raft.Index // the last index in the snapshot
	entries   []raft.Entry
	committed raft.Index
}

func (h *entryHistory) init(cfg *sim.Config) {
	h.created, h.commits, h.accepted = map[position]record{}, map[raft.Index][]commit{}, map[position]uint16{}
	var founders raft.Conf
	for id := range cfg.Servers {
		founders.Voters = append(founders.Voters, raft.NodeID(id+1))
	}
	for i := range h.confs {
		h.confs[i] = founders
	}
	start := cfg.Start
	if start == nil {
		return
	}
	for i, s := range start.Servers {
		l := &h.logs[i+1]
		l.entries = slices.Clone(s.Log)
		if s.Snapshot != nil {
			l.base, h.confs[i+1] = s.Snapshot.Index, s.Snapshot.Conf
		}
		h.adopt(raft.NodeID(i+1), s.Log)
	}
}

func (h *entryHistory) clone() entryHistory {
	c := *h
	c.created, c.commits, c.losses = maps.Clone(h.created), maps.Clone(h.commits), slices.Clone(h.losses)
	c.snapshotLosses, c.accepted, c.mistakes = slices.Clone(h.snapshotLosses), maps.Clone(h.accepted), slices.Clone(h.mistakes)
	for index, all := range c.commits {
		c.commits[index] = slices.Clone(all)
	}
	for i := range c.logs {
		c.logs[i].entries = slices.Clone(c.logs[i].entries)
	}
	return c
}

func (h *History) observeLog(e *sim.Event) {
	l := &h.logs[e.Server]
	switch e.Kind {
	case sim.Appended:
		l.entries = append(l.entries, e.Fact.Entries...)
		if e.Fact.Reason == raft.ReasonLeader {
			first := e.Fact.Entries[0]
			h.create(e, first, first.Kind == raft.Normal)
		}
	case sim.Proposed:
		h.create(e, slotOf(e), e.Reason == "client")
	case sim.Accepted:
		if e.Paxos.OK {
			h.accept(e)
		}
	case sim.Chosen:
		h.accept(e)
		h.commit(e, slotOf(e))
	case sim.Committed:
		for i := max(l.committed, l.base) + 1; !h.paxos && i <= min(e.Fact.Index, l.last()); i++ {
			h.commit(e, l.entries[i-l.base-1])
		}
		l.committed = e.Fact.Index
		h.learn(e, e.Fact.Index)
	case sim.Loaded:
		h.learn(e, e.Snapshot.Index)
	case sim.Applied:
		if c := h.commitOf(*e.Entry); c != nil && !c.applied {
			c.applied = true
			h.observeEffect(e)
		}
	case sim.Truncated:
		h.lose(e, l.cut(e.Fact.Index), loss{how: "truncated", peer: e.Fact.Peer, peerTerm: e.Fact.LogTerm})
	case sim.SnapshotTaken:
		l.compact(e.Fact.Index)
	case sim.Installed:
		h.install(e, l)
	case sim.Crashed:
		h.crash(e, l)
	case sim.Wiped:
		h.lose(e, l.entries, loss{how: "wiped"})
		h.loseSnapshot(e, l.base, 0)
		*l = shadowLog{}
	case sim.Forced:
		l.entries, h.forced = append(l.entries, e.Entries...), citation(e)
	}
	h.audit(e)
}

// learn records that a server's commit index has reached an index.
func (h *History) learn(e *sim.Event, index raft.Index) {
	l := &h.lags[e.Server]
	if index <= l.known {
		return
	}
	if next := h.commits[l.known+1]; len(next) > 0 && e.At-next[0].event.At > 2*(usualCommit+healthy.Heartbeat) {
		if since := next[0].event.At; since > l.until {
			l.since = since
		}
		l.until = e.At
	}
	l.known = index
}

// slotOf returns the value in a Multi-Paxos event as an entry.
func slotOf(e *sim.Event) raft.Entry {
	slot := &e.Paxos.Entry
	entry := raft.Entry{Index: raft.Index(slot.Slot), Term: raft.Term(slot.Ballot), Data: slot.Data}
	if len(slot.Data) == 0 {
		entry.Kind = raft.NoOp
	}
	return entry
}

func (h *History) create(e *sim.Event, entry raft.Entry, forClient bool) {
	r := record{e.Server, entry, citation(e)}
	h.created[position{entry.Index, entry.Term}] = r
	if o := h.operations[h.serving]; forClient && o != nil {
		o.placed = append(slices.Clip(o.placed), r)
	}
}

func (h *History) accept(e *sim.Event) {
	l, entry := &h.logs[e.Server], slotOf(e)
	for l.last() < entry.Index {
		l.entries = append(l.entries, raft.Entry{Index: l.last() + 1})
	}
	old := &l.entries[entry.Index-1]
	if !same(true, old, &entry) {
		h.lose(e, []raft.Entry{*old}, loss{how: "truncated", peer: e.Paxos.Peer, peerTerm: entry.Term})
	}
	*old = entry
}

func (h *History) commit(e *sim.Event, entry raft.Entry) {
	if h.commitOf(entry) == nil {
		c := commit{record: record{e.Server, entry, citation(e)}, wrong: h.doubted && !h.isCommitted(entry)}
		c.early = c.wrong
		if h.commits[entry.Index] = append(h.commits[entry.Index], c); c.wrong {
			h.mistakes = append(h.mistakes, entry)
		}
		h.highest = max(h.highest, entry.Index)
	}
}

// install loses the entries that a leader's snapshot neither contains nor leaves in the log.
func (h *History) install(e *sim.Event, l *shadowLog) {
	f := e.Fact
	var gone []raft.Entry
	for _, old := range l.entries {
		_, displaced := h.displacing(old)
		if old.Index > f.OwnIndex || old.Index == f.Index && old.Term != f.LogTerm || old.Index < f.Index && displaced {
			gone = append(gone, old)
		}
	}
	h.lose(e, gone, loss{how: "installed", peerTerm: f.LogTerm})
	l.cut(f.OwnIndex + 1)
	l.compact(f.Index)
}

// crash replaces the log in memory by the one on disk.
func (h *History) crash(e *sim.Event, l *shadowLog) {
	h.loseSnapshot(e, l.base, e.LastIndex)
	h.lags[e.Server].crashed = e.At
	gone := l.cut(e.FromIndex)
	l.entries, l.base, l.committed = append(l.entries, e.Entries...), 0, 0
	if e.Snapshot != nil {
		l.base = e.Snapshot.Index
	}
	h.lose(e, slices.DeleteFunc(gone, func(old raft.Entry) bool {
		return old.Index <= l.base || old.Index <= l.last() && same(h.paxos, &l.entries[old.Index-l.base-1], &old)
	}), loss{how: "crashed"})
}

// loseSnapshot records the loss of a snapshot, unless the log on disk still reaches as far.
func (h *History) loseSnapshot(e *sim.Event, covered, kept raft.Index) {
	if covered > kept {
		h.snapshotLosses = append(h.snapshotLosses, loss{record: record{e.Server, raft.Entry{Index: covered}, citation(e)}, how: e.Kind.String()})
	}
}

func (h *History) lose(e *sim.Event, gone []raft.Entry, as loss) {
	for _, old := range gone {
		if old.Term != 0 {
			as.record = record{e.Server, old, citation(e)}
			h.losses = append(h.losses, as)
		}
	}
}

func (l *shadowLog) last() raft.Index { return l.base + raft.Index(len(l.entries)) }

// cut removes the entries from an index on and returns them.
func (l *shadowLog) cut(from raft.Index) []raft.Entry {
	keep := min(max(from, l.base+1)-l.base-1, raft.Index(len(l.entries)))
	gone := slices.Clone(l.entries[keep:])
	l.entries = l.entries[:keep]
	return gone
}

// compact drops the entries that a snapshot covers.
func (l *shadowLog) compact(to raft.Index) {
	if to > l.base {
		l.entries, l.base = l.entries[min(to, l.last())-l.base:], to
	}
}

// commitOf returns the commit of an entry, or nil if no server has marked the entry as committed.
func (h *History) commitOf(entry raft.Entry) *commit {
	all := h.commits[entry.Index]
	for i := range all {
		if same(h.paxos, &all[i].entry, &entry) {
			return &all[i]
		}
	}
	return nil
}

// displacing returns the latest commit at an entry's index, if that commit is of a different entry.
func (h *History) displacing(entry raft.Entry) (commit, bool) {
	for _, c := range slices.Backward(h.commits[entry.Index]) {
		if !c.wrong {
			return c, !same(h.paxos, &c.entry, &entry)
		}
	}
	return commit{}, false
}

// lastLoss returns the latest loss that matches.
func (h *History) lastLoss(match func(*loss) bool) (loss, bool) {
	for i := len(h.losses) - 1; i >= 0; i-- {
		if match(&h.losses[i]) {
			return h.losses[i], true
		}
	}
	return loss{}, false
}
