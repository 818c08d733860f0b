package raft

// CheckQuorum (dissertation §6.2) makes a leader step down if it can't reach a majority. Its counterpart is
// leader stickiness (§4.2.3): servers that hear from a leader ignore candidates. One does not work without the
// other: followers would stick to a leader that can't hear them.

// startQuorumChecks starts the quorum timer if the option is on, and stops it otherwise.
func (n *Node) startQuorumChecks() {
	if !n.opt.CheckQuorum {
		n.stopTimer(&n.quorumTimer, QuorumTimer)
	} else if n.quorumTimer.Deadline == Never {
		n.setTimer(&n.quorumTimer, QuorumTimer, n.opt.ElectionTimeout[0])
	}
}

// checkQuorum makes the leader step down unless a majority has answered since the last check.
func (n *Node) checkQuorum() {
	if !n.permits(RuleCheckQuorum, n.majorityReached(wasHeard, 1) > 0) {
		n.becomeResting(None, ReasonNoQuorum, RuleCheckQuorum)
		return
	}
	for i := range n.leader.peers {
		n.leader.peers[i].heard = false
	}
	n.setTimer(&n.quorumTimer, QuorumTimer, n.opt.ElectionTimeout[0])
}

// ignoresWhileLed reports whether to ignore a vote request because this server has heard from a leader within
// the minimum election timeout. It then neither votes nor adopts the candidate's term. An exception is an
// election that the leader itself has requested for a leadership transfer (§3.10).
func (n *Node) ignoresWhileLed(m *Message) bool {
	if m.Kind != RequestVote || m.Term <= n.currentTerm || !n.opt.CheckQuorum {
		return false
	}
	if n.permits(RuleVoteWhileLed, m.Transfer || !n.hearsLeader()) {
		return false
	}
	n.traceIgnoredCandidate(m)
	return true
}

// hearsLeader reports whether this server leads or has heard from the leader within the minimum election
// timeout.
func (n *Node) hearsLeader() bool {
	return n.role == Leader || n.now < n.heard+n.opt.ElectionTimeout[0]
}
