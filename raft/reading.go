package raft

import "slices"

// Linearizable reads without a log entry (§8, dissertation §6.4). The leader records its commitIndex, confirms
// that it was still the leader after the read began, and serves the read when that index is applied. It
// confirms its leadership by a round of AppendEntries that a majority answers (ReadIndex), or by a lease:
// followers that answered a round do not vote for another server for the minimum election timeout.

// ReadLevel is how a leader confirms its leadership for a read.
type ReadLevel uint8

const (
	// Linearizable reads are confirmed by a round that starts after the read.
	Linearizable ReadLevel = iota
	// Lease reads are served immediately while the lease is valid, otherwise like Linearizable.
	Lease
)

// Read is the result of a read request: it can be served, or it has failed.
type Read struct {
	ID    ReadID
	Index Index // the state machine has applied everything up to here
	OK    bool  // false: leadership was lost; retry
}

// reads contains the pending reads, whatever the role.
type reads struct {
	last    ReadID
	waiting []pendingRead // for a confirmation of leadership, or until their index is applied
}

type pendingRead struct {
	id ReadID
	// from is None for a read that this server will serve. On a leader it can be the follower that forwarded the
	// read, and on a follower the leader whose reply it waits for.
	from  NodeID
	index Index // set when known
	round Round // the round that confirms it
	stage readStage

	// For the tracer.
	early  bool // it had to wait for the leader's first commit in its term
	leased bool // confirmed by the lease
}

type readStage uint8

const (
	readEarly       readStage = iota // waits for the leader's first commit in its term
	readUnconfirmed                  // waits for a round
	readForwarded                    // waits for the leader's answer
	readConfirmed                    // waits until its index is applied
)

func (r *reads) clone() reads { return reads{r.last, slices.Clone(r.waiting)} }

// Read requests a read. When it can be served, Ready.Reads contains the returned id. A follower forwards the
// request to the leader, always at level Linearizable. If there is no answer, request the read again. Read
// fails with ErrNoLeader.
func (n *Node) Read(now Micros, level ReadLevel) (ReadID, error) {
	n.advance(now)
	r := &n.reads
	switch {
	case n.role == Leader:
		r.last++
		n.leadRead(pendingRead{id: r.last}, level)
	case n.Leader() != None:
		r.last++
		r.waiting = append(r.waiting, pendingRead{id: r.last, from: n.Leader(), stage: readForwarded})
		n.send(&Message{Kind: ReadIndex, To: n.Leader(), Read: r.last})
	default:
		return 0, ErrNoLeader
	}
	return r.last, nil
}

// leadRead handles a read as the leader.
func (n *Node) leadRead(read pendingRead, level ReadLevel) {
	if !n.permits(RuleReadOwnTermFirst, n.committedInTerm()) {
		read.stage, read.early = readEarly, true
		n.reads.waiting = append(n.reads.waiting, read)
		return
	}
	read.index = n.commitIndex
	leased := level == Lease && n.leaseHolds()
	if n.permits(RuleReadConfirmed, leased) {
		read.leased = leased
		n.confirmRead(&read, 0)
		if read.from == None {
			n.reads.waiting = append(n.reads.waiting, read)
		}
		return
	}
	read.stage, read.round = readUnconfirmed, n.wantRound()
	if n.broken(RuleReadRoundAfter) {
		read.round = n.leader.rounds.last()
	}
	n.reads.waiting = append(n.reads.waiting, read)
	n.roundsAnswered()
}

// startEarlyReads starts the reads that waited until the leader knew which entries are committed.
func (n *Node) startEarlyReads() {
	if len(n.reads.waiting) == 0 || !n.committedInTerm() {
		return
	}
	waiting := n.reads.waiting
	n.reads.waiting = nil
	for _, read := range waiting {
		if read.stage == readEarly {
			n.leadRead(read, Linearizable)
		} else {
			n.reads.waiting = append(n.reads.waiting, read)
		}
	}
}

// confirmRead marks a read as confirmed, by a round or, if round is 0, by the lease. If a follower requested it, the
// leader sends the index.
func (n *Node) confirmRead(read *pendingRead, round Round) {
	read.stage = readConfirmed
	if n.tracer != nil {
		n.traceRead(read, round)
	}
	if read.from != None {
		n.send(&Message{Kind: ReadIndexReply, To: read.from, Read: read.id, Index: read.index, Success: true})
	}
}

// traceRead reports how a read was confirmed, and whether it must still wait for its index to be applied.
func (n *Node) traceRead(read *pendingRead, round Round) {
	f := Fact{Kind: FactRead, Index: read.index, OwnIndex: n.lastApplied, Peer: read.from}
	f.Rule = n.decisive(RuleReadConfirmed, true)
	f.Also[0] = n.decisive(RuleReadOwnTermFirst, read.early)
	f.Also[1] = n.decisive(RuleReadApplied, read.from == None && read.index > n.lastApplied)
	switch {
	case round > 0:
		f.Match = Index(round)
		f.Next = Index(read.round)
		f.Also[2] = n.decisive(RuleReadRoundAfter, true)
	case !read.leased:
		f.Reason = ReasonUnproven
	default:
		span, drift := n.leaseSpan()
		f.Reason = ReasonLease
		f.Waited = n.now - n.leader.rounds.since
		f.Deadline = span - drift
		f.Span = span
		f.Also[2] = n.decisive(RuleLeaseFromSend, true)
		f.Also[3] = n.decisive(RuleLeaseDrift, drift > 0)
	}
	n.trace(f)
}

// readIndex handles a read request from a follower.
func (n *Node) readIndex(m *Message) {
	if n.role != Leader {
		n.send(&Message{Kind: ReadIndexReply, To: m.From, Read: m.Read})
		return
	}
	n.leadRead(pendingRead{id: m.Read, from: m.From}, Linearizable)
}

