package raft

// FactKind is the kind of a Fact. The comments list the fields that are set.
type FactKind uint8

const (
	// FactRule: a rule was evaluated. Rule, Holds, Broken.
	FactRule FactKind = iota
	// FactTimerSet: a timer was started. Timer, Deadline; Peer is the leader whose message restarted it.
	FactTimerSet
	// FactTimerFired: a timer has expired. Timer, Waited, Reason.
	FactTimerFired
	// FactTimerStopped: a timer was stopped. Timer.
	FactTimerStopped
	// FactTerm: the server has entered a new term. FromTerm, Term, Peer, Reason; VotedFor is its vote in the
	// old term.
	FactTerm
	// FactRole: the role has changed. FromRole, Role, Term, Peer, Reason; Servers are the votes of an elected
	// leader.
	FactRole
	// FactFollow: the server recognizes Peer as the leader of Term.
	FactFollow
	// FactVote: the server has decided on Peer's vote request. Granted, Reason, VotedFor, the last position of
	// the candidate (Index, LogTerm) and of the server (OwnIndex, OwnTerm).
	FactVote
	// FactTally: a candidate has counted Peer's answer. Granted, Servers (its votes so far), and the majority:
	// Needed, Voters. In a joint configuration these are for the new voters, of which Have agree, and Outgoing
	// is for the old ones.
	FactTally
	// FactRefused: AppendEntries from Peer was refused. Term, Index and LogTerm (prevLog), OwnTerm, Reason.
	FactRefused
	// FactAppend: Entries were appended. Reason. If a leader changes the configuration, Index is that of the
	// previous configuration and OwnIndex is commitIndex.
	FactAppend
	// FactTruncate: the server has removed its entries from Index to OwnIndex. OwnTerm, LogTerm (the leader's),
	// Peer. Broken is set if any rule is broken, because then the entries may have been committed.
	FactTruncate
	// FactProgress: the leader has updated its information about Peer. Next, Match, Reason.
	FactProgress
	// FactCommit: commitIndex is now Index, an entry of Term. Reason; on a leader Servers that hold the entry
	// and Needed, Voters, Have and Outgoing as above. OwnTerm is set if the entry is not of the leader's term,
	// which requires a broken rule. On a follower, Next is the leader's commitIndex if that is higher, and
	// OwnIndex the follower's last entry if a snapshot ends before it.
	FactCommit
	// FactIgnored: a RequestVote from Peer for Term, or its vote or its answer to AppendEntries in that term, was
	// ignored. Reason, OwnTerm.
	FactIgnored
	// FactTransfer: leadership is being transferred to Peer. Reason is the current stage.
	FactTransfer
	// FactConf: Conf, the entry at Index, is in force. Granted: it is also committed.
	FactConf
	// FactSnapshot: a snapshot up to Index, of LogTerm, was taken.
	FactSnapshot
	// FactInstalled: a leader's snapshot up to Index, of LogTerm, has replaced state and log. The log now ends
	// at OwnIndex.
	FactInstalled
	// FactRead: a read at Index is confirmed. Peer is the follower that requested it, if any; OwnIndex is the
	// last applied entry. If a round confirmed it, Match is the round that a majority has answered, and Next
	// the first one after the read began. If the lease did: Waited is the time since its round was sent,
	// Deadline the lease's duration, and Span its duration with perfect clocks. Reason is unproven if the rule
	// is broken, and told on a follower that has not applied the index from the leader Peer yet.
	FactRead
	// FactImpossible: a message from Peer, of Term, was refused because no correct server can have sent it.
	FactImpossible
)

// Reason is the cause of a Fact, for kinds with several causes.
type Reason uint8

