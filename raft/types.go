package raft

import (
	"fmt"
	"strconv"
	"strings"
)

// NodeID identifies a server. IDs start at 1; 0 is None.
type NodeID uint64

// None means no server, e.g. no vote or no known leader.
const None NodeID = 0

// String returns the name for people and the wire: S1, S2, ...
func (id NodeID) String() string {
	if id == None {
		return "none"
	}
	return "S" + strconv.FormatUint(uint64(id), 10)
}

// MarshalText returns the name. For None it is empty, so that omitempty omits it.
func (id NodeID) MarshalText() ([]byte, error) { return []byte(id.String()), nil }

// UnmarshalText parses a name: S and a number from 1.
func (id *NodeID) UnmarshalText(text []byte) error {
	number, ok := strings.CutPrefix(string(text), "S")
	n, err := strconv.ParseUint(number, 10, 64)
	if !ok || err != nil || number[0] == '0' {
		return fmt.Errorf("raft: invalid server name %q; use S1, S2 and so on", text)
	}
	*id = NodeID(n)
	return nil
}

// Term is a period with at most one leader (§5.1). Terms start at 1; 0 means before the first term.
type Term uint64

// Index is a position in the log. The first entry has index 1; 0 means before the log.
type Index uint64

// Seq is the number of a write in Ready.Save, starting at 1.
type Seq uint64

// Micros is a time since the beginning of the run, or a duration, in microseconds of cluster time.
type Micros int64

// Never is a deadline that is never reached.
const Never Micros = 1<<63 - 1

// Role is the state of a server (§5.1, Figure 4).
type Role uint8

const (
	Follower Role = iota
	PreCandidate
	Candidate
	Leader
	// Learner receives the log but is not a voter in the configuration that it knows.
	Learner
)

var roleNames = [...]string{"follower", "preCandidate", "candidate", "leader", "learner"}

func (r Role) String() string { return roleNames[r] }

// EntryKind is the type of a log entry.
type EntryKind uint8

const (
	// Normal contains a command for the state machine.
	Normal EntryKind = iota
	// NoOp is the blank entry that a leader appends at the start of its term (§8).
	NoOp
	// ConfEntry contains a new configuration of the cluster (§6).
	ConfEntry
)

// Entry is a log entry. Its Data is immutable.
type Entry struct {
	Index Index
	Term  Term
	Kind  EntryKind
	Data  []byte
}

// HardState is Figure 2's "persistent state on all servers", without the log.
type HardState struct {
	CurrentTerm Term
	VotedFor    NodeID
}

// Snapshot replaces the log up to Index. It contains the state of the state machine after that entry and the
// configuration at that time (§7). It is immutable.
type Snapshot struct {
	Index Index
	Term  Term
	Conf  Conf
	Data  []byte
}

// Restored is the state on a server's disk at its start. The zero value is an empty disk.
type Restored struct {
	HardState HardState
	Snapshot  *Snapshot // nil if there is none
	Entries   []Entry   // the entries after the snapshot, without gaps; they may begin before its end

	// AnyTerms accepts entries whose terms no correct server writes. A server that has had Broken rules may have
	// written them, and starts again with them.
	AnyTerms bool
}

// ReadID identifies a read. IDs start at the time of the server's start, in microseconds. So they are unique
// across restarts, unless there is more than one read per microsecond.
type ReadID uint64

// Round is the number of a leader's round of AppendEntries, starting at 1 in each of its terms. Followers
// repeat it in their replies, which confirms that they still recognized the leader when they received that
// round.
type Round uint64
