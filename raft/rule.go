package raft

import (
	"fmt"
	"strings"
	"unicode"
)

// Rule is a clause of the algorithm. Each evaluation is reported to the Tracer. For teaching, a rule can be
// broken by configuration to show what it protects.
type Rule uint8

// The rules of Figure 2 in its order, then those of Figure 13, of the paper's text and of the dissertation. A run's
// hash contains the numbers of broken rules, so a new rule comes last here, and Rules puts it in its place.
const (
	NoRule Rule = iota

	// RequestVote, receiver.
	RuleRefuseOldTermVote
	RuleVoteOncePerTerm
	RuleLogUpToDate

	// AppendEntries, receiver.
	RuleRefuseOldTermAppend
	RulePrevLogMatches
	RuleTruncateOnConflict
	RuleReplaceConflict
	RuleTruncateTail
	RuleAppendNew
	RuleLearnCommit
	RuleCommitVerified
	RuleAckVerified

	// All servers.
	RuleApplyCommitted
	RuleHigherTerm
	RuleKeepVoteInTerm

	// Followers.
	RuleElectionTimeout
	RuleHeardLeader
	RuleRandomTimeouts

	// Candidates.
	RuleStartElection
	RuleMajorityWins
	RuleStaleVoteReply
	RuleVoteCountsOnce
	RuleLeaderSeen
	RuleElectionAgain

	// Leaders.
	RuleHeartbeat
	RuleLeaderAppends
	RuleBacktrack
	RuleCommitMajority
	RuleCommitOwnTerm
	RuleNoOpAtTermStart

	// Persistence.
	RuleDurableVote
	RuleDurableLog

	// InstallSnapshot (Figure 13).
	RuleRefuseOldSnapshot
	RuleSnapshotChunks
	RuleSnapshotDone
	RuleSnapshotKeepsSuffix
	RuleSnapshotReplacesLog
	RuleSnapshotRetry

	// PreVote (dissertation §9.6).
	RulePreVote
	RulePreVoteChangesNothing
	RulePreVoteWhileLed
	RulePreVoteAdoptsTerm

	// CheckQuorum and leader stickiness (dissertation §6.2, §4.2.3).
	RuleCheckQuorum
	RuleVoteWhileLed

	// Leadership transfer (dissertation §3.10).
	RuleTransferStopsProposals
	RuleTransferToCaughtUp
	RuleTransferAborts

	// Membership (§6; dissertation §4.1 to §4.3).
	RuleConfOnAppend
	RuleOneVoterAtATime
	RuleOneChangeAtATime
	RuleOwnTermBeforeChange
	RuleJointNeedsBoth
	RuleLeaveJointCommitted
	RuleOnlyVotersCount
	RuleOnlyVotersCampaign
	RuleRemovedLeaderDoesNotCount
	RuleRemovedLeaderStepsDown

	// Reads (§8; dissertation §6.4).
	RuleReadOwnTermFirst
	RuleReadConfirmed
	RuleReadRoundAfter
	RuleReadApplied
	RuleLeaseFromSend
	RuleLeaseDrift
	RuleLeaseVoidAtTransfer

	// Clients (dissertation §6.3), implemented by the state machine.
	RuleExactlyOnce

	// Leaders, after RuleBacktrack.
	RuleStaleAppendReply

	rulesEnd
)

// Rules returns all rules in the order of Figure 2.
func Rules() []Rule {
	all := make([]Rule, 0, rulesEnd-1)
	for r := NoRule + 1; r < RuleStaleAppendReply; r++ {
		all = append(all, r)
		if r == RuleBacktrack {
			all = append(all, RuleStaleAppendReply)
		}
	}
	return all
}

// String returns the rule's name on the wire, which is also its key in the catalogs.
func (r Rule) String() string {
	if r < rulesEnd {
		return rules[r].name
	}
	return ""
}

// Section returns the section of the paper or, with the prefix D, of the dissertation that states the rule.
func (r Rule) Section() string {
	if r < rulesEnd {
		return rules[r].section
	}
	return ""
}

// Sentence returns the English description of what the rule demands.
func (r Rule) Sentence() string {
	if r < rulesEnd {
		return rules[r].sentence
	}
	return ""
}

// Without returns the English description of what goes wrong if the rule is ignored, followed by the violated
// property in parentheses.
func (r Rule) Without() string {
	if r >= rulesEnd {
		return ""
	}
	without, property := rules[r].without, rules[r].protects
	if property == "" {
		return without
	}
	return strings.TrimSuffix(without, ".") + " (" + inWords(property) + ")."
}

// Breakable reports whether servers act differently if the rule is turned off. The other rules only name a step of the
// algorithm.
func (r Rule) Breakable() bool {
	switch r {
	case RuleElectionTimeout, RuleStartElection, RuleElectionAgain, RuleLeaderSeen, RulePreVote,
		RuleHeartbeat, RuleLeaderAppends, RuleAppendNew, RuleApplyCommitted:
		return false
	}
	return true
}

// Protects returns the property that is violated if the rule is ignored, by its name on the wire: a property of
// Figure 3, an additional one that is checked, or liveness. It is empty if no violation is known.
func (r Rule) Protects() string {
	if r < rulesEnd {
		return rules[r].protects
	}
	return ""
}

