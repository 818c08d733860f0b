package raft

import (
	"bytes"

	"raftplayground/raft/memory"
)

// SharedEntries returns entries equal to es that use the memory of the log held, if that contains the same
// entries; otherwise es itself. With it, long-lived states of one run can share a single array instead of one
// for each server and moment.
func SharedEntries(es, held []Entry) []Entry {
	if len(es) == 0 || len(held) == 0 || es[0].Index < held[0].Index {
		return es
	}
	from := es[0].Index - held[0].Index
	to := from + Index(len(es))
	if to > Index(len(held)) {
		return es
	}
	part := held[from:to:to]
	if &part[0] == &es[0] {
		return es
	}
	for i := len(es) - 1; i >= 0; i-- { // logs usually differ near their ends
		if !es[i].Same(&part[i]) {
			return es
		}
	}
	return part
}

// Same reports whether two entries are equal in all fields.
func (e *Entry) Same(f *Entry) bool {
	return e.Index == f.Index && e.Term == f.Term && e.Kind == f.Kind && bytes.Equal(e.Data, f.Data)
}

// ShareLog makes the Node use the memory of another log for equal entries: see SharedEntries. It is for
// long-lived clones and does not change the Node's behavior.
func (n *Node) ShareLog(held []Entry) {
	n.log.entries = SharedEntries(n.log.entries, held)
	for i := range n.outbox.messages {
		m := &n.outbox.messages[i]
		m.Entries = SharedEntries(m.Entries, held)
	}
}

// Memory adds the memory of the Node's log and snapshot, and an estimate for the rest.
func (n *Node) Memory(l *memory.Ledger) {
	const rest = 1024 // a leader's peers, configurations, pending writes
	l.Add(memory.SizeOf[Node]() + rest)
	memory.AddSlice(l, n.log.entries)
	memory.AddSlice(l, n.disk.withheld)
	if n.snapshot != nil {
		memory.AddSlice(l, n.snapshot.Data)
	}
}
