package labtrace

import (
	"bytes"
	"encoding/gob"
	"io"
	"reflect"
	"strconv"
)

// logView is the log as the trace has shown it.
type logView struct {
	first   int // the index of entries[0]; 0 before the first observation
	entries []entry
}

func (v logView) at(index int) (entry, bool) {
	if index < v.first || index >= v.first+len(v.entries) {
		return entry{}, false
	}
	return v.entries[index-v.first], true
}

func (v logView) indexForService(serviceIndex int) (int, bool) {
	for i, e := range v.entries {
		if e.serviceIndex == serviceIndex && e.Command != "" {
			return v.first + i, true
		}
	}
	return 0, false
}

// logTracker follows a server's log across snapshots.
type logTracker struct {
	view     logView
	placed   placedLog   // where the log was at the last observation, without its slice
	lost     bool        // whether its indexes could not be worked out
	offers   map[int]int // the terms of the snapshots that leaders have sent, by index
	snapshot struct {
		data    []byte
		index   int // 0 if data is not in the tester's format
		command string
	}
}

// snapshotInterval is the tester's: it takes a snapshot after index 9, 19 and so on.
const snapshotInterval = 10

// snapshotAt gives the index of a command after which the current test took a snapshot, or 0 if there are several.
var snapshotAt = map[string]int{}

func noteApplied(command string, index int) {
	if (index+1)%snapshotInterval != 0 {
		return
	}
	if known, ok := snapshotAt[command]; ok && known != index {
		index = 0
	}
	snapshotAt[command] = index
}

// keepsHead is whether the student's log starts with a placeholder after a snapshot, once any server has shown that.
var keepsHead struct{ is, known bool }

// setSnapshot notes the snapshot in the persister, which locates the log whatever the student calls the offset. The
// tester's snapshot is its last index followed by all commands. In 2021, it was just the last command.
func (t *logTracker) setSnapshot(data []byte) {
	if len(data) == 0 || bytes.Equal(data, t.snapshot.data) {
		return
	}
	t.snapshot.data, t.snapshot.index, t.snapshot.command = append([]byte{}, data...), 0, ""
	var first int
	var commands []interface{}
	decoder := gob.NewDecoder(bytes.NewReader(data))
	if decoder.Decode(&first) != nil {
		return
	}
	if err := decoder.Decode(&commands); err == io.EOF {
		t.snapshot.command = strconv.Itoa(first)
		t.snapshot.index = snapshotAt[t.snapshot.command]
	} else if err == nil && first > 0 && first < len(commands) {
		t.snapshot.index, t.snapshot.command = first, commandOf(reflect.ValueOf(commands[first]))
	}
}

// placedLog is the student's slice of entries, with the indexes that they have in the paper's numbering.
type placedLog struct {
	slice  reflect.Value
	entry  entryLayout
	offset int // the last index in the snapshot, as far as it is known
	base   int // the index of slice[0]
	first  int // the index of the first real entry: base, or base+1 if slice[0] is a placeholder
}

func (p placedLog) last() int { return p.base + p.slice.Len() - 1 }

func (p placedLog) at(index int) entry { return p.entry.read(p.slice.Index(index - p.base)) }

func (p placedLog) termAt(index int) int {
	term, _ := p.entry.term.number(p.slice.Index(index - p.base))
	return term
}

// isZeroBased reports whether the first real entry has index 0 for the student.
func (s *Server) isZeroBased() bool {
	if own, ok := s.layout.snapshotIndex.number(s.raft); ok && s.log.snapshot.index > 0 {
		return own == s.log.snapshot.index-1 && s.layout.entry.serviceIndex == nil
	}
	if log := s.layout.log.in(s.raft); log.IsValid() && log.Len() > 0 && s.layout.entry.read(log.Index(0)).Term <= 0 {
		return false
	}
	commit, _ := s.layout.commit.number(s.raft)
	return commit == -1
}

// locateLog works out the indexes of the entries in memory. It changes nothing.
func (s *Server) locateLog() (placedLog, bool) {
	p := placedLog{slice: s.layout.log.in(s.raft), entry: s.layout.entry, offset: s.log.snapshot.index}
	if s.log.lost || !p.slice.IsValid() {
		return p, false
	}
	own, hasOffset := s.layout.snapshotIndex.number(s.raft)
	if hasOffset {
		p.offset = s.index(own)
		if own == 0 && s.log.snapshot.data == nil {
			p.offset = 0
		}
	}
	hasOffset = hasOffset || s.log.snapshot.index > 0 || s.log.snapshot.data == nil
	if p.slice.Len() == 0 {
		p.base, p.first = p.offset+1, p.offset+1
		return p, hasOffset
	}
	head := p.entry.read(p.slice.Index(0))
	isPlaceholder, ok := false, true
	if base, isNumbered := s.baseByIndexes(p); isNumbered {
		p.base = base
		isPlaceholder = head.Term <= 0 || base == 0 || base != p.offset+1
	} else {
		isPlaceholder, ok = s.isPlaceholder(head, p.offset)
		ok = ok && hasOffset
		if p.base = p.offset + 1; isPlaceholder {
			p.base = p.offset
		}
	}
	if p.first = p.base; isPlaceholder {
		p.first++
	}
	return p, ok
}

