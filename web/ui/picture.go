package ui

import (
	"slices"
	"strconv"
	"strings"

	"raftplayground/raft/sim"
	"raftplayground/web/i18n"
)

// picture is the part of a keyframe that the page shows without JavaScript.
type picture struct {
	Now     int64       `json:"now"`
	Servers []server    `json:"servers"`
	Cuts    [][2]string `json:"cuts"`
	Broken  []string    `json:"broken"` // the rules that are turned off

	Algorithm sim.Algorithm `json:"algorithm"`

	lessonStep string // the current step of the lesson; empty if the session has none
}

type server struct {
	Server      string   `json:"server"`
	Status      string   `json:"status"`
	Role        string   `json:"role"`
	CurrentTerm uint64   `json:"currentTerm"`
	VotedFor    string   `json:"votedFor"`
	CommitIndex uint64   `json:"commitIndex"`
	Chosen      []uint64 `json:"chosen"` // in Multi-Paxos: the slots after a gap that are known to be chosen
	LastApplied uint64   `json:"lastApplied"`
	Snapshot    struct {
		LastIncludedIndex int    `json:"lastIncludedIndex"`
		LastIncludedTerm  uint64 `json:"lastIncludedTerm"`
	} `json:"snapshot"` // replaces the entries before Log
	Log   []entry `json:"log"`
	Peers map[string]struct {
		NextIndex  int `json:"nextIndex"`
		MatchIndex int `json:"matchIndex"`
	} `json:"peers"` // for leaders
	conflict uint64 // the first index at which Log conflicts with the others; 0: none. See compare.
}

type entry struct {
	Index uint64 `json:"index"`
	Term  uint64 `json:"term"`
	Type  string `json:"type"`
	Data  struct {
		Key    string `json:"key"`
		Value  string `json:"value"`
		Expect string `json:"expect"`
	} `json:"data"`
}

// gap is the type of an entry that stands for a slot in which a server of Multi-Paxos has accepted nothing.
const gap = "gap"

// maxShown is how many entries of a log are shown, counted from the end. The script starts with the same number.
const maxShown = 24

// indexes returns the columns of the log table: one more than the longest log, and at least a few.
func (p picture) indexes() []int {
	const fewest = 6
	last := fewest
	for _, s := range p.Servers {
		last = max(last, s.lastIndex()+1)
	}
	indexes := make([]int, 0, maxShown)
	for i := max(1, last-maxShown+1); i <= last; i++ {
		indexes = append(indexes, i)
	}
	return indexes
}

// compacted returns how many visible columns are covered by the server's snapshot.
func (p picture) compacted(s server) int {
	indexes := p.indexes()
	return min(len(indexes), s.Snapshot.LastIncludedIndex-indexes[0]+1)
}

// leader returns the leader of the highest term.
func (p picture) leader() (leader server, found bool) {
	for _, s := range p.Servers {
		if s.Role == "leader" && (!found || s.CurrentTerm > leader.CurrentTerm) {
			leader, found = s, true
		}
	}
	return leader, found
}

// compare finds the first conflict in each log with the committed entries or, after those, with the log of the leader of the
// highest term. The script marks the same conflicts.
func (p picture) compare() {
	if p.Algorithm != sim.Raft {
		return // the same value may have been accepted with different ballots
	}
	leader, _ := p.leader()
	furthest := leader
	for _, s := range p.Servers {
		if s.CommitIndex > furthest.CommitIndex {
			furthest = s
		}
	}
	for i := range p.Servers {
		s := &p.Servers[i]
		for _, e := range s.Log {
			expected := &leader
			if e.Index <= furthest.CommitIndex {
				expected = &furthest
			}
			if other, ok := expected.entry(int(e.Index)); ok && other.Term != e.Term {
				s.conflict = e.Index
				break
			}
		}
	}
}

// marks returns the signs for the leader's matchIndex and nextIndex of s.
func (p picture) marks(s server, index int) string {
	leader, _ := p.leader()
	known, ok := leader.Peers[s.Server]
	if !ok {
		return ""
	}
	marks := ""
	if known.MatchIndex == index {
		marks += "▲"
	}
	if known.NextIndex == index {
		marks += "►"
	}
	return marks
}

// look returns the class of an entry's cell. The script uses the same.
func (s server) look(e entry) string {
	classes := []string{"log-entry", e.colour(), "uncommitted"}
	if s.committed(e) {
		classes[2] = "committed"
	}
	if e.Index <= s.LastApplied {
		classes = append(classes, "applied")
	}
	return strings.Join(classes, " ")
}

