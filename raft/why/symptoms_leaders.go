package why

import (
	"cmp"
	"slices"

	"raftplayground/internal/critical"
	"raftplayground/raft"
	"raftplayground/raft/sim"
)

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

// commitsSoon reports whether a copy of a cluster commits anything within a time, once a leader is sent a write. A
// leader can be in touch with a majority and still fail at this, or the other way around.
func (v *view) commitsSoon(c *sim.Cluster, leader raft.NodeID, within raft.Micros) (committed bool) {
	v.spend(v.copyCost(c))
	events := 0
	probe := v.probe.Of(c, func(e *sim.Event) {
		events += v.eventCost(e)
		committed = committed || e.Server == leader && counts(e)
	})
	defer v.probe.Forget()
	write := ping(leader)
	write.At = probe.Now()
	_ = probe.Do(write) // it's only refused if the clients are busy with other requests
	for end := write.At + within; !committed && probe.Now() < end && v.spend(stepCost(probe, events)); {
		next, _ := probe.Next()
		events = 0
		probe.RunUntil(min(next, end))
	}
	return committed
}

// counts reports whether an event is a leader's own finding that a majority has an entry.
func counts(e *sim.Event) bool {
	return (e.Kind == sim.Committed || e.Kind == sim.Chosen) && e.Reason == "counted"
}

// hindrance describes a running leader that lacks a majority or working disks. It may still commit something,
// because of replies in flight, a disk that is working off its queue, or another election.
func (v *view) hindrance(leader *server) Facts {
	f := Facts{Server: leader.id, Reason: "unable"}
	switch {
	case !v.commitsSoon(v.c, leader.id, v.promptly(&Goal{})) && !v.exhausted():
	case v.serves(leader):
		f.Reason, f.Span = "disks", v.hungDisks(leader).Span
	default:
		f.Reason = "minority"
	}
	return f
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
		s.outcome.Facts, s.since = v.hindrance(leader), v.now
	} else if change := v.changeSymptom(); change != nil {
		s.since = change.since
	}
	if i := slices.IndexFunc(a.Claims, func(c Claim) bool { return c.Code == "splitVote" }); i >= 0 {
		s.outcome.Reason, s.outcome.Servers, s.outcome.Term = "split", a.Claims[i].Servers, a.Claims[i].Term
	}
	if s.outcome.Server == raft.None {
		s.from = max(v.now-2*v.leadUp(), 0)
		s.unrest = timeWithoutLeader(s.from, v.now)
		if i := slices.IndexFunc(a.Claims, func(c Claim) bool { return c.Code == "wins" }); i >= 0 && !a.Asks() {
			s.alike = staysVacant(v.now, v.now+a.Claims[i].In*9/10)
		}
	}
	at := v.now
	if a.Asks() { // the cluster is stuck, so the question isn't whether an election would have been over by now
		at += 2 * v.leadUp()
	}
	s.measure = func(r *rerun, _ int64) int64 {
		r.advance(at, nil)
		return one(!r.led() || s.outcome.Server != raft.None && !r.c.IsManual() && !v.commitsSoon(r.c, newest(r.c), second))
	}
	return s
}

// staysVacant measures whether a replay has no leader in touch with a majority at one time, and none that works at another.
func staysVacant(from, to raft.Micros) func(*rerun, int64) int64 {
	return func(r *rerun, _ int64) int64 {
		r.advance(from, nil)
		leader := r.stateOf(newest(r.c))
		if leader.up && majority(&leader.Conf, func(id raft.NodeID) bool { return connected(r.c, leader.id, id) }).Reached {
			return 0
		}
		r.advance(to, nil)
		return one(!r.led())
	}
}

// timeWithoutLeader samples a replay between two times, and measures how often it has no running leader.
func timeWithoutLeader(from, to raft.Micros) func(*rerun, int64) int64 {
	return func(r *rerun, _ int64) (vacant int64) {
		for at := from; at <= to; at += max((to-from)/32, 1) {
			r.advance(at, nil)
			leader := newest(r.c)
			vacant += one(leader == raft.None || !running(r.c, leader))
		}
		return vacant
	}
}

// countElections measures how many elections a replay starts between two times.
func countElections(from, to raft.Micros) func(*rerun, int64) int64 {
	return func(r *rerun, _ int64) (started int64) {
		r.see = func(e *sim.Event) {
			started += one(e.Kind == sim.RoleChanged && e.At >= from && (e.Fact.Role == raft.Candidate || e.Fact.Role == raft.PreCandidate))
		}
		r.advance(to, nil)
		return started
	}
}

// backlogSymptom is a leader that stays, but takes long to commit the entries that it has or gets, or nil.
func (v *view) backlogSymptom() *symptom {
	leader := v.leading()
	if !v.works(leader) {
		return nil
	}
	f, isSlow := Facts{Server: leader.id}, false
	if leader.CommitIndex < leader.lastIndex() {
		f.Index = leader.lastIndex()
		o := v.run(trial{goal: goalOf(goalCatchUp, leader, f.Index), limit: second})
		isSlow = o.status != reached && !o.cutShort
	} else {
		isSlow = !v.commitsSoon(v.c, leader.id, second) && !v.exhausted()
	}
	if !isSlow {
		return nil
	}
	return &symptom{outcome: outcomeOf("backlog", f)}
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
	if l.end.Reason == "noQuorum" {
		s.involved = nil
	}
	s.from = min(s.from, f.At-1)
	s.remains = func(r *rerun) bool { return countChanges(f.At-1, f.At)(r, 0) > 0 }
	if (l.end.Reason == "crashed" || l.end.Reason == "frozen") && f.At == l.ended.At { // other faults only decided whom it hit
		s.premise = func(x *suspect) bool {
			few, _ := sides(x.Links, len(v.servers))
			return !x.isolates(l.server) || x.At < l.elected.At || x.Code == "cut" && (f.Peer == raft.None || !slices.Contains(few, l.server))
		}
		if f.Peer == raft.None { // a partition could have had the leader replaced, but so far it has only stopped
			s.measure = countChanges(s.from, f.At)
			return s
		}
	} else {
		s.alike, s.unrest = countChanges(s.from, f.At), countElections(s.from, f.At+v.leadUp())
	}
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
			if !slices.ContainsFunc(a.Claims, func(c Claim) bool { return c.Code == "stepsDown" || c.Code == "disturbs" }) {
				return v.backlogSymptom()
			}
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
	s.alike = func(r *rerun, _ int64) int64 {
		won := 0
		r.see = func(e *sim.Event) {
			won += int(one(e.Kind == sim.RoleChanged && e.Fact.Role == raft.Leader && e.At > s.from))
		}
		r.advance(last+v.leadUp()/2, nil)
		return one(2*won > len(recent))
	}
	if !a.Asks() {
		s.outcome.At, s.otherwise = last, v.changeSymptom()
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
	s.unrest = countElections(s.from, at+v.leadUp())
	if f.Reason != raft.ReasonLogOlder.String() {
		return s
	}
	// Why the log was behind says more than why there was an election.
	older := &symptom{outcome: s.outcome, since: at, from: s.from, until: at, involved: []raft.NodeID{f.Peer}, unrest: s.unrest, otherwise: s}
	if created, ok := v.history.created[position{f.Index, f.LogTerm}]; ok {
		older.since, older.involved = min(at, created.event.At), append(older.involved, created.server)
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
