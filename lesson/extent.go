package lesson

import (
	"bytes"
	"slices"

	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// An Extent is everything that the servers store at some time in a step. The player lays out its table for that, so the table
// holds still from card to card.
type Extent struct {
	Servers int `json:"servers"`
	// Base is the last index that every server has compacted throughout the step, and Last is the end of the longest log.
	Base raft.Index `json:"base"`
	Last raft.Index `json:"last"`
	// Entries has each distinct entry once. Of a long run, it has only the first ones.
	Entries sim.LogState `json:"entries"`
	// Violates says whether a safety property is violated.
	Violates bool `json:"violates,omitempty"`
}

// maxExtentEntries is more than the widest table can show.
const maxExtentEntries = 64

func (x *Extent) addState(state sim.State) {
	x.Violates = x.Violates || len(state.Violations) > 0
	for i, s := range state.Servers {
		var base raft.Index
		if s.Snapshot != nil {
			base = s.Snapshot.LastIncludedIndex
		}
		if x.Servers == 0 || base < x.Base {
			x.Base = base
		}
		x.Servers, x.Last = max(x.Servers, i+1), max(x.Last, base)
		x.addEntries(s.Log)
	}
}

func (x *Extent) addEntries(entries []raft.Entry) {
	for _, e := range entries {
		x.Last = max(x.Last, e.Index)
		isSame := func(known raft.Entry) bool {
			return known.Index == e.Index && known.Term == e.Term && bytes.Equal(known.Data, e.Data)
		}
		if len(x.Entries) < maxExtentEntries && !slices.ContainsFunc(x.Entries, isSame) {
			x.Entries = append(x.Entries, e)
		}
	}
}