// baseByIndexes uses the entries' own index field. It trusts the last entry, because a placeholder's can be stale.
func (s *Server) baseByIndexes(p placedLog) (int, bool) {
	count := p.slice.Len()
	last, ok := p.entry.index.number(p.slice.Index(count - 1))
	base := last + s.shift - (count - 1)
	isStale := count == 1 && base < p.offset && p.entry.serviceIndex == nil
	return base, ok && base >= 0 && !isStale
}

// isPlaceholder decides whether the first entry in memory is at offset, the end of the snapshot, or just after it.
func (s *Server) isPlaceholder(head entry, offset int) (is, ok bool) {
	if head.Term <= 0 {
		return true, true
	}
	if offset == 0 {
		// A placeholder that has a term was there before any leader could have added it.
		known := s.log.placed
		return head.Command == "" && (known.first == 0 && len(s.raftState) == 0 || known.first > known.base), true
	}
	if known := s.log.placed; known.first > 0 && known.offset == offset {
		return known.first > known.base, true
	}
	before, hasBefore := s.log.view.at(offset)
	after, hasAfter := s.log.view.at(offset + 1)
	isBefore, isAfter := hasBefore && head == before, hasAfter && head == after
	if isBefore != isAfter {
		return isBefore, true
	}
	if keepsHead.known {
		return keepsHead.is, true
	}
	if hasBefore && head.Command != "" && head.Command == before.Command && head.Command != after.Command {
		return true, true // a conflicting entry that has been given the snapshot's term
	}
	switch head.Command {
	case "", "0", "-1", strconv.Itoa(offset - s.shift):
		term, hasTerm := s.layout.snapshotTerm.number(s.raft)
		return !hasTerm || head.Term <= term, true // otherwise it is a new leader's no-op
	}
	if s.log.snapshot.index == offset && s.log.snapshot.command != "" && !isBefore {
		return head.Command == s.log.snapshot.command, true
	}
	return false, false
}

// observeLog adds the part of the log that has changed to a line.
func (s *Server) observeLog(line fields) {
	if s.layout.log == nil || s.log.lost {
		return
	}
	p, ok := s.locateLog()
	if !ok {
		s.log.lost = true
		s.saved = s.persistent()
		warn("the log is not traced past its first snapshot; give each entry an Index field, or name the offset lastIncludedIndex")
		return
	}
	old := s.log.view
	from := s.firstChange(p)
	s.log.placed = placedLog{offset: p.offset, base: p.base, first: p.first}
	if p.offset > 0 {
		keepsHead.is, keepsHead.known = p.first > p.base, true
	}
	if p.first == old.first && from > p.last() && len(old.entries) == from-p.first {
		return
	}
	var entries []entry
	if p.first == old.first {
		entries = old.entries[:from-p.first]
	} else if p.first > 1 {
		line["snapshot"] = s.describeSnapshot(p)
	}
	for index := from; index <= p.last(); index++ {
		entries = append(entries, p.at(index))
	}
	s.log.view = logView{p.first, entries}
	line["first"], line["log"] = from, listOf(entries[from-p.first:])
}

// firstChange returns the first index at which the log differs from the last observation.
func (s *Server) firstChange(p placedLog) int {
	old := s.log.view
	if p.first != old.first {
		return p.first
	}
	end := p.first + len(old.entries)
	if p.last() < end {
		end = p.last() + 1
	}
	// Most critical sections leave the log alone. Only a handler overwrites entries and keeps the ones after them.
	if end > p.first && s.handlers == 0 && p.termAt(end-1) == old.entries[end-1-p.first].Term {
		return end
	}
	index := p.first
	for index < end && p.termAt(index) == old.entries[index-p.first].Term {
		index++
	}
	return index
}

func (s *Server) describeSnapshot(p placedLog) fields {
	index := p.first - 1
	term := s.log.offers[index]
	if known, ok := s.log.view.at(index); ok && term <= 0 {
		term = known.Term
	}
	if term <= 0 && p.first > p.base {
		term = p.termAt(p.base)
	}
	if term <= 0 && index == p.offset {
		term, _ = s.layout.snapshotTerm.number(s.raft)
	}
	if term <= 0 {
		return fields{"index": index}
	}
	return fields{"index": index, "term": term}
}
