package wording

import (
	"slices"

	"raftplayground/internal/clusterfacts"
	"raftplayground/internal/why/answer"
	"raftplayground/internal/why/cause"
	"raftplayground/internal/why/view"
	"raftplayground/raft"
)

// timerCodes are the codes of the election timeout and the heartbeat interval.
var timerCodes = []string{"timing", "equal", "narrow"}

// splitVotes is the reason of a fixed or narrow election timeout under which votes were split.
const splitVotes = "split"

// markSplitVotes gives that reason to an answer's causes and claims. A range such as 10 s to 11.5 s has the code narrow too, but
// usually does its harm by being long. s may be nil.
func markSplitVotes(v *view.View, a *answer.Answer, s *cause.Symptom) {
	from, to := v.Now-v.LeadUp(), v.Now
	if s != nil && s.Until != 0 {
		from, to = min(s.Since, s.Until-v.LeadUp()), s.Until
	}
	mark := func(code string, f *answer.Facts, from raft.Micros) {
		if (code == "equal" || code == "narrow") && f.Reason == "" && wereVotesSplit(v, from, to) {
			f.Reason = splitVotes
		}
	}
	for i := range a.Causes {
		c := &a.Causes[i]
		mark(c.Code, &c.Facts, max(from, c.At))
	}
	for i := range a.Claims {
		c := &a.Claims[i]
		mark(c.Code, &c.Facts, from)
	}
}

// wereVotesSplit reports whether an election between two times had no winner, although a majority voted in it.
func wereVotesSplit(v *view.View, from, to raft.Micros) bool {
	voters := map[raft.Term][]raft.NodeID{}
	var refusals []answer.Facts
	for _, vote := range v.History.Votes {
		f := vote.Facts
		hadVoted := f.Reason == raft.ReasonAlreadyVoted.String()
		if hadVoted || f.Reason == "granted" {
			voters[f.PeerTerm] = union(voters[f.PeerTerm], f.Server, f.Peer)
		}
		if hadVoted && from <= vote.Event.At && vote.Event.At <= to {
			refusals = append(refusals, f)
		}
	}
	return slices.ContainsFunc(refusals, func(f answer.Facts) bool {
		candidate, term := v.Server(f.Peer), f.PeerTerm
		hasFailed := candidate.CurrentTerm > term && v.History.LeaderOf(term) < 0
		voted := func(id raft.NodeID) bool { return slices.Contains(voters[term], id) }
		return hasFailed && clusterfacts.Count(&candidate.Conf, voted).Reached
	})
}
