package search

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftplayground/raft"
)

// Verb is what a Step does. Each is one letter of the notation.
type Verb byte

const (
	// Timeout: TA, A's election timer expires.
	Timeout Verb = 'T'
	// Beat: HA, A's heartbeat timer expires.
	Beat Verb = 'H'
	// Crash: XA, A crashes before its latest write finishes, and restarts.
	Crash Verb = 'X'
	// Restart: RA, A crashes after all its writes finish, and restarts.
	Restart Verb = 'R'
	// Propose: PA, a client's write reaches A. PA+ leaves a copy of the request in flight.
	Propose Verb = 'P'
	// Again: pA, a request in flight reaches A.
	Again Verb = 'p'
	// ReadAt: QA, a client's read reaches A.
	ReadAt Verb = 'Q'
	// LeaseRead: LA, a client's lease read reaches A.
	LeaseRead Verb = 'L'
	// Snapshot: SA, A takes a snapshot.
	Snapshot Verb = 'S'
	// Change: CA={AB}, A changes the configuration. Learners are lowercase. CA={ABC+ADE} goes from ABC
	// to ADE through a joint configuration.
	Change Verb = 'C'
	// Transfer: GA>B, A hands its leadership over to B.
	Transfer Verb = 'G'
	// Drift: DA=1.1, A's clock runs at 1.1 times true time from now on.
	Drift Verb = 'D'
	// Wait: +100, 100 milliseconds pass.
	Wait Verb = '+'
	// Deliver: vA>B, the oldest RequestVote from A reaches B; vA>B#2 the next oldest; vA>B+ leaves a
	// copy in flight. See messageLetters for the letter of each message type.
	Deliver Verb = 'm'
)

// Step is one step of a schedule.
type Step struct {
	Verb   Verb
	Server raft.NodeID // the server that acts, or a message's sender
	To     raft.NodeID // Deliver, Transfer
	Type   Type        // Deliver
	Nth    int         // Deliver: 0 is the oldest
	Keep   bool        // Deliver, Propose
	Millis int         // Wait
	Conf   raft.Conf   // Change
	Rate   float64     // Drift
}

// String returns the step in the notation.
func (s Step) String() string {
	var b strings.Builder
	switch s.Verb {
	case Wait:
		return "+" + strconv.Itoa(s.Millis)
	case Deliver:
		b.WriteByte(letterOf(s.Type))
	default:
		b.WriteByte(byte(s.Verb))
	}
	b.WriteByte(letter(s.Server))
	switch s.Verb {
	case Deliver, Transfer:
		b.WriteByte('>')
		b.WriteByte(letter(s.To))
		if s.Nth > 0 {
			fmt.Fprintf(&b, "#%d", s.Nth+1)
		}
	case Change:
		b.WriteString("={")
		if s.Conf.Joint() {
			b.WriteString(letters(s.Conf.Outgoing, 'A') + "+")
		}
		b.WriteString(letters(s.Conf.Voters, 'A') + letters(s.Conf.Learners, 'a') + "}")
	}
	if s.Verb == Drift {
		b.WriteString("=" + strconv.FormatFloat(s.Rate, 'f', -1, 64))
	}
	if s.Keep {
		b.WriteByte('+')
	}
	return b.String()
}

func letter(id raft.NodeID) byte { return 'A' + byte(id-1) }

func letters(ids []raft.NodeID, first byte) string {
	var b strings.Builder
	for _, id := range ids {
		b.WriteByte(first + byte(id-1))
	}
	return b.String()
}

// Format writes a schedule.
func Format(steps []Step) string {
	words := make([]string, len(steps))
	for i := range steps {
		words[i] = steps[i].String()
	}
	return strings.Join(words, " ")
}

// mentions reports whether a step involves a server.
func (s *Step) mentions(id raft.NodeID) bool {
	return s.Server == id || s.To == id || slices.Contains(s.Conf.Members(), id)
}
