package sim

import (
	"fmt"
	"slices"

	"raftplayground/raft"
)

// logWriter writes the logs of several servers as JSON. Since they are nearly equal, it remembers the last log and the
// positions of its entries in the text, and copies what the next one has in common with it.
type logWriter struct {
	entry       func([]byte, *raft.Entry) ([]byte, error) // appends one entry
	log         []raft.Entry
	starts      []int
	spareStarts []int // memory for the next starts
}

func (w *logWriter) append(b []byte, log []raft.Entry) ([]byte, error) {
	starts := slices.Grow(w.spareStarts[:0], len(log)+1)[:len(log)+1]
	b = append(b, '[')
	for i := 0; i < len(log); {
		starts[i] = len(b)
		before, n := w.find(log[i:])
		if n == 0 {
			var err error
			if b, err = w.entry(b, &log[i]); err != nil {
				return b, fmt.Errorf("log: entry %d: %w", log[i].Index, err)
			}
			b = append(b, ',')
			i++
			continue
		}
		from := w.starts[before]
		for j := range n {
			starts[i+j] = len(b) + w.starts[before+j] - from
		}
		b = append(b, b[from:w.starts[before+n]]...)
		b[len(b)-1] = ',' // the last entry has no comma after it
		i += n
	}
	starts[len(log)] = len(b)
	w.log = log
	w.starts, w.spareStarts = starts, w.starts
	if len(log) > 0 {
		b[len(b)-1] = ']' // replace the comma
		return b, nil
	}
	return append(b, ']'), nil
}

// find returns the position at which log begins in the previous one, and how many entries they have in common from
// there.
func (w *logWriter) find(log []raft.Entry) (at, n int) {
	if len(w.log) == 0 || log[0].Index < w.log[0].Index {
		return 0, 0
	}
	from := log[0].Index - w.log[0].Index
	if from >= raft.Index(len(w.log)) {
		return 0, 0
	}
	held := w.log[from:]
	if &held[0] == &log[0] { // same memory
		return int(from), min(len(held), len(log))
	}
	for n < min(len(held), len(log)) && log[n].Same(&held[n]) {
		n++
	}
	return int(from), n
}

// writtenEntry writes an entry in the format of events and states.
func writtenEntry(b []byte, e *raft.Entry) ([]byte, error) { return AppendEntryJSON(b, e), nil }
