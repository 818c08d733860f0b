package why

import (
	"cmp"
	"slices"

	"raftplayground/internal/critical"
	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// follow finds an operation in a replay, and returns where its progress is kept up to date. The workload's operations
// differ from run to run, so it follows the client's next operation of the same kind.
func (r *rerun) follow(o *operation, pin bool, see func(*sim.Event)) *sim.Operation {
	found, giving := new(sim.Operation), false
	r.amend = func(position int, a *sim.Action) {
		// A client that knows no leader picks a random server. Which one matters more than most faults.
		if giving = position == o.command; giving && pin && len(r.without)+r.variant > 0 && r.forked {
			a.To = cmp.Or(a.To, o.first)
		}
	}
	r.see = func(e *sim.Event) {
		if e.Operation != nil {
			next := o.Workload && e.Kind == sim.Invoked && e.At >= o.Invoked && e.Operation.Client == o.Client && e.Operation.Op == o.Op
			if found.ID == 0 && (giving && e.Action != nil || next) || found.ID == e.Operation.ID {
				*found = *e.Operation
			}
		}
		if see != nil {
			see(e)
		}
	}
	return found
}

// isMissing reports whether a replay couldn't start an operation, for example because its server doesn't exist there.
// Such a replay shows nothing about the cause.
func (o *operation) isMissing(found *sim.Operation) bool { return found.ID == 0 && !o.Workload }

func (v *view) operationSymptom(o *operation, code string) *symptom {
	if o == nil {
		return nil
	}
	s := &symptom{since: o.invoked.At, from: o.invoked.At, until: cmp.Or(o.returned.At, v.now), subject: &critical.Subject{Operation: o.ID}}
	if o.command != initial { // it may have waited for a client
		s.since = v.history.commands[o.command].At
		s.from = s.since
	} else {
		s.from-- // so that the replay sees it begin
		s.premise = func(s *suspect) bool { return s.Code == "workload" }
	}
	f := o.facts()
	f.At, f.Span, f.Reason = o.returned.At, s.until-s.since, "write"
	if o.isRead() {
		f.Reason = "read"
	}
	for _, e := range o.effects {
		if c := v.history.commitOf(e.entry); c != nil && c.wrong {
			return v.mistakeSymptom(c)
		}
	}
	switch {
	case code == "stale" || code == "lagging":
		return v.staleSymptom(s, o, code)
	case len(o.effects) > 1 && o.effects[0].outcome == "" && o.effects[1].outcome == "":
		return v.repeatSymptom(s, o)
	case o.Outcome == sim.OutcomeExpired:
		s.outcome, s.unsafe = outcomeOf("expired", f), true
		s.measure = func(r *rerun, _ int64) int64 {
			found := r.follow(o, false, nil)
			r.advance(s.until+v.leadUp(), func() bool { return found.Outcome != "" })
			return one(found.Outcome == sim.OutcomeExpired || o.isMissing(found))
		}
		return s
	case o.Outcome == "":
		s.outcome = outcomeOf("noReply", f)
	case o.Outcome == sim.OutcomeUnknown:
		f.Reason = "gaveUp"
		s.outcome = outcomeOf("noReply", f)
	default:
		s.outcome = outcomeOf("slowOperation", f)
	}
	s.wait, s.timed = true, true
	// A short delay can be lost in the noise, while the change of leader behind it has a clear cause.
	if i := slices.IndexFunc(v.history.leaders, func(l leadership) bool { return l.elected.At >= s.since-2*usualCommit && l.elected.At <= s.until }); i > 0 && f.Span > 3*usualCommit {
		s.otherwise, s.unrest = v.oustingSymptom(i-1), countElections(s.since-v.leadUp(), s.until+v.leadUp())
	}
	s.measure = func(r *rerun, limit int64) int64 {
		found := r.follow(o, true, nil)
		if o.Workload {
			r.advance(s.since+v.leadUp()+second, func() bool { return found.ID != 0 })
		}
		start := s.since
		if o.Workload {
			start = found.Invoked
		}
		if !r.advance(start+raft.Micros(limit), func() bool { return found.Outcome != "" }) || found.Outcome == sim.OutcomeUnknown {
			return limit + 1
		}
		return int64(found.Returned - start)
	}
	return s
}

func (v *view) staleSymptom(s *symptom, o *operation, code string) *symptom {
	f := o.facts()
	f.Server, f.At, f.Reason = o.asked, o.returned.At, code
	s.outcome, s.subject = outcomeOf("staleRead", f), nil
	s.unsafe, s.lease = o.Level != sim.LevelStale, o.Level == sim.LevelLease
	if missed := v.history.commits[o.Index+1]; len(missed) > 0 {
		s.since = min(s.since, missed[0].event.At)
	}
	s.from = max(s.from-v.leadUp(), 0)
	s.measure = func(r *rerun, _ int64) int64 {
		var found *sim.Operation
		known := r.committed()
		found = r.follow(o, false, func(e *sim.Event) {
			if e.Kind == sim.Committed && found.ID == 0 {
				known = max(known, e.Fact.Index)
			}
		})
		r.advance(s.until+v.leadUp(), func() bool { return found.Outcome != "" })
		return one(found.Outcome == sim.OutcomeOK && found.Index < known || o.isMissing(found))
	}
	return s
}

// repeatSymptom is a command that took effect twice.
func (v *view) repeatSymptom(s *symptom, o *operation) *symptom {
	f := o.facts()
	f.At = o.effects[1].event.At
	s.outcome, s.until, s.unsafe = outcomeOf("repeated", f), max(s.until, f.At), true
	s.measure = func(r *rerun, _ int64) int64 {
		var found *sim.Operation
		at := map[raft.Index]bool{}
		found = r.follow(o, false, func(e *sim.Event) {
			if e.Kind == sim.Applied && e.Reason == "" {
				if c, ok := commandOf(e.Entry); ok && c.Serial == found.Serial && clientOf(c) == found.Client {
					at[e.Entry.Index] = true
				}
			}
		})
		r.advance(s.until+v.leadUp(), nil)
		return one(len(at) > 1 || o.isMissing(found))
	}
	return s
}
