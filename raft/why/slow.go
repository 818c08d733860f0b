package why

import (
	"slices"

	"raftplayground/internal/critical"
	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// trace returns the critical path of a subject that began at a time, or nil.
func (w *rewinder) trace(subject critical.Subject, since raft.Micros) *critical.Path {
	v := w.v
	if !v.recorded {
		return nil
	}
	until := v.now
	if o := v.history.operations[subject.Operation]; o != nil && o.returned.exists() {
		until = o.returned.At
	}
	if i := v.history.leaderOf(subject.Term); subject.Election && i >= 0 {
		until = v.history.leaders[i].elected.At
	}
	from := max(min(since-v.leadUp(), v.history.eventsBefore(until, maxChanged)), 0)
	if from < v.history.eventsBefore(until, pastWork) {
		return nil
	}
	var tracker *critical.Tracker
	if !w.review(from, until, func(c *sim.Cluster) func(*sim.Event) {
		tracker = critical.FollowFrom(c, subject)
		return tracker.Observe
	}) {
		return nil
	}
	if path, ok := tracker.Path(); ok {
		return &path
	}
	return nil
}

// tellBypassed names the slow disks that a write didn't wait for. Readers who have slowed a disk expect it to be the cause.
func (v *view) tellBypassed(a *Answer, s *symptom) {
	if s == nil || s.outcome.Code != "slowOperation" || s.outcome.Reason != "write" {
		return
	}
	o := v.history.operations[s.outcome.Operation]
	f := o.facts()
	f.Span, f.Longest = o.Returned-o.Invoked, raft.Never
	for _, x := range v.history.suspects(v.c.Config(), o.Invoked) {
		if x.Code == "slowDisk" && x.Span > f.Span && (x.lasts() || x.Until > o.Returned) {
			f.Servers, f.Longest = append(f.Servers, x.Servers...), min(f.Longest, x.Span)
		}
	}
	if slices.Sort(f.Servers); len(f.Servers) > 0 && o.Outcome == sim.OutcomeOK {
		a.cite("bypassed", f, o.invoked, o.returned)
	}
}

// leaderOf returns the position of the leader of a term, or of the latest one for term 0. It returns -1 if there is none.
func (h *History) leaderOf(term raft.Term) int {
	for i, l := range slices.Backward(h.leaders) {
		if term == 0 || l.term == term {
			return i
		}
	}
	return -1
}

// slow explains where the time of an operation, a catch-up or an election went. exists is false if there is no such
// operation or election.
func (v *view) slow(a *Answer, q *Query) (s *symptom, exists bool) {
	w := &rewinder{v: v, allowed: v.limit}
	switch i := v.history.leaderOf(q.Term); {
	case q.Operation != 0:
		o := v.history.operations[q.Operation]
		if o == nil {
			return nil, false
		}
		v.operation(a, o)
		s = v.operationSymptom(o, "")
		a.Path = w.trace(critical.Subject{Operation: o.ID}, o.invoked.At)
	case q.Server != raft.None:
		v.behind(a, v.server(q.Server), 0)
		since := v.now
		if s = v.lagSymptom(a, v.server(q.Server), a.Code != "current" && a.Code != "leaderless"); s != nil {
			since = s.since
		}
		a.Path = w.trace(critical.Subject{Server: q.Server}, since)
	case i >= 0:
		l, since := &v.history.leaders[i], raft.Micros(0)
		if i > 0 {
			since = min(l.campaign.fired.At, v.history.leaders[i-1].endedBy(l.elected.At))
		}
		a.Code, a.Facts = "elected", Facts{Server: l.server, Term: l.term, At: l.elected.At}
		tellCampaign(a, l.campaign)
		a.cite("elected", a.Facts, l.elected)
		if a.Path = w.trace(critical.Subject{Election: true, Term: l.term}, since); a.Path != nil {
			s = v.electionSymptom(i, a.Path)
		}
	case q.Term != 0:
		return nil, false
	default:
		v.leader(a)
		a.Code = "leaderless"
		s = v.leaderSymptom(a)
	}
	return s, true
}

// endedBy returns when a leadership ended, or a time if it lasted until then.
func (l *leadership) endedBy(at raft.Micros) raft.Micros {
	if l.ended.exists() {
		return min(l.ended.At, at)
	}
	return at
}
