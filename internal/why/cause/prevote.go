package cause

import (
	"slices"

	"raftplayground/internal/why/answer"
	"raftplayground/internal/why/faults"
	"raftplayground/internal/why/history"
	"raftplayground/raft/sim"
)

// offerPreVote suggests PreVote if it would have saved a leader that a follower unseated (dissertation §9.6). The fault may be
// long over, so the search for repairs has nothing to offer.
func (w *rewinder) offerPreVote(a *answer.Answer) {
	v := w.v
	i := slices.IndexFunc(a.Claims, func(c answer.Claim) bool { return c.Code == "unseated" })
	if i < 0 || v.Paxos || v.Config.PreVote || a.Asks() || a.Replay == nil {
		return
	}
	l := &v.History.Leaders[v.LastOusted()]
	from, to := max(a.Replay.From, l.Elected.At+1), l.Ended.At+v.LeadUp()
	turnOn := []sim.Action{{Do: sim.DoConfigure, PreVote: new(true)}}
	off := []*faults.Suspect{{Command: history.Initial, Undo: turnOn}}
	q := &inquiry{rewinder: w, Symptom: &Symptom{from: from, Until: l.Ended.At, measure: countChanges(from, to)}}
	w.allowed = v.Work + lastTestWork
	for variant := range replays {
		if changes, _, ok := q.replay(off, from, variant, 0); !ok || changes > 0 || from >= l.Ended.At {
			return
		}
	}
	if !isHarmful(v, turnOn) {
		f := answer.Facts{Server: l.Server, Term: l.Term, At: from, Span: to - from}
		a.Add(answer.Claim{Kind: answer.Advice, Code: "preVote", Facts: f, Take: 1, Remedies: answer.Remedies(turnOn)})
	}
}
