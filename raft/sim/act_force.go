package sim

import (
	"slices"

	"raftplayground/raft"
)

// doForce is the last resort when a majority is permanently lost: the server starts a new cluster from its own disk, as
// the only member. All other servers stop. Their disks belong to the old cluster, so they must be wiped before a
// restart. Committed entries that the server lacks are lost, which the command must confirm with "lose".
func (c *Cluster) doForce(a *Action) error {
	s := c.server(a.Server)
	first := c.committed.firstLackedBy(&s.disk)
	if s.former > 0 && c.cfg.Engine.remembersRebuilds() {
		first = min(first, s.former)
	}
	lost := int(c.committed.last + 1 - first)
	if lost > 0 && !a.Lose {
		return impossible("mayLose", s.id, lost)
	}
	// A real system gives the new cluster a new ID. Here, a new term keeps the two clusters' entries apart.
	term := c.highestTerm() + 1
	for _, other := range c.servers {
		if other.up() {
			other.crash()
		}
	}
	c.loseAllBetweenServers()
	e := c.newFullEvent(Forced)
	e.Server = s.id
	e.Lost = lost
	e.Former = map[raft.NodeID]raft.Index{}
	if lost > 0 {
		e.FromIndex, e.Reason = first, "lost"
		c.committed.cut(first)
	}
	for _, other := range c.servers {
		if other != s && !other.disk.empty() {
			other.former = other.disk.differsFrom(&s.disk)
			// Its snapshot may hide lost entries.
			if lost > 0 && other.disk.base() >= first && c.cfg.Engine.remembersRebuilds() {
				other.former = min(other.former, first)
			}
			e.Former[other.id] = other.former
		}
		other.joins = true // nobody starts with the old cluster's first configuration any more
	}
	s.former = 0
	s.disk.force(s.id, term)
	e.Hard = s.disk.hard
	e.Entries = s.disk.after(s.disk.lastIndex() - 1)
	e.LastIndex = s.disk.lastIndex()
	c.publish()
	return s.restart()
}

// force makes the server the only member. Whatever is in its log will be committed.
func (d *disk) force(id raft.NodeID, term raft.Term) {
	conf := raft.Conf{Voters: []raft.NodeID{id}}
	d.hard = raft.HardState{CurrentTerm: term}
	entry := raft.Entry{Index: d.lastIndex() + 1, Term: term, Kind: raft.ConfEntry, Data: conf.Encode()}
	d.entries = append(slices.Clip(d.entries), entry)
}

// term returns the term of an entry on disk; 0 if it is not there or is hidden by the snapshot.
func (d *disk) term(index raft.Index) raft.Term {
	switch {
	case index > d.base() && index <= d.lastIndex():
		return d.entries[index-d.base()-1].Term
	case index == d.base() && index > 0:
		return d.snapshot.Term
	}
	return 0
}

// differsFrom returns the first entry that is not on the other disk, or the one after the last. Snapshots contain only
// committed entries, so what they hide does not differ.
func (d *disk) differsFrom(other *disk) raft.Index {
	index := d.lastIndex()
	for index > max(d.base(), other.base()) && other.term(index) != d.term(index) {
		index--
	}
	return min(index, other.lastIndex()) + 1
}

func (c *Cluster) highestTerm() raft.Term {
	highest := raft.Term(0)
	for _, s := range c.servers {
		highest = max(highest, s.disk.hard.CurrentTerm)
		if s.up() {
			highest = max(highest, s.raft().Term())
		}
	}
	return highest
}

// loseAllBetweenServers loses the messages between servers that are in flight.
func (c *Cluster) loseAllBetweenServers() {
	for i := 0; i < len(c.net.flights); {
		if m := c.net.flights[i]; m.From.isClient() || m.To.isClient() {
			i++
		} else {
			c.lose(c.net.remove(i), lostDown)
		}
	}
}
