package raft

// Leadership transfer (dissertation §3.10): the leader stops accepting commands, brings the target's log up to
// date, and tells it to start an election immediately. If this takes longer than an election timeout, it
// continues as leader.

type transfer struct {
	to       NodeID // None: no transfer in progress
	deadline Micros
	sent     bool // TimeoutNow has been sent
}

// TransferLeader transfers leadership to another voter. It fails with ErrNotLeader, ErrTarget, or
// ErrTransferring if a transfer to another server is in progress. The transfer itself may still fail.
func (n *Node) TransferLeader(now Micros, to NodeID) error {
	n.advance(now)
	switch {
	case n.role != Leader:
		return ErrNotLeader
	case n.leader.transfer.to != None:
		return ErrTransferring
	case to == n.id || !n.conf.IsVoter(to) || n.progressOf(to) == nil:
		return ErrTarget
	}
	n.leader.transfer = transfer{to: to, deadline: n.now + n.opt.ElectionTimeout[0]}
	n.traceTransfer(ReasonStarted, RuleTransferStopsProposals)
	n.transferIfReady()
	return nil
}

// transferIfReady tells the target to start an election as soon as it has the whole log, since it could not win
// before. From then on followers may vote although they hear from this leader, so the lease is void.
func (n *Node) transferIfReady() {
	t := &n.leader.transfer
	if t.to == None || t.sent {
		return
	}
	p := n.progressOf(t.to)
	if p == nil || !n.permits(RuleTransferToCaughtUp, p.match == n.log.lastIndex()) {
		return
	}
	t.sent = true
	n.leader.leaseVoid = true // RuleLeaseVoidAtTransfer
	n.send(&Message{Kind: TimeoutNow, To: t.to})
	n.traceTimeoutNowSent(p)
}

// abortTransfer ends a transfer that has taken too long. The leader accepts commands again.
func (n *Node) abortTransfer() {
	if n.broken(RuleTransferAborts) {
		n.leader.transfer.deadline = Never
		return
	}
	n.traceTransfer(ReasonAborted, RuleTransferAborts)
	n.leader.transfer = transfer{}
}

// resumeTransfer checks the time limit again after its rule was broken: the transfer may be overdue.
func (n *Node) resumeTransfer() {
	t := &n.leader.transfer
	if t.to != None && t.deadline == Never && !n.broken(RuleTransferAborts) {
		t.deadline = n.now
	}
}

// timeoutNow starts an election at the leader's request, without pre-votes.
func (n *Node) timeoutNow(m *Message) {
	if m.Term != n.currentTerm || n.role == Leader || !n.permits(RuleOnlyVotersCampaign, n.mayCampaign()) {
		return
	}
	n.traceTimeoutNowReceived(m.From, RuleTransferToCaughtUp)
	n.startElection(true)
}