// inWords converts a name on the wire to words.
func inWords(name string) string {
	var words strings.Builder
	for _, letter := range name {
		if unicode.IsUpper(letter) {
			words.WriteByte(' ')
		}
		words.WriteRune(unicode.ToLower(letter))
	}
	return words.String()
}

// RuleSet is a set of rules.
type RuleSet [2]uint64

// With returns the set with r added, Without the set with r removed.
func (s RuleSet) With(r Rule) RuleSet {
	s[r/64] |= 1 << (r % 64)
	return s
}

func (s RuleSet) Without(r Rule) RuleSet {
	s[r/64] &^= 1 << (r % 64)
	return s
}

// Set returns the set with r added or removed.
func (s RuleSet) Set(r Rule, in bool) RuleSet {
	if in {
		return s.With(r)
	}
	return s.Without(r)
}

// Has reports whether r is in the set.
func (s RuleSet) Has(r Rule) bool { return s[r/64]&(1<<(r%64)) != 0 }

// Empty reports whether the set is empty.
func (s RuleSet) Empty() bool { return s == RuleSet{} }

// Names returns the names of the rules in order.
func (s RuleSet) Names() []string {
	names := []string{}
	for _, r := range Rules() {
		if s.Has(r) {
			names = append(names, r.String())
		}
	}
	return names
}

// MarshalText returns the names, separated by commas.
func (s RuleSet) MarshalText() ([]byte, error) { return []byte(strings.Join(s.Names(), ",")), nil }

// UnmarshalText parses a comma-separated list of names.
func (s *RuleSet) UnmarshalText(text []byte) error {
	var set RuleSet
	for _, name := range strings.Split(string(text), ",") {
		r, ok := RuleNamed(name)
		if !ok && name != "" {
			return fmt.Errorf("raft: unknown rule %q", name)
		}
		set = set.With(r)
	}
	*s = set.Without(NoRule)
	return nil
}

// RuleNamed returns the rule with this name on the wire.
func RuleNamed(name string) (Rule, bool) {
	for _, r := range Rules() {
		if r.String() == name {
			return r, true
		}
	}
	return NoRule, false
}

// TraceRules sets whether the Tracer receives each evaluated rule (FactRule), of which there are dozens per
// message. This is on by default. Switching it off saves time if only the other facts are needed.
func (n *Node) TraceRules(on bool) {
	n.skipRules = !on
	n.watchRules()
}

func (n *Node) watchRules() {
	n.watched = n.tracer != nil && !n.skipRules || !n.opt.Broken.Empty()
}

// permits reports a rule that can prevent a step. It returns whether the algorithm may continue: if the
// condition holds, or if the rule is broken. It is small enough to be inlined; the expensive part runs only if
// somebody observes the rules.
func (n *Node) permits(r Rule, holds bool) bool {
	isBroken := n.watched && n.evaluate(r, holds)
	return holds || isBroken
}

// ignores reports a rule that forbids the next step. It returns true if the step happens anyway because the
// rule is broken.
func (n *Node) ignores(r Rule) bool { return n.permits(r, false) }

// violates reports a rule that limits a step, and returns whether the step exceeds that limit because the rule is
// broken. The caller states the paper's line first, and the deliberate bug in the branch.
func (n *Node) violates(r Rule, holds bool) bool {
	isBroken := n.watched && n.evaluate(r, holds)
	return !holds && isBroken
}

// applies reports a rule that triggers an action, and returns whether it does so now. It's up to the caller
// what breaking the rule changes: see Breakable.
func (n *Node) applies(r Rule, holds bool) bool {
	if n.watched {
		n.report(r, holds)
	}
	return holds
}

// omits reports a rule that triggers an action, and returns whether the action is due but left out because the
// rule is broken.
func (n *Node) omits(r Rule, due bool) bool {
	isBroken := n.watched && n.evaluate(r, due)
	return due && isBroken
}

// obeys reports a rule that has no condition, and returns true unless the rule is broken.
func (n *Node) obeys(r Rule) bool { return n.applies(r, !n.broken(r)) }

// evaluate reports a rule, and returns whether it is broken. It is separate so that its callers can be inlined.
func (n *Node) evaluate(r Rule, holds bool) (isBroken bool) {
	n.report(r, holds)
	return n.opt.Broken.Has(r)
}

// report tells the tracer that a rule was evaluated.
func (n *Node) report(r Rule, holds bool) {
	if n.tracer == nil || n.skipRules {
		return
	}
	if n.ruleFact == nil {
		n.ruleFact = &Fact{Kind: FactRule}
	}
	f := n.ruleFact
	f.Rule = r
	f.Holds = holds
	f.Broken = n.opt.Broken.Has(r)
	n.tracer.Trace(f)
}

// decisive returns r if it contributed to a decision and is not broken, otherwise NoRule. It is for the tracer.
func (n *Node) decisive(r Rule, decided bool) Rule {
	if !decided || n.broken(r) {
		return NoRule
	}
	return r
}

// broken reports whether a rule is broken that triggers an action. The caller then omits the action.
func (n *Node) broken(r Rule) bool {
	return n.watched && n.opt.Broken.Has(r)
}
