package sim

import (
	"slices"

	"raftplayground/raft"
)

// position is the index and term of an entry.
type position struct {
	index raft.Index
	term  raft.Term
}

// committed records everything that the cluster has committed, which after crashes no single server may know. It is
// derived from the run and is not part of the hash.
type committed struct {
	runs []position // the first entry of each run of entries with the same term
	last raft.Index
}

// commit adds the entries of a log up to an index. Committed entries that the log no longer contains are known already.
func (c *committed) commit(log []raft.Entry, index raft.Index) {
	if len(log) == 0 {
		return
	}
	for at := max(c.last+1, log[0].Index); at <= index; at++ {
		c.add(position{at, log[at-log[0].Index].Term})
	}
}

func (c *committed) add(p position) {
	if len(c.runs) == 0 || c.runs[len(c.runs)-1].term != p.term {
		c.runs = append(c.runs, p)
	}
	c.last = p.index
}

// term returns the term of a committed entry; 0 if it is unknown, because it is older than the run.
func (c *committed) term(index raft.Index) raft.Term {
	for _, run := range slices.Backward(c.runs) {
		if run.index <= index {
			return run.term
		}
	}
	return 0
}

// firstLackedBy returns the first committed entry that is not on a disk; if there is none, the one after the last.
func (c *committed) firstLackedBy(d *disk) raft.Index {
	index := c.last
	for index > d.base() && c.term(index) != 0 && d.term(index) != c.term(index) {
		index--
	}
	return index + 1
}

// cut forgets the entries from an index on.
func (c *committed) cut(from raft.Index) {
	c.last = min(c.last, from-1)
	for len(c.runs) > 0 && c.runs[len(c.runs)-1].index > c.last {
		c.runs = c.runs[:len(c.runs)-1]
	}
	c.runs = slices.Clip(c.runs) // the array after it may belong to a clone
}
