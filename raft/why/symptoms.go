package why

import (
	"cmp"
	"slices"

	"raftplayground/internal/critical"
	"raftplayground/raft"
	"raftplayground/raft/sim"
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
		return v.entrySymptom(a, v.leading().CommitIndex+1, v.leading(), code)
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

// newest returns the server that leads in the highest term, or None.
func newest(c *sim.Cluster) raft.NodeID {
	best, highest := raft.None, raft.Term(0)
	for id := raft.NodeID(1); int(id) <= c.Count(); id++ {
		if role, term, _ := c.RoleOf(id); role == raft.Leader && term > highest {
			best, highest = id, term
		}
	}
	return best
}

// led reports whether a replay has a leader that can commit.
func (r *rerun) led() bool {
	id := newest(r.c)
	status, up := r.v.statusOf(r.c, id)
	return up && canCommit(r.c, id, &status.Conf, r.v.horizon(r.v.leaderGoal()))
}

func (v *view) leaderSymptom(a *Answer) *symptom {
	leader := v.leading()
	if v.works(leader) {
		if len(v.recentChanges()) > 1 || a.Asks() {
			return v.churnSymptom(a)
		}
		if len(v.recentChanges()) == 0 {
			return nil
		}
		return v.changeSymptom()
	}
	s := &symptom{outcome: outcomeOf("noLeader", Facts{}), from: v.now, until: v.now}
	if leader != nil && leader.runs() {
		s.outcome.Reason, s.outcome.Server, s.since = "unable", leader.id, v.now
	} else if change := v.changeSymptom(); change != nil {
		s.since = change.since
	}
	if i := slices.IndexFunc(a.Claims, func(c Claim) bool { return c.Code == "splitVote" }); i >= 0 {
		s.outcome.Reason, s.outcome.Servers, s.outcome.Term = "split", a.Claims[i].Servers, a.Claims[i].Term
	}
	at := v.now
	if a.Asks() { // the cluster is stuck, so the question isn't whether an election would have been over by now
		at += 2 * v.leadUp()
	}
	s.measure = func(r *rerun, _ int64) int64 {
		r.advance(at, nil)
		return one(!r.led())
	}
	return s
}

// splitBrainSymptom is a second leader in one term, if the latest leader is one.
func (v *view) splitBrainSymptom() *symptom {
	leaders := v.history.leaders
	for i := len(leaders) - 1; i >= max(len(leaders)-maxTold, 1); i-- {
		second := &leaders[i]
		k := slices.IndexFunc(leaders[:i], func(l leadership) bool { return l.term == second.term && l.server != second.server })
		if k < 0 || second.elected.At < v.now-v.window() {
			continue
		}
		f := Facts{Server: leaders[k].server, Peer: second.server, Term: second.term, At: second.elected.At}
		s := &symptom{outcome: outcomeOf("twoLeaders", f), since: leaders[k].elected.At, until: f.At, unsafe: true}
		s.from = max(s.since-v.leadUp(), 0)
		s.measure = func(r *rerun, _ int64) int64 {
			winners, twice := map[raft.Term]raft.NodeID{}, false
			r.see = func(e *sim.Event) {
				if e.Kind == sim.RoleChanged && e.Fact.Role == raft.Leader {
					twice = twice || cmp.Or(winners[e.Fact.Term], e.Server) != e.Server
					winners[e.Fact.Term] = e.Server
				}
			}
			return one(r.advance(s.until+v.leadUp(), func() bool { return twice }))
		}
		return s
	}
	return nil
}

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

// countChanges measures how often a replay loses its leader between two times.
func countChanges(from, to raft.Micros) func(*rerun, int64) int64 {
	return func(r *rerun, limit int64) (changes int64) {
		r.advance(from, nil)
		leader := newest(r.c)
		r.see = func(e *sim.Event) {
			elected := e.Kind == sim.RoleChanged && e.Fact.Role == raft.Leader
			if leader != raft.None && (elected || e.Server == leader && (e.Kind == sim.Crashed || e.Kind == sim.RoleChanged)) {
				changes, leader = changes+1, raft.None
			}
			if elected {
				leader = e.Server
			}
		}
		r.advance(to, func() bool { return changes > limit })
		if leader == raft.None || !running(r.c, leader) { // a cluster that never has a leader isn't a stable one
			return max(changes, limit+1)
		}
		return changes
	}
}

// changeSymptom returns the latest change of leader, if there is one.
func (v *view) changeSymptom() *symptom { return v.oustingSymptom(v.lastOusted()) }

// oustingSymptom is the end of the leadership at a position in the history.
func (v *view) oustingSymptom(i int) *symptom {
	leaders := v.history.leaders
	if i < 0 {
		return nil
	}
	l := &leaders[i]
	f, c := Facts{Server: l.server, At: l.ended.At}, l.deposing
	s := &symptom{involved: []raft.NodeID{l.server}}
	if i+1 < len(leaders) {
		next := &leaders[i+1]
		if f.Peer = next.server; f.Peer == f.Server {
			f.Peer, f.Reason = raft.None, "again"
		}
		if !l.ended.exists() || next.elected.Seq < l.ended.Seq {
			f.At, c = next.elected.At, next.campaign
		}
		s.subject = &critical.Subject{Election: true, Term: next.term}
	}
	s.outcome, s.since, s.until = outcomeOf("leaderChange", f), f.At, f.At
	s.from = max(l.elected.At, f.At-5*v.leadUp())
	if c.started.exists() {
		s.since, s.involved = c.fired.At, append(s.involved, c.server)
	}
	if c.aborted.exists() { // without the delay, the leader would have changed earlier
		s.since, s.from = c.aborted.At-v.leadUp()/2, max(s.from, c.aborted.At+(c.fired.At-c.aborted.At)/2)
	}
	switch l.end.Reason {
	case "noQuorum":
		s.involved = nil
	case "crashed", "frozen": // other faults only decided whom it hit
		s.premise = func(x *suspect) bool {
			few, _ := sides(x.Links, len(v.servers))
			own := x.isolates(l.server) && x.At >= l.elected.At && (x.Code != "cut" || slices.Contains(few, l.server))
			return !own && f.At == l.ended.At
		}
	}
	s.from = min(s.from, f.At-1)
	end := f.At
	if i+1 < len(leaders) {
		end = min(max(end, leaders[i+1].elected.At), end+v.leadUp())
	}
	s.measure = countChanges(s.from, end+v.leadUp()/2)
	return s
}

func (v *view) churnSymptom(a *Answer) *symptom {
	recent := v.recentChanges()
	if len(recent) < 2 {
		if a.Asks() && (len(recent) == 0 || a.Code != "steady") {
			return &symptom{outcome: outcomeOf("unstable", Facts{})}
		}
		return v.changeSymptom()
	}
	s := &symptom{outcome: outcomeOf("churn", Facts{Count: uint64(len(recent)), Span: v.window()})}
	// The latest changes stand for all of them.
	recent = latest(recent)
	first, last := &v.history.leaders[recent[0]-1], v.history.leaders[recent[len(recent)-1]].elected.At
	s.since, s.until = cmp.Or(first.ended.At, last), last
	s.from = max(first.elected.At, min(s.since, v.history.leaders[recent[0]].elected.At)-2*v.leadUp())
	s.tolerated, s.measure = int64(len(recent)/3), countChanges(s.from, last+v.leadUp()/2)
	if !a.Asks() {
		s.outcome.At, s.otherwise = last, v.changeSymptom()
	}
	return s
}

// follow finds an operation in a replay, and returns where its progress is kept up to date. The workload's operations
// differ from run to run, so its client's next one of the same kind stands in.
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
			return one(found.Outcome == sim.OutcomeExpired)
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
		s.otherwise = v.oustingSymptom(i - 1)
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
		return one(found.Outcome == sim.OutcomeOK && found.Index < known)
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
		return one(len(at) > 1)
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
		r.advance(moment, nil)
		have := r.committed()
		target := have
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
	if first := s.measure; !over { // catching up once isn't enough if something else holds it back by now
		s.measure = func(r *rerun, limit int64) int64 {
			size := first(r, limit)
			if size <= limit && r.c.Now() < v.now {
				size = max(size, awaitCommit(v.now, behind.id, behind.up)(r, limit))
			}
			return size
		}
	}
	return s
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
	return s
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

func (v *view) voteSymptom(paper ballotPaper) *symptom {
	f, at := paper.facts, paper.event.At
	if f.Server == f.Peer {
		return nil
	}
	s := &symptom{since: at, from: max(at-v.leadUp()/2, 0), until: at}
	s.outcome = outcomeOf("refusedVote", Facts{Server: f.Server, Peer: f.Peer, At: at, Reason: f.Reason})
	s.involved = append([]raft.NodeID{f.Server, f.Peer}, f.Servers...)
	s.measure = func(r *rerun, _ int64) int64 {
		refused := false
		r.see = func(e *sim.Event) {
			other, ok := voteOf(e)
			refused = refused || ok && other.Reason == f.Reason && e.At >= s.from
		}
		return one(r.advance(at+v.leadUp()/2, func() bool { return refused }))
	}
	if f.Reason != raft.ReasonLogOlder.String() {
		return s
	}
	// Why the log was behind says more than why there was an election.
	older := &symptom{outcome: s.outcome, since: at, from: at, until: at, involved: []raft.NodeID{f.Peer}, otherwise: s}
	s.outcome.Reason = ""
	if created, ok := v.history.created[position{f.Index, f.LogTerm}]; ok {
		older.since = min(at, created.event.At)
	}
	older.measure = func(r *rerun, _ int64) int64 {
		r.advance(at, nil)
		return one(r.stateOf(f.Server).newer(r.stateOf(f.Peer)))
	}
	return older
}

// timerSymptom is an election timer that runs for longer than usual.
func (v *view) timerSymptom(id raft.NodeID) *symptom {
	return &symptom{
		outcome: outcomeOf("noTimeout", Facts{Server: id}), since: v.now, from: v.now, until: v.now, involved: []raft.NodeID{id},
		wait: true, tolerated: int64(healthy.ElectionTimeout[0]+healthy.ElectionTimeout[1]) / 2,
		premise: func(s *suspect) bool { return s.setting == nil },
		measure: func(r *rerun, _ int64) int64 {
			r.advance(v.now, nil)
			if timer := r.stateOf(id); timer.up && timer.Election.Deadline != raft.Never {
				clock, _ := r.c.ClockOf(id)
				rate := float64(timer.Election.Deadline-clock) / float64(max(r.c.ClusterTimeOf(id, timer.Election.Deadline)-v.now, 1))
				return int64(float64(timer.Election.Deadline-timer.Election.Set) / max(rate, 0.5))
			}
			return 0
		},
	}
}

// electionSymptom is the time that the cluster took to elect the leader at this position in the history.
func (v *view) electionSymptom(i int, path *critical.Path) *symptom {
	l := &v.history.leaders[i]
	s := &symptom{since: path.Start, from: path.Start, until: l.elected.At, wait: true, tolerated: int64(healthy.ElectionTimeout[1])}
	s.outcome = outcomeOf("slowElection", Facts{Server: l.server, Term: l.term, At: l.elected.At, Span: path.Total})
	if i > 0 { // without the old leader's trouble there is no election to measure
		old := v.history.leaders[i-1].server
		s.premise = func(s *suspect) bool {
			if few, _ := sides(s.Links, len(v.servers)); s.Code == "cut" && !slices.Contains(few, old) {
				return false
			}
			return s.isolates(old) && s.At <= path.Start+v.leadUp()/2 && s.overlaps(path.Start) && s.overlaps(l.elected.At)
		}
	}
	s.measure = func(r *rerun, limit int64) int64 {
		r.advance(path.Start, nil)
		won := false
		r.see = func(e *sim.Event) { won = won || e.Kind == sim.RoleChanged && e.Fact.Role == raft.Leader }
		if r.advance(path.Start+raft.Micros(limit), func() bool { return won }) {
			return int64(r.c.Now() - path.Start)
		}
		return (limit + 1) * one(!r.led())
	}
	return s
}