const (
	NoReason Reason = iota
	ReasonExpired
	ReasonForced
	ReasonCampaign
	ReasonHigherTerm
	ReasonWon
	ReasonLeaderSeen
	ReasonSelf
	ReasonFirst
	ReasonAgain
	ReasonOldTerm
	ReasonAlreadyVoted
	ReasonLogOlder
	ReasonGap
	ReasonConflict
	ReasonLeader
	ReasonFollower
	ReasonSent
	ReasonAcked
	ReasonBacktrack
	ReasonCounted
	ReasonLearned
	ReasonLed
	ReasonWould
	ReasonNoQuorum
	ReasonRemoved
	ReasonConf
	ReasonSnapshot
	ReasonStarted
	ReasonTold
	ReasonAborted
	ReasonLease
	ReasonUnproven
	ReasonOldAnswer
)

var reasonNames = [...]string{
	NoReason: "", ReasonExpired: "expired", ReasonForced: "forced", ReasonCampaign: "campaign",
	ReasonHigherTerm: "higherTerm", ReasonWon: "won", ReasonLeaderSeen: "leaderSeen", ReasonSelf: "self",
	ReasonFirst: "first", ReasonAgain: "again", ReasonOldTerm: "oldTerm", ReasonAlreadyVoted: "alreadyVoted",
	ReasonLogOlder: "logOlder", ReasonGap: "gap", ReasonConflict: "conflict", ReasonLeader: "leader",
	ReasonFollower: "follower", ReasonSent: "sent", ReasonAcked: "acked", ReasonBacktrack: "backtrack",
	ReasonCounted: "counted", ReasonLearned: "learned",
	ReasonLed: "led", ReasonWould: "would", ReasonNoQuorum: "noQuorum", ReasonRemoved: "removed", ReasonConf: "conf",
	ReasonSnapshot: "snapshot", ReasonStarted: "started", ReasonTold: "told", ReasonAborted: "aborted",
	ReasonLease: "lease", ReasonUnproven: "unproven", ReasonOldAnswer: "oldAnswer",
}

func (r Reason) String() string { return reasonNames[r] }

// Timer identifies one of a server's timers.
type Timer uint8

const (
	ElectionTimer Timer = iota
	HeartbeatTimer
	QuorumTimer // of a leader with CheckQuorum
)

var timerNames = [...]string{"election", "heartbeat", "quorum"}

func (t Timer) String() string { return timerNames[t] }

// Fact is something that a Node did or decided, as a flat record without text. FactKind documents which fields
// are set. Rule is the rule that decided, and Also are further rules without which the result would have been
// different. Broken is set if the server did this only because a rule is broken.
type Fact struct {
	Kind     FactKind
	Reason   Reason
	Rule     Rule
	Also     [4]Rule // in a fixed order for each kind; unused elements are NoRule
	Role     Role
	FromRole Role
	Timer    Timer
	Progress ProgressState
	Message  MessageKind // FactVote: RequestVote or PreVote; 0 for its own vote
	Holds    bool
	Broken   bool
	Granted  bool
	Peer     NodeID
	VotedFor NodeID
	Term     Term
	FromTerm Term
	LogTerm  Term
	OwnTerm  Term
	Index    Index
	OwnIndex Index
	Next     Index
	Match    Index
	Deadline Micros
	Waited   Micros
	Span     Micros
	Majority
	Outgoing Majority // of the outgoing voters in a joint configuration; otherwise zero
	Entries  []Entry
	Servers  []NodeID
	Conf     *Conf
}

// Majority describes the votes in one configuration: Have of the Needed votes, out of Voters. Have is only set
// in a joint configuration; otherwise it is the number of Servers in the fact.
type Majority struct{ Have, Needed, Voters int }

// Tracer observes everything that a Node does, in order, while it happens. The Fact and everything it points to
// are only valid during the call. A Tracer must not call the Node.
type Tracer interface {
	Trace(*Fact)
}

// blank returns the Node's reusable fact. Filling it in place avoids a copy for the most frequent kinds.
func (n *Node) blank(k FactKind) *Fact {
	n.fact = Fact{Kind: k}
	return &n.fact
}

// trace reports a fact. It copies it into the Node to avoid an allocation. Without a tracer it costs one
// branch.
func (n *Node) trace(f Fact) {
	if n.tracer != nil {
		n.fact = f
		n.tracer.Trace(&n.fact)
	}
}
