package wording

import (
	"slices"

	"raftplayground/internal/why/answer"
	"raftplayground/internal/why/view"
)

// guarantee is a reason why behavior that may look dangerous is safe.
type guarantee struct {
	name string
	// claims show that behavior. Each is a code, or a code and a reason.
	claims []string
	// The lesson that teaches it, or "" if it doesn't apply to that algorithm.
	raft, paxos string
}

// guarantees has the most surprising behavior first.
var guarantees = []guarantee{
	{"unknownOutcome", []string{"fate.late", "fate.pending"}, "clients", "clients"},
	{"oldLeader", []string{"deposed", "leads.minority"}, "one-leader", "paxos"},
	{"uncommitted", []string{"fate.overwritten", "fate.rewritten", "displaced", "removed.truncated", "removed.installed", "leaderLacks"}, "same-logs", "paxos"},
	{"unsaved", []string{"removed.crashed"}, "save-before-replying", "paxos"},
	{"ownTerm", []string{"oldTerm", "decided.inherited"}, "committing-old-entries", ""},
	{"adoption", []string{"adopted"}, "", "paxos"},
	{"read", []string{"decided.read"}, "clients", ""},
	{"commit", []string{"decided.counted", "forgottenCommit"}, "who-may-lead", "multi-paxos"},
	{"upToDate", []string{"newerLog", "vote.logOlder"}, "who-may-lead", ""},
	{"oneLeader", []string{"splitVote", "vote.alreadyVoted", "onlyLeader"}, "four-questions", ""},
	{"newLeader", []string{"elected"}, "who-may-lead", ""},
}

// retrying is about the client, so it applies in addition to whatever happened to the entries.
var retrying = guarantee{"retry", []string{"skipped", "fate.retried", "fate.rewritten"}, "clients", "clients"}

// tellGuarantee says why what an answer describes is safe. Nothing is guaranteed once a rule or an assumption has been broken.
func tellGuarantee(v *view.View, a *answer.Answer) {
	if !v.Cluster.IsSound() || a.Question == answer.Slow || a.Question == answer.Action {
		return
	}
	for _, g := range guarantees {
		if g.tell(v, a) {
			break
		}
	}
	retrying.tell(v, a)
}

// tell adds the guarantee to an answer, and reports whether it applies.
func (g *guarantee) tell(v *view.View, a *answer.Answer) bool {
	lesson := v.Pick(g.raft, g.paxos)
	applies := lesson != "" && slices.ContainsFunc(a.Claims, func(c answer.Claim) bool {
		if c.Code == "leads" && c.Have < c.Needed {
			c.Reason = "minority"
		}
		return slices.Contains(g.claims, c.Code) || slices.Contains(g.claims, c.Code+"."+c.Reason)
	})
	if applies {
		a.Say(answer.Rule, "safe", answer.Facts{Reason: g.name, Key: lesson})
	}
	return applies
}
