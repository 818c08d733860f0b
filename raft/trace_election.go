package raft

import (
	"slices"

	"raftplayground/raft/quorum"
)

// The functions in this file and in trace_log.go report facts to the Tracer. They decide nothing, so package source
// skips both files. A caller passes the rule as an argument if the page should show that call for the rule.
//
// They read the Node's state, so call them after the change that they report, unless a comment says otherwise.

func (n *Node) traceTimerStopped(name Timer) {
	n.trace(Fact{Kind: FactTimerStopped, Timer: name})
}

// traceElectionTimeout must be called before the timer restarts.
func (n *Node) traceElectionTimeout(why Reason, rule Rule) {
	n.trace(Fact{
		Kind:   FactTimerFired,
		Timer:  ElectionTimer,
		Waited: n.now - n.electionTimer.Set,
		Reason: why,
		Rule:   rule,
		Also:   [4]Rule{n.decisive(RuleOnlyVotersCampaign, !n.mayCampaign())},
	})
}

// traceHeartbeatTimeout requires a tracer, and must be called before the timer restarts.
func (n *Node) traceHeartbeatTimeout(rule Rule) {
	f := n.blank(FactTimerFired)
	f.Timer = HeartbeatTimer
	f.Waited = n.now - n.heartbeatTimer.Set
	f.Reason = ReasonExpired
	f.Rule = rule
	n.tracer.Trace(f)
}

func (n *Node) traceCampaignTerm() {
	n.trace(Fact{
		Kind:     FactTerm,
		FromTerm: n.currentTerm - 1,
		Term:     n.currentTerm,
		Reason:   ReasonCampaign,
		Rule:     RuleStartElection,
	})
}

func (n *Node) traceHigherTerm(m *Message, oldTerm Term, oldVote NodeID) {
	n.trace(Fact{
		Kind:     FactTerm,
		FromTerm: oldTerm,
		Term:     m.Term,
		Peer:     m.From,
		VotedFor: oldVote,
		Reason:   ReasonHigherTerm,
		Rule:     RuleHigherTerm,
		Also: [4]Rule{
			n.decisive(RuleKeepVoteInTerm, oldVote != None),
			n.decisive(RulePreVoteAdoptsTerm, m.Kind == PreVoteReply),
		},
	})
}

func (n *Node) traceRoleChange(was Role, peer NodeID, why Reason, rule Rule) {
	n.trace(Fact{
		Kind:     FactRole,
		FromRole: was,
		Role:     n.role,
		Term:     n.currentTerm,
		Peer:     peer,
		Reason:   why,
		Rule:     rule,
	})
}

func (n *Node) tracePreCandidacy(was Role, rule Rule) {
	n.trace(Fact{
		Kind:     FactRole,
		FromRole: was,
		Role:     PreCandidate,
		Term:     n.currentTerm,
		Reason:   ReasonCampaign,
		Rule:     rule,
		Also:     [4]Rule{n.decisive(RulePreVoteChangesNothing, true)},
	})
}

func (n *Node) traceCandidacy(was Role) {
	n.traceRoleChange(was, None, ReasonCampaign, RuleStartElection)
}

func (n *Node) traceElected(was Role, granted []NodeID, rule Rule) {
	votes := n.votersAmong(granted)
	incoming, outgoing := n.majorities(votes)
	n.trace(Fact{
		Kind:     FactRole,
		FromRole: was,
		Role:     Leader,
		Term:     n.currentTerm,
		Servers:  votes,
		Majority: incoming,
		Outgoing: outgoing,
		Reason:   ReasonWon,
		Rule:     rule,
		Also:     [4]Rule{n.decisive(RuleJointNeedsBoth, n.conf.Joint())},
		Broken:   hasDuplicates(votes),
	})
}

func (n *Node) traceFollow(leader NodeID) {
	n.trace(Fact{Kind: FactFollow, Peer: leader, Term: n.currentTerm})
}

func (n *Node) traceOwnVote() {
	last := n.log.last()
	n.trace(Fact{
		Kind:     FactVote,
		Peer:     n.id,
		Term:     n.currentTerm,
		Granted:  true,
		VotedFor: n.id,
		Index:    last.index,
		LogTerm:  last.term,
		OwnIndex: last.index,
		OwnTerm:  last.term,
		Reason:   ReasonSelf,
		Rule:     RuleStartElection,
	})
}

