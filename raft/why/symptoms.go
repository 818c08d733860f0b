package why

import (
	"cmp"
	"slices"

	"raftplayground/internal/critical"
	"raftplayground/raft"
)

// symptom is the outcome that a question is about, in a form that can be looked for in a replay. Entries, terms and
// events have other numbers there, so a symptom is defined by times and by what a user would notice.
type symptom struct {
	outcome Claim // its At is 0 while the symptom lasts

	since, until raft.Micros   // when it arose and ended. Later commands can't have caused it.
	involved     []raft.NodeID // the servers on which it arose; nil for all
	subject      *critical.Subject

	// measure advances a replay that starts no later than from, and returns the size of the symptom: a count, or the
	// length of a wait. It may stop as soon as that exceeds the limit.
	measure   func(r *rerun, limit int64) int64
	from      raft.Micros
	wait      bool
	timed     bool  // the wait is the one that the outcome reports
	tolerated int64 // a size that needs no explanation

	// remains advances a replay like measure, and reports whether it still has the outcome as the answer words it. The
	// size can't always tell, because it has to suit replays with any timing. It may be nil.
	remains func(r *rerun) bool

	// alike measures 0 for a symptom that arises later than the real one, or is clearly smaller. It may be nil.
	alike func(r *rerun, limit int64) int64

	// unrest measures the trouble that makes a symptom likely, such as the number of elections. If the symptom itself is
	// rare, this tells a cause from a suspect that only shifts the random numbers. It may be nil.
	unrest func(r *rerun, _ int64) int64

	unsafe  bool                // the algorithm rules it out
	lease   bool                // unless clocks or timeouts differ
	premise func(*suspect) bool // the question takes these for granted

	otherwise *symptom // another way to see it, if this one has no cause
}

func outcomeOf(code string, f Facts) Claim { return Claim{Kind: Outcome, Code: code, Facts: f} }

func one(happened bool) int64 {
	if happened {
		return 1
	}
	return 0
}

// symptomOf returns what an answer has to explain, or nil if nothing went wrong.
func (v *view) symptomOf(a *Answer, q *Query) *symptom {
	question, code := q.Question, a.Code
	if question == Progress {
		question, code = map[string]Question{"leader": Leader, "changes": Changes, "entry": Commit, "write": Write}[code], a.Reason
	}
	switch {
	case question == Leader || code == "leaderless" && question != Commit:
		return v.leaderSymptom(a)
	case question == Change && v.splitBrainSymptom() != nil:
		return v.splitBrainSymptom()
	case question == Change:
		return v.changeSymptom()
	case question == Changes:
		return v.churnSymptom(a)
	case question == Read || question == Write:
		return v.operationSymptom(v.history.operations[cmp.Or(q.Operation, a.Operation)], code)
	case question == Behind:
		return v.lagSymptom(a, v.server(q.Server), code != "current")
	case question == Commit && q.Question == Progress:
		s := v.entrySymptom(a, v.leading().CommitIndex+1, v.leading(), code)
		if s != nil && s.otherwise == nil { // the entry may be fine, but have been slow to reach the leader
			s.otherwise = v.operationSymptom(v.longestWaiting(), "")
		}
		return s
	case question == Commit && q.Server != raft.None:
		return v.entrySymptom(a, q.Index, v.server(q.Server), code)
	case question == Commit:
		return v.entrySymptom(a, q.Index, nil, code)
	case question == Gone:
		return v.lossSymptom(a)
	case question == Vote && code != "granted":
		return v.voteSymptom(v.history.votes[q.Event])
	case question == Timeout && code == "waits":
		return v.timerSymptom(q.Server)
	case question == Timeout && slices.Contains([]string{"down", "frozen", "manual"}, code):
		return &symptom{outcome: outcomeOf("noTimeout", Facts{Server: q.Server, Reason: "unable"})}
	}
	return nil
}