// committed reports whether the server knows that an entry is committed.
func (s server) committed(e entry) bool {
	return e.Index <= s.CommitIndex || slices.Contains(s.Chosen, e.Index)
}

func (s server) entryTitle(p *i18n.Printer, e entry) string {
	if e.Type == gap {
		return p.T("ui.log.cellGap", i18n.A("server", s.Server), i18n.A("index", e.Index))
	}
	about := []i18n.Arg{i18n.A("text", e.text(p)), i18n.A("index", e.Index), i18n.A("term", e.Term)}
	title := p.T("ui.log.cell", about...)
	if s.committed(e) {
		title = p.T("ui.log.cellCommitted", about...)
	}
	if e.Index <= s.LastApplied {
		title = p.T("ui.log.cellApplied", about...)
	}
	if s.conflicts(e) {
		title += p.T("ui.ring.comma") + p.T("ui.log.conflicts")
	}
	return title
}

// cuts lists the cut links: "S1 – S2" in both directions, "S1 → S2" in one.
func (p picture) cuts() string {
	var texts []string
	for _, c := range p.Cuts {
		from, to := c[0], c[1]
		if !slices.Contains(p.Cuts, [2]string{to, from}) {
			texts = append(texts, from+" → "+to)
		} else if from < to {
			texts = append(texts, from+" – "+to)
		}
	}
	return strings.Join(texts, " · ")
}

// clock formats the time in whole milliseconds.
func (p picture) clock() string { return strconv.FormatInt(p.Now/1000, 10) + " ms" }

func (s server) lastIndex() int { return s.Snapshot.LastIncludedIndex + len(s.Log) }

func (s *server) entry(index int) (entry, bool) {
	i := index - s.Snapshot.LastIncludedIndex - 1
	if i < 0 || i >= len(s.Log) {
		return entry{}, false
	}
	return s.Log[i], true
}

func (s server) snapshotText(p *i18n.Printer) string {
	return p.T("ui.log.snapshotShort", i18n.A("index", s.Snapshot.LastIncludedIndex))
}

func (s server) snapshotTitle(p *i18n.Printer) string {
	return p.T("ui.log.snapshot", i18n.A("index", s.Snapshot.LastIncludedIndex), i18n.A("term", s.Snapshot.LastIncludedTerm))
}

// standing returns the server's role, or says that it has none.
func (s server) standing(p *i18n.Printer) string {
	switch s.Status {
	case "crashed":
		return p.T("ui.status.crashed")
	case "frozen":
		return p.T("ui.status.frozen")
	}
	return p.T("role." + s.Role)
}

func (s server) vote(p *i18n.Printer) string {
	if s.VotedFor == "" {
		return p.T("ui.none")
	}
	return s.VotedFor
}

func (s server) logText(p *i18n.Printer) string {
	if s.lastIndex() == 0 {
		return p.T("ui.table.empty")
	}
	texts := make([]string, 0, maxShown+1)
	if s.Snapshot.LastIncludedIndex > 0 {
		texts = append(texts, s.snapshotText(p))
	}
	if len(s.Log) > maxShown {
		texts = append(texts, "…")
	}
	for _, e := range s.Log[max(0, len(s.Log)-maxShown):] {
		texts = append(texts, p.T("ui.table.entry", i18n.A("text", e.text(p)), i18n.A("term", e.Term)))
	}
	return strings.Join(texts, " · ")
}

// conflicts reports whether e is at or after the first conflict.
func (s server) conflicts(e entry) bool { return s.conflict != 0 && e.Index >= s.conflict }

// text describes an entry's command in few characters: x=3.
func (e entry) text(p *i18n.Printer) string { return e.lines(p, p.T("ui.ring.comma")) }

func (e entry) lines(p *i18n.Printer, separator string) string {
	return strings.Join(p.EntryLines(e.Type, e.Data.Key, e.Data.Value, e.Data.Expect), separator)
}

// number returns the term as the page shows it; empty for a gap.
func (e entry) number(p *i18n.Printer) string {
	if e.Type == gap {
		return ""
	}
	if whole := p.T("ui.ring.term", i18n.A("term", e.Term)); len([]rune(whole)) <= 7 && !strings.Contains(whole, ".") {
		return whole
	}
	return p.T("ui.log.number", i18n.A("term", e.Term))
}

// colour returns the class for the colour of the entry's term. The script uses the same.
func (e entry) colour() string {
	const colours = 6
	return "t" + strconv.FormatUint((e.Term-1)%colours+1, 10)
}
