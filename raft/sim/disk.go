package sim

import (
	"slices"

	"raftplayground/raft"
)

// disk is a server's stable storage. Completed writes survive a crash, pending ones do not.
type disk struct {
	hard     raft.HardState
	snapshot *raft.Snapshot
	entries  []raft.Entry // the entries after the snapshot; never modified in place, because clones share them

	write     raft.Micros // the duration of a write
	writes    []raft.Save // pending, in order
	done      raft.Save   // the last completed write
	busyUntil raft.Micros // when the last write that has begun will be complete
	joined    int         // with group commit: how many pending writes after the first complete together with it

	backlog int // the size of the pending writes
}

func (d *disk) base() raft.Index {
	if d.snapshot == nil {
		return 0
	}
	return d.snapshot.Index
}

func (d *disk) lastIndex() raft.Index { return d.base() + raft.Index(len(d.entries)) }

// after returns the entries after index.
func (d *disk) after(index raft.Index) []raft.Entry {
	return d.entries[min(max(index, d.base())-d.base(), raft.Index(len(d.entries))):]
}

func (d *disk) contents() raft.Restored {
	found := d.sharedContents()
	found.Entries = slices.Clone(found.Entries)
	return found
}

// sharedContents is contents without a copy of the log, for a caller that only reads it.
func (d *disk) sharedContents() raft.Restored {
	return raft.Restored{HardState: d.hard, Snapshot: d.snapshot, Entries: d.entries, AnyTerms: true}
}

// manyWrites is the number of pending writes above which a disk is clearly falling behind.
const manyWrites = 64

// begin starts a write. It completes after all earlier writes and its own duration.
func (d *disk) begin(s *server, save *raft.Save) {
	d.writes = append(d.writes, *save)
	d.backlog += saveSize(save)
	if n := len(d.writes); n > manyWrites { // otherwise each could keep a whole log alive that has since been replaced
		d.writes[n-1].Entries = slices.Clone(save.Entries)
	}
	if len(d.writes) == 1 || !s.c.cfg.Engine.writesInTurn() {
		d.schedule(s, save.Seq)
	}
}

// schedule determines when a write ends.
func (d *disk) schedule(s *server, seq raft.Seq) {
	if d.joined > 0 {
		d.joined--
	} else {
		d.busyUntil = max(d.busyUntil, s.c.now) + d.write
		d.joined = s.c.cfg.groupSize(len(d.writes)) - 1
	}
	s.c.queue.push(occurrence{at: d.busyUntil, kind: writeEnds, id: uint64(s.id), generation: s.generation, seq: seq})
}

// reschedule starts the pending writes over at the disk's current speed.
func (d *disk) reschedule(s *server) {
	s.c.queue.remove(func(o occurrence) bool { return o.kind == writeEnds && o.id == uint64(s.id) })
	d.busyUntil, d.joined = 0, 0
	for i := range d.writes {
		if i == 0 || !s.c.cfg.Engine.writesInTurn() {
			d.schedule(s, d.writes[i].Seq)
		}
	}
}

// idleAt returns when the pending writes will be complete, if the disk stays as fast as it is.
func (d *disk) idleAt(cfg *Config) raft.Micros {
	if waiting := len(d.writes) - 1 - d.joined; waiting > 0 && cfg.Engine.writesInTurn() {
		group := cfg.groupSize(waiting)
		return d.busyUntil + raft.Micros((waiting+group-1)/group)*d.write
	}
	return d.busyUntil
}

// groupSize returns how many of the writes that wait for a disk it completes together.
func (c *Config) groupSize(waiting int) int {
	switch {
	case !c.GroupCommit:
		return 1
	case c.GroupLimit > 0:
		return min(waiting, c.GroupLimit)
	}
	return waiting
}

// end completes the earliest pending write, whose number is seq. log is the server's current log in memory.
func (d *disk) end(seq raft.Seq, log []raft.Entry) {
	d.done = d.writes[0]
	save := &d.done
	d.backlog -= saveSize(save)
	d.writes = append(d.writes[:0], d.writes[1:]...)
	if save.Seq != seq {
		panic("sim: writes done out of order")
	}
	d.hard = save.HardState
	if save.Snapshot != nil {
		d.entries = slices.Clone(d.after(save.Snapshot.Index))
		d.snapshot = save.Snapshot
	}
	if save.From != 0 {
		if keep := save.From - d.base() - 1; keep < raft.Index(len(d.entries)) {
			d.entries = d.entries[:keep:keep] // the array after it may belong to a clone
		}
		d.put(save.Entries, log)
	}
}

// put appends entries. If they are part of the log in memory, and the preceding entries on disk equal those in the log,
// the disk shares the log's array instead of copying it. That halves the memory of a long run.
func (d *disk) put(es, log []raft.Entry) {
	n := len(d.entries)
	if end := n + len(es); len(es) > 0 && end <= len(log) && &log[n] == &es[0] {
		d.entries = raft.SharedEntries(d.entries, log[:n])
		if n == 0 || &d.entries[0] == &log[0] {
			d.entries = log[:end:end]
			return
		}
	}
	d.entries = append(d.entries, es...)
}

func (d *disk) crash() {
	d.writes, d.backlog = nil, 0
	d.busyUntil, d.joined = 0, 0
}

func (d *disk) empty() bool { return d.hard == raft.HardState{} && d.lastIndex() == 0 }

func (d *disk) wipe() { *d = disk{write: d.write} }

// compare compares the disk with a log in memory. It returns how many entries are not on disk, and the first index at
// which the disk contains something else.
func (d *disk) compare(snapshot *raft.Snapshot, log []raft.Entry) (lost int, from raft.Index) {
	var base raft.Index
	if snapshot != nil {
		base = snapshot.Index
	}
	same := 0
	for _, e := range log {
		onDisk := e.Index > d.base() && e.Index <= d.lastIndex()
		if !onDisk || d.term(e.Index) != e.Term {
			break
		}
		same++
	}
	if base != d.base() {
		return len(log) - same, 1
	}
	return len(log) - same, base + raft.Index(same) + 1
}

func (d *disk) clone() disk {
	c := *d
	c.entries = d.entries[:len(d.entries):len(d.entries)]
	c.writes = slices.Clone(d.writes)
	c.done = raft.Save{}
	return c
}
