package why

import (
	"cmp"
	"slices"

	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// describeRead says where a pending Raft read stands. leader is nil unless one is running.
func (v *view) describeRead(a *Answer, o *operation, talk sim.Conversation, leader *server) {
	asked := v.server(o.asked)
	a.Code, a.Reason, a.Peer = "asking", o.reason, o.previous
	v.notRunning(a, asked)
	if o.Level == sim.LevelStale {
		a.say(Rule, "note", Facts{Reason: "staleRead"})
		return
	}
	held := talk.Awaited && asked.runs()
	confirmed := slices.IndexFunc(o.trail, func(c Claim) bool { return c.Code == "confirmed" })
	switch {
	case held && confirmed >= 0 && asked.CommitIndex < o.trail[confirmed].Index:
		a.Code, a.Index, a.Rule = "applying", o.trail[confirmed].Index, raft.RuleReadApplied.String()
		a.say(Present, "position", Facts{Server: asked.id, Index: asked.lastIndex(), PeerIndex: asked.CommitIndex})
		v.quote(a, raft.RuleReadApplied)
	case leader == nil:
		a.Code, a.Rule = "noLeader", raft.RuleReadConfirmed.String()
		v.noLeader(a)
	case held && asked.leads() && asked.CurrentTerm < leader.CurrentTerm:
		a.Rule = raft.RuleReadConfirmed.String()
		v.deposed(a, asked, leader)
		v.quote(a, raft.RuleReadConfirmed)
	case held && !asked.leads():
		a.Code = "forwarded"
	case !held && v.serves(leader):
	case !v.serves(leader):
		a.Code, a.Server, a.Term, a.Rule = "unproven", leader.id, leader.CurrentTerm, raft.RuleReadConfirmed.String()
		v.standing(a, leader)
		v.quote(a, raft.RuleReadConfirmed)
	case asked.term(asked.CommitIndex) != asked.CurrentTerm:
		a.Code, a.Term, a.Rule = "early", asked.CurrentTerm, raft.RuleReadOwnTermFirst.String()
		a.say(Present, "early", Facts{Server: asked.id, Term: asked.CurrentTerm})
		v.quote(a, raft.RuleReadOwnTermFirst)
	default:
		a.Code, a.Term, a.Rule = "round", asked.CurrentTerm, raft.RuleReadRoundAfter.String()
		if reason := v.noLease(asked); o.Level == sim.LevelLease && reason != "" {
			a.Code, a.Reason = "lease", reason
			a.say(Present, "noLease", Facts{Server: asked.id, Reason: reason})
		}
		v.quote(a, raft.RuleReadConfirmed)
	}
}

// noLease returns why a leader has no lease, or "" if it has one.
func (v *view) noLease(leader *server) string {
	switch clock, _ := v.c.ClockOf(leader.id); {
	case !v.c.SettingsOf(leader.id).LeaderLease:
		return "off"
	case leader.Lease.Void:
		return "void"
	case leader.Lease.Until == 0:
		return "none"
	case leader.Lease.Until <= clock:
		return "over"
	}
	return ""
}

// adviseLease explains how to get a lease, provided that the read itself is answered without help.
func (v *view) adviseLease(a *Answer, o *operation) bool {
	reply := v.forecast(v.replyGoal(o))
	if !reply.prompt() {
		return false
	}
	v.predict(a, reply)
	v.resolve(a, v.forecast(&Goal{Code: goalLease}))
	return true
}

// freshness compares what a read saw with what had been committed when it began.
func (v *view) freshness(a *Answer, o *operation) {
	f := o.facts()
	f.Index = o.Index
	if o.Index >= o.known {
		a.Code = v.pick("fresh", "answered")
		a.cite("fresh", f, o.invoked, o.returned)
		return
	}
	code, missed := "lagging", commit{}
	for i := o.known; i > o.Index && code == "lagging"; i-- {
		for _, c := range v.history.commits[i] {
			command, ok := commandOf(&c.entry)
			switch {
			case c.event.Seq > o.invoked.Seq:
			case ok && command.Key == o.Key:
				code, missed = "stale", c
			case !missed.event.exists():
				missed = c
			}
		}
	}
	f.PeerIndex = missed.entry.Index
	if missed.wrong {
		f.Reason = "marked"
	}
	a.cite(code, f, missed.event, o.returned)
	a.Code, a.PeerIndex = code, f.PeerIndex
	if !v.paxos {
		a.Rule = raft.RuleReadConfirmed.String()
	}
	if o.Level == sim.LevelStale {
		a.say(Rule, "note", Facts{Reason: "staleRead"})
		v.again(a, o)
		return
	}
	a.Reason = cmp.Or(o.Level, sim.LevelLinearizable)
	var restore []Claim
	for _, rule := range readRules {
		if v.cfg.Broken.Has(rule) {
			a.Rule = rule.String()
			restore = append(restore, advice("readRule", Facts{Rule: a.Rule}, sim.Action{Do: "mend", Rule: a.Rule}))
		}
	}
	v.again(a, o, restore...)
}

// readRules keep reads from returning old data (§8, dissertation §6.4).
var readRules = []raft.Rule{
	raft.RuleReadConfirmed, raft.RuleReadRoundAfter, raft.RuleReadOwnTermFirst, raft.RuleReadApplied,
	raft.RuleLeaseFromSend, raft.RuleLeaseDrift, raft.RuleLeaseVoidAtTransfer,
}