// traceVote reports the decision on a RequestVote or PreVote.
func (n *Node) traceVote(m *Message, granted bool, why Reason, rule Rule) {
	last := n.log.last()
	logIsOlder := rule == RuleLogUpToDate && !position{m.Index, m.LogTerm}.atLeast(last)
	shouldRefuse := logIsOlder || rule == RuleVoteOncePerTerm || rule == RuleRefuseOldTermVote
	n.trace(Fact{
		Kind:     FactVote,
		Message:  m.Kind,
		Peer:     m.From,
		Term:     m.Term,
		Granted:  granted,
		VotedFor: n.votedFor,
		Index:    m.Index,
		LogTerm:  m.LogTerm,
		OwnIndex: last.index,
		OwnTerm:  last.term,
		Reason:   why,
		Rule:     rule,
		Also:     [4]Rule{n.decisive(RulePreVoteChangesNothing, why == ReasonWould && m.Term > n.currentTerm)},
		Broken:   granted && shouldRefuse,
	})
}

func (n *Node) traceTally(from NodeID, granted bool, rule Rule) {
	incoming, outgoing := n.majorities(n.candidate.granted)
	n.trace(Fact{
		Kind:     FactTally,
		Peer:     from,
		Granted:  granted,
		Servers:  n.candidate.granted,
		Majority: incoming,
		Outgoing: outgoing,
		Rule:     rule,
	})
}

func (n *Node) traceIgnoredCandidate(m *Message) {
	n.trace(Fact{
		Kind:   FactIgnored,
		Peer:   m.From,
		Term:   m.Term,
		Reason: ReasonLed,
		Rule:   RuleVoteWhileLed,
	})
}

func (n *Node) traceStaleReply(m *Message, why Reason, rule Rule) {
	n.trace(Fact{
		Kind:    FactIgnored,
		Peer:    m.From,
		Term:    m.Term,
		OwnTerm: n.currentTerm,
		Reason:  why,
		Rule:    rule,
	})
}

func (n *Node) traceInvalidMessage(m *Message) {
	n.trace(Fact{Kind: FactImpossible, Peer: m.From, Term: m.Term, Index: m.Index})
}

// traceTransfer must be called while the transfer is in progress.
func (n *Node) traceTransfer(stage Reason, rule Rule) {
	n.trace(Fact{Kind: FactTransfer, Peer: n.leader.transfer.to, Reason: stage, Rule: rule})
}

func (n *Node) traceTimeoutNowSent(target *progress) {
	n.trace(Fact{
		Kind:   FactTransfer,
		Peer:   target.id,
		Reason: ReasonTold,
		Rule:   RuleTransferToCaughtUp,
		Also:   [4]Rule{n.decisive(RuleLeaseVoidAtTransfer, n.opt.LeaderLease)},
		Broken: target.match != n.log.lastIndex(),
	})
}

// traceTimeoutNowReceived must be called before the election timer restarts.
func (n *Node) traceTimeoutNowReceived(leader NodeID, rule Rule) {
	n.trace(Fact{
		Kind:   FactTimerFired,
		Timer:  ElectionTimer,
		Waited: n.now - n.electionTimer.Set,
		Peer:   leader,
		Reason: ReasonTold,
		Rule:   rule,
	})
}

// votersAmong returns the servers that are voters, in either half of a joint configuration. A candidate that is being
// removed also votes for itself, but that vote does not count (dissertation §4.2.2).
func (n *Node) votersAmong(ids []NodeID) []NodeID {
	outside := func(id NodeID) bool { return !n.conf.IsVoter(id) }
	if !slices.ContainsFunc(ids, outside) {
		return ids
	}
	return slices.DeleteFunc(slices.Clone(ids), outside)
}

func hasDuplicates(ids []NodeID) bool {
	for i, id := range ids {
		if slices.Contains(ids[:i], id) {
			return true
		}
	}
	return false
}

// majorities returns how far the servers in agree are from a majority of the voters and, in a joint configuration, of
// the outgoing voters (§6).
func (n *Node) majorities(agree []NodeID) (incoming, outgoing Majority) {
	incoming = Majority{Needed: quorum.Majority(len(n.conf.Voters)), Voters: len(n.conf.Voters)}
	if n.conf.Joint() {
		incoming.Have = count(agree, n.conf.Voters)
		outgoing = Majority{
			Have:   count(agree, n.conf.Outgoing),
			Needed: quorum.Majority(len(n.conf.Outgoing)),
			Voters: len(n.conf.Outgoing),
		}
	}
	return incoming, outgoing
}
