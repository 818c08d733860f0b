package raft

import (
	"fmt"
	"sort"
)

// raftLog contains the entries that have not been discarded: those after the last snapshot, and any earlier ones
// that CompactKeeping has left.
//
// Invariants:
//   - entries[i] has index base.index+1+i.
//   - Terms never decrease along the log, unless a rule has been broken.
//   - Entries are never modified in place, because messages, writes and facts share the slice. truncate reduces
//     its capacity, so that a later append allocates new memory.
type raftLog struct {
	base    position // the last discarded entry
	entries []Entry
}

// position is the index and term of an entry.
type position struct {
	index Index
	term  Term
}

// atLeast reports whether a log that ends at p is at least as up-to-date as one that ends at q (§5.4.1): the
// higher last term wins; if the terms are equal, the longer log.
func (p position) atLeast(q position) bool {
	if p.term != q.term {
		return p.term > q.term
	}
	return p.index >= q.index
}

func (l *raftLog) lastIndex() Index { return l.base.index + Index(len(l.entries)) }

func (l *raftLog) last() position {
	if len(l.entries) == 0 {
		return l.base
	}
	e := &l.entries[len(l.entries)-1]
	return position{e.Index, e.Term}
}

// term returns the term of the entry at index i. It is 0 if the log does not know it: before the last discarded
// entry, and after the end of the log.
func (l *raftLog) term(i Index) Term {
	switch {
	case i == l.base.index:
		return l.base.term
	case i < l.base.index || i > l.lastIndex():
		return 0
	}
	return l.entries[i-l.base.index-1].Term
}

// matches reports whether the log contains an entry with p's index and term. The position before the first
// entry matches in all logs.
func (l *raftLog) matches(p position) bool {
	return p.index >= l.base.index && p.index <= l.lastIndex() && l.term(p.index) == p.term
}

// slice returns the entries from index lo to hi, inclusive. They must be in the log and must not be modified.
func (l *raftLog) slice(lo, hi Index) []Entry {
	if lo > hi {
		return nil
	}
	lo, hi = lo-l.base.index-1, hi-l.base.index
	return l.entries[lo:hi:hi]
}

func (l *raftLog) append(es ...Entry) {
	l.entries = append(l.entries, es...)
}

// truncate removes the entry at from and all after it.
func (l *raftLog) truncate(from Index) {
	keep := from - l.base.index - 1
	l.entries = l.entries[:keep:keep]
}

// compact discards the entries up to p, which are in a snapshot. The new array has room for as many entries as
// before, because the log will probably grow to the same size until the next snapshot.
func (l *raftLog) compact(p position) {
	l.entries = append(make([]Entry, 0, len(l.entries)), l.slice(p.index+1, l.lastIndex())...)
	l.base = p
}

// reset replaces the whole log by a snapshot that ends at p.
func (l *raftLog) reset(p position) { *l = raftLog{base: p} }

// lastAtMost returns the last position, at or before p, whose term is at most p's. It is the last position at
// which two logs that differ at p may still agree. Both sides of AppendEntries apply it to the other's answer,
// so the leader skips a conflicting term with each message instead of a single entry (§5.3). Terms never
// decrease along a log, which allows a binary search.
func (l *raftLog) lastAtMost(p position) position {
	if p.index < l.base.index {
		return l.base
	}
	end := min(p.index, l.lastIndex()) - l.base.index
	i := Index(sort.Search(int(end), func(i int) bool { return l.entries[i].Term > p.term }))
	return position{l.base.index + i, l.term(l.base.index + i)}
}

// restore validates the entries from disk and stores them in the log. They may begin before the end of the
// snapshot; then the first one is only the position that the others follow.
func (l *raftLog) restore(found *Restored) error {
	s, es := found.Snapshot, found.Entries
	currentTerm := found.HardState.CurrentTerm
	if s != nil {
		l.base = position{s.Index, s.Term}
		if len(es) > 0 && es[0].Index <= s.Index {
			first, last := es[0].Index, es[len(es)-1].Index
			contiguous := first != 0 && last-first == Index(len(es)-1)
			if !contiguous || last < s.Index || es[s.Index-first].Term != s.Term {
				return fmt.Errorf("%w: entries %d to %d don't include the snapshot's last entry (index %d, term %d)",
					ErrDisk, first, last, s.Index, s.Term)
			}
			l.base = position{es[0].Index, es[0].Term}
			es = es[1:]
		}
	}
	before := l.base
	for _, e := range es {
		switch {
		case e.Index != before.index+1:
			return fmt.Errorf("%w: entry %d follows entry %d", ErrDisk, e.Index, before.index)
		case (e.Term < before.term || e.Term == 0) && !found.AnyTerms:
			return fmt.Errorf("%w: entry %d has term %d after term %d", ErrDisk, e.Index, e.Term, before.term)
		}
		before = position{e.Index, e.Term}
	}
	if before.term > currentTerm && !found.AnyTerms {
		return fmt.Errorf("%w: entry %d has term %d, above the current term %d",
			ErrDisk, before.index, before.term, currentTerm)
	}
	l.entries = es[:len(es):len(es)]
	return nil
}
