package why

import (
	"cmp"
	"slices"

	"raftplayground/internal/critical"
	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// conflictSymptom is an index at which servers have marked different entries as committed, or nil.
func (v *view) conflictSymptom(index raft.Index) *symptom {
	all := v.history.commits[index]
	if len(all) < 2 {
		return nil
	}
	s := &symptom{since: all[0].event.At, until: all[1].event.At, unsafe: true}
	s.outcome, s.from = outcomeOf("conflict", Facts{Index: index, At: s.until}), max(s.since-v.leadUp(), 0)
	s.measure = func(r *rerun, _ int64) int64 {
		applied, differ := map[raft.Index]raft.Entry{}, false
		r.see = func(e *sim.Event) {
			if e.Kind == sim.Applied {
				first, ok := applied[e.Entry.Index]
				differ, applied[e.Entry.Index] = differ || ok && !same(v.paxos, &first, e.Entry), *e.Entry
			}
		}
		return one(r.advance(s.until+v.leadUp(), func() bool { return differ }))
	}
	return s
}

// committed returns the highest commit index in a replay.
func (r *rerun) committed() (highest raft.Index) {
	for id := raft.NodeID(1); int(id) <= r.c.Count(); id++ {
		status, _ := r.v.statusOf(r.c, id)
		highest = max(highest, status.CommitIndex)
	}
	return highest
}

// committedBefore returns the highest index that a server had marked as committed before a time.
func (h *History) committedBefore(at raft.Micros) (highest raft.Index) {
	for index, all := range h.commits {
		if len(all) > 0 && all[0].event.At < at {
			highest = max(highest, index)
		}
	}
	return highest
}

// stateOf returns a server of a replay. For a crashed server, it's the state on its disk.
func (r *rerun) stateOf(id raft.NodeID) *server {
	s := &server{id: id}
	if s.Status, s.up = r.v.statusOf(r.c, id); !s.up {
		s.Status, _ = r.c.StatusIfRestarted(id)
	}
	return s
}

// awaitCommit measures how long it takes until a server, or any if id is None, has committed all that any
// server has at a moment. With whole, that includes the rest of the leader's log.
func awaitCommit(moment raft.Micros, id raft.NodeID, whole bool) func(*rerun, int64) int64 {
	return func(r *rerun, limit int64) int64 {
		// A restart resets a server's commit index, so the servers may all have forgotten how far the cluster had got.
		target := r.v.history.committedBefore(min(r.c.Now(), r.fork))
		r.see = func(e *sim.Event) {
			if e.Kind == sim.Committed {
				target = max(target, e.Fact.Index)
			}
		}
		r.advance(moment, nil)
		have := r.committed()
		if target = max(target, have); id == raft.None {
			target = have
		}
		switch leader := r.stateOf(newest(r.c)); {
		case id == raft.None && !leader.up:
			target++
		case id == raft.None || whole && r.led():
			target = max(target, leader.lastIndex())
		}
		if id != raft.None {
			have, target = r.stateOf(id).CommitIndex, max(target, 1)
		}
		done := have >= target && (id == raft.None || r.stateOf(id).up)
		r.see = func(e *sim.Event) { done = done || (id == raft.None || e.Server == id) && learns(e, target) }
		if !r.advance(moment+raft.Micros(limit), func() bool { return done }) {
			return limit + 1
		}
		return int64(r.c.Now() - moment)
	}
}

// In a healthy cluster, a commit takes at most this long, and a follower learns of it within another heartbeat.
var usualCommit = 2*(healthy.Latency+healthy.Jitter) + 2*healthy.DiskWrite

// lagSymptom is a server that is behind, or else was recently.
func (v *view) lagSymptom(a *Answer, behind *server, lasts bool) *symptom {
	usual := usualCommit + healthy.Heartbeat
	lag, end := v.history.lags[behind.id], raft.Never
	if i := slices.IndexFunc(a.Claims, func(c Claim) bool { return c.Code == "reaches" }); i >= 0 {
		end = a.Claims[i].At
	}
	s := &symptom{outcome: outcomeOf("lagging", Facts{Server: behind.id}), subject: &critical.Subject{Server: behind.id}, since: v.now, until: v.now}
	if next := v.history.commits[lag.known+1]; len(next) > 0 {
		s.since = next[0].event.At
	} else if behind.CommitIndex < lag.known || !behind.up {
		s.since = lag.crashed
	}
	// Any follower is a little behind most of the time.
	over := (!lasts || end-s.since <= 2*usual && a.Question != Commit) && lag.until != 0 && lag.until >= v.now-v.window()
	if over {
		s.since, s.until, end = lag.since, lag.until, lag.until
		s.outcome.At, s.outcome.Span, s.outcome.Reason = lag.until, lag.until-lag.since, "over"
	} else if !lasts {
		return nil
	}
	// A little later, so that the entry exists in every replay. Of a long wait, the end stands for the whole.
	s.from = max(s.since+min(usualCommit, (s.until-s.since)/4), min(v.history.eventsBefore(s.until, maxChanged/2), s.until-v.leadUp()))
	// If the server has been back for a while, the time of its absence must not hide why it's slow to catch up.
	if back := v.comeback(behind.id, s.until); back > s.since && end-back > 3*usual {
		if s.from = max(s.from, back); over {
			s.outcome.Span, s.outcome.Reason = s.until-back, "returned"
		}
	}
	s.since = max(s.since, s.from-usualCommit)
	s.wait, s.tolerated, s.measure = true, int64(usual), awaitCommit(s.from, behind.id, behind.up)
	if over {
		s.remains = stillBehind(behind.id, s.until, s.outcome.Span)
	}
	if first := s.measure; !over { // catching up once isn't enough if something else holds it back by now
		s.measure = func(r *rerun, limit int64) int64 {
			size := first(r, limit)
			if size <= limit && r.c.Now() < v.now {
				size = max(size, awaitCommit(v.now, behind.id, behind.up)(r, limit))
			}
			return size
		}
	}
	if s.outcome.Reason == "returned" { // its absence is why it had to catch up, so it's only the cause if nothing slowed it down
		slowed := *s
		slowed.premise, slowed.otherwise = func(x *suspect) bool { return x.isolates(behind.id) && !x.lasts() && x.Until <= s.from }, s
		return &slowed
	}
	return s
}

// stillBehind reports whether a server is behind for most of a real lag, up to its end.
func stillBehind(id raft.NodeID, end, span raft.Micros) func(*rerun) bool {
	return func(r *rerun) bool {
		target := r.v.history.committedBefore(min(r.c.Now(), r.fork))
		r.see = func(e *sim.Event) {
			if e.Kind == sim.Committed && e.At <= end-span/2 {
				target = max(target, e.Fact.Index)
			}
		}
		isBehind := func(at raft.Micros) bool {
			r.advance(at, nil)
			return r.stateOf(id).CommitIndex < target
		}
		return isBehind(max(end-span*3/4, r.c.Now())) && isBehind(end-1)
	}
}

// comeback returns when a server was last restarted, thawed or reconnected before a time, or 0.
func (v *view) comeback(id raft.NodeID, before raft.Micros) (at raft.Micros) {
	for _, s := range v.history.suspects(v.c.Config(), before) {
		if s.isolates(id) && s.Until <= before {
			at = max(at, s.Until)
		}
	}
	return at
}

// entrySymptom is an entry that took long to commit, or that a server hasn't learned of.
func (v *view) entrySymptom(a *Answer, index raft.Index, asked *server, code string) *symptom {
	e, holder := v.subject(index, asked)
	if holder == nil {
		return nil
	}
	c := v.history.commitOf(e)
	switch {
	case code == "abandoned":
		return v.forceSymptom(holder, index)
	case c != nil && c.wrong:
		return v.mistakeSymptom(c)
	case len(v.history.commits[index]) > 1:
		return v.conflictSymptom(index)
	case slices.Contains([]string{"unlearned", "untold", "lacks", "gap", "noEntry"}, code):
		return v.lagSymptom(a, cmp.Or(asked, holder), true)
	}
	s := &symptom{outcome: outcomeOf("slowCommit", about(raft.None, e)), since: v.now, until: v.now}
	if created, ok := v.history.created[position{e.Index, e.Term}]; ok {
		s.since = created.event.At
	}
	if other, displaced := v.history.displacing(e); displaced {
		s.until, s.outcome.At, s.outcome.Reason = other.event.At, other.event.At, "displaced"
	} else if code == "committed" || code == "chosen" {
		if c == nil || c.event.At <= s.since {
			return nil
		}
		s.until, s.outcome.At, s.outcome.Span, s.outcome.Reason = c.event.At, c.event.At, c.event.At-s.since, "over"
	}
	s.since = min(s.since, s.until)
	s.from = s.since + min(usualCommit/2, s.until-s.since)
	s.wait, s.tolerated, s.measure = true, int64(usualCommit), awaitCommit(s.from, raft.None, true)
	if s.outcome.At == 0 {
		left := v.horizon(&Goal{})
		if i := slices.IndexFunc(a.Claims, func(c Claim) bool { return c.Code == "reaches" }); i >= 0 {
			left = a.Claims[i].At - v.now
		}
		s.remains = uncommitted(index, max(left/2, min(usualCommit, (v.now-s.since)/4)))
	}
	return s
}

// uncommitted reports whether the entry at an index, or the last one if the logs are shorter, is waiting to be committed
// at the moment of the question and for some time after it. A replay may append that entry later than the real run did.
func uncommitted(index raft.Index, span raft.Micros) func(*rerun) bool {
	return func(r *rerun) bool {
		r.advance(r.v.now, nil)
		target := min(index, r.c.LastIndex())
		done := r.committed() >= target
		r.see = func(e *sim.Event) { done = done || learns(e, target) }
		return !r.advance(r.v.now+span, func() bool { return done })
	}
}

// forceSymptom is an entry that a forced recovery gave up.
func (v *view) forceSymptom(holder *server, index raft.Index) *symptom {
	at := v.history.forced.At
	return &symptom{
		outcome: outcomeOf("abandoned", Facts{Server: holder.id, Index: index, At: at}), since: at, from: at, until: at, unsafe: true,
		premise: func(s *suspect) bool { return s.Code != "forced" },
		measure: func(r *rerun, _ int64) (forced int64) {
			r.see = func(e *sim.Event) { forced += one(e.Kind == sim.Forced) }
			r.advance(at, nil)
			return forced
		},
	}
}

// mistakeSymptom is an entry that a server marked as committed although it wasn't.
func (v *view) mistakeSymptom(c *commit) *symptom {
	at := c.event.At
	s := &symptom{outcome: outcomeOf("wrongCommit", c.facts()), since: at, from: max(at-v.leadUp(), 0), until: at, unsafe: true}
	s.otherwise = v.conflictSymptom(c.entry.Index)
	s.measure = func(r *rerun, _ int64) int64 {
		var marked []raft.Index
		r.see = func(e *sim.Event) {
			if e.Kind == sim.Committed && e.Server == c.server && e.At >= s.from {
				marked = append(marked, e.Fact.Index)
			}
		}
		return one(r.advance(at+v.leadUp(), func() bool {
			wrong := slices.ContainsFunc(marked, func(index raft.Index) bool { return !r.mayCommit(c.server, index) })
			marked = marked[:0]
			return wrong
		}))
	}
	return s
}

// mayCommit reports whether a majority has a server's entry, which a leader may count only in its own term (§5.4.2).
func (r *rerun) mayCommit(id raft.NodeID, index raft.Index) bool {
	marker := r.stateOf(id)
	e, ok := marker.entry(index)
	return !ok || (r.v.paxos || !marker.leads() || e.Term == marker.CurrentTerm) && majority(&marker.Conf, func(voter raft.NodeID) bool {
		s := r.stateOf(voter)
		return s.base() >= index || r.v.holds(s, e)
	}).Reached
}

// lossSymptom is an entry that left a server's log.
func (v *view) lossSymptom(a *Answer) *symptom {
	if a.Event == 0 {
		return nil
	}
	id, index, at := a.Server, a.Index, a.At
	s := &symptom{outcome: outcomeOf("lostEntry", Facts{Server: id, Index: index, At: at, Reason: a.Code}), since: at, from: max(at-1, 0), until: at}
	lost, found := v.history.lastLoss(func(l *loss) bool { return l.event.Seq == a.Event && l.entry.Index == index })
	c := v.history.commitOf(lost.entry)
	if found && c != nil && c.wrong {
		return v.mistakeSymptom(c)
	}
	if found && c != nil {
		s.unsafe, s.otherwise = true, v.conflictSymptom(index)
	}
	end := at
	if created, ok := v.history.created[position{index, a.LogTerm}]; a.Code == "crashed" || a.Code == "wiped" {
		s.involved = []raft.NodeID{id}
	} else if ok {
		s.since, s.from, end = created.event.At, min(created.event.At+2*usualCommit, (created.event.At+at)/2, s.from), at+v.leadUp()
		s.unrest = countElections(s.from, end)
	}
	s.measure = func(r *rerun, _ int64) int64 {
		r.advance(s.from, nil)
		before := r.stateOf(id)
		first := min(index, before.CommitIndex+1)
		had := slices.DeleteFunc(slices.Clone(before.Log), func(e raft.Entry) bool { return e.Index < first || e.Term == 0 })
		replaced := false
		r.see = func(e *sim.Event) {
			replaced = replaced || e.Server == id && (e.Kind == sim.Wiped || e.Kind == sim.Truncated || e.Kind == sim.Installed && before.CommitIndex < before.lastIndex())
		}
		r.advance(end, nil)
		after := r.stateOf(id)
		return one(replaced || after.lastIndex() < before.base() ||
			slices.ContainsFunc(had, func(e raft.Entry) bool { return e.Index > after.base() && !v.holds(after, e) }))
	}
	if s.unsafe && a.Code == "truncated" && !v.paxos {
		return v.lostCommitSymptom(s, c)
	}
	return s
}

// lostCommitSymptom is the truncation of a committed entry. Truncating other entries is normal.
func (v *view) lostCommitSymptom(loss *symptom, c *commit) *symptom {
	s := &symptom{outcome: loss.outcome, since: min(c.event.At, loss.until), until: loss.until, unsafe: true, otherwise: loss}
	s.outcome.Reason, s.from = "committed", max(s.since-v.leadUp(), 0)
	s.measure = func(r *rerun, _ int64) int64 {
		applied, lost := map[position]bool{}, false
		r.see = func(e *sim.Event) {
			switch e.Kind {
			case sim.Applied:
				applied[position{e.Entry.Index, e.Entry.Term}] = true
			case sim.Truncated:
				lost = lost || applied[position{e.Fact.Index, e.Fact.OwnTerm}]
			}
		}
		return one(r.advance(s.until+v.leadUp(), func() bool { return lost }))
	}
	return s
}