// readIndexReply handles the leader's answer to a forwarded read.
func (n *Node) readIndexReply(m *Message) {
	for i := range n.reads.waiting {
		read := &n.reads.waiting[i]
		if read.stage != readForwarded || read.id != m.Read || read.from != m.From {
			continue
		}
		if m.Success {
			read.stage = readConfirmed
			read.index = m.Index
			read.from = None
			if n.lastApplied < m.Index {
				n.traceReadWaiting(m, RuleReadApplied)
			}
			return
		}
		n.outbox.reads = append(n.outbox.reads, Read{ID: read.id})
		n.reads.waiting = slices.Delete(n.reads.waiting, i, i+1)
		return
	}
}

// failReads fails the reads that are not confirmed when the server's role changes.
func (n *Node) failReads() {
	n.reads.waiting = slices.DeleteFunc(n.reads.waiting, func(read pendingRead) bool {
		if read.stage == readConfirmed {
			return false
		}
		if read.from == None || read.stage == readForwarded {
			n.outbox.reads = append(n.outbox.reads, Read{ID: read.id})
		} else {
			n.send(&Message{Kind: ReadIndexReply, To: read.from, Read: read.id})
		}
		return true
	})
}

// releaseReads moves the confirmed reads whose index is applied to the outbox.
func (n *Node) releaseReads() {
	n.reads.waiting = slices.DeleteFunc(n.reads.waiting, func(read pendingRead) bool {
		if read.stage != readConfirmed || !n.permits(RuleReadApplied, read.index <= n.lastApplied) {
			return false
		}
		n.outbox.reads = append(n.outbox.reads, Read{read.id, read.index, true})
		return true
	})
}

// rounds counts a leader's rounds of AppendEntries, and records when the unanswered ones were sent.
//
// Invariant: answered <= count, and neither decreases.
type rounds struct {
	count    Round
	wanted   bool     // start one with the next Ready
	answered Round    // the latest round that a majority has answered
	first    Round    // the round of starts[0]
	starts   []Micros // when each round was sent
	since    Micros   // when round answered was sent
	valid    bool     // whether since is known
}

func (r *rounds) last() Round { return r.count }

func (r *rounds) begin(now Micros) {
	r.count++
	r.wanted = false
	if len(r.starts) == 0 {
		r.first = r.count
	}
	r.starts = append(r.starts, now)
}

// answer records that a majority has answered this round.
func (r *rounds) answer(round Round) {
	if round <= r.answered {
		return
	}
	r.answered = round
	if round >= r.first && int(round-r.first) < len(r.starts) {
		r.since, r.valid = r.starts[round-r.first], true
		r.starts = append(r.starts[:0], r.starts[round-r.first+1:]...)
		r.first = round + 1
	}
}

// forget ends the lease. Only later rounds can renew it.
func (r *rounds) forget() {
	r.starts, r.valid = r.starts[:0], false
	r.first = r.count + 1
}

func (r *rounds) clone() rounds {
	c := *r
	c.starts = slices.Clone(r.starts)
	return c
}

// wantRound requests a round and returns its number. All reads until the next Ready share it.
func (n *Node) wantRound() Round {
	n.leader.rounds.wanted = true
	return n.leader.rounds.count + 1
}

// roundsAnswered finds the latest round that a majority has answered, and confirms the reads that waited for
// it.
func (n *Node) roundsAnswered() {
	r := &n.leader.rounds
	if r.answered == r.count && len(n.reads.waiting) == 0 {
		return // a majority has already answered the latest round
	}
	round := Round(n.majorityReached(roundAnswered, Index(r.count)))
	r.answer(round)
	for i := 0; i < len(n.reads.waiting); i++ {
		read := &n.reads.waiting[i]
		if read.stage != readUnconfirmed || !n.permits(RuleReadRoundAfter, round >= read.round) {
			continue
		}
		n.confirmRead(read, round) // RuleReadConfirmed
		if read.from != None {
			n.reads.waiting = slices.Delete(n.reads.waiting, i, i+1)
			i--
		}
	}
}

// leaseHolds reports whether the lease is valid. A follower that has answered a round does not vote for another
// server until the minimum election timeout has passed (dissertation §6.4.1). The lease therefore starts when
// the round was sent, and it is shortened by the possible clock drift. It becomes void when this leader itself
// requests an election for a transfer.
func (n *Node) leaseHolds() bool {
	if !n.opt.LeaderLease {
		return false
	}
	r := &n.leader.rounds
	span, drift := n.leaseSpan()
	if !n.permits(RuleLeaseFromSend, r.valid && n.now < r.since+span) {
		return false
	}
	forever := n.broken(RuleLeaseFromSend) // until a quorum check deposes the leader
	return n.permits(RuleLeaseDrift, forever || n.now < r.since+span-drift) &&
		n.permits(RuleLeaseVoidAtTransfer, !n.leader.leaseVoid)
}

// leaseSpan returns the duration of a lease with perfect clocks, and how much the possible clock drift shortens
// it.
func (n *Node) leaseSpan() (span, drift Micros) {
	span = n.opt.ElectionTimeout[0]
	return span, Micros((int64(span)*n.opt.ClockDrift + 999_999) / 1_000_000)
}

// lease returns the state of the lease.
func (n *Node) lease() LeaseState {
	r := &n.leader.rounds
	if !n.opt.LeaderLease || n.role != Leader || !r.valid {
		return LeaseState{Void: n.leader.leaseVoid}
	}
	span, drift := n.leaseSpan()
	return LeaseState{Until: r.since + span - drift, Void: n.leader.leaseVoid}
}
