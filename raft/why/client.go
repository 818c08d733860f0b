package why

import (
	"slices"

	"raftplayground/raft"
	"raftplayground/raft/kv"
	"raftplayground/raft/sim"
)

// operation tells what has happened to a client's read or write, and what it's waiting for.
func (v *view) operation(a *Answer, o *operation) {
	a.Facts = o.facts()
	a.Server, a.Span = o.asked, v.now-o.invoked.At
	switch {
	case o.inLine():
		place := slices.IndexFunc(v.state.Waiting, func(w sim.WaitingState) bool { return w.ID == o.ID })
		a.Code, a.Count = "inLine", uint64(place+1)
		a.cite("inLine", a.Facts, o.invoked)
		v.awaitReply(a, o)
	case o.Outcome == "":
		a.cite("waiting", a.Facts, o.invoked)
		v.tellEntries(a, o)
		a.tellTrail(o)
		v.describeWait(a, o)
		if a.Code != "lease" || !v.adviseLease(a, o) {
			v.awaitReply(a, o)
		}
	case o.Outcome == sim.OutcomeUnknown:
		a.Span = o.Returned - o.Invoked
		a.cite("gaveUp", a.Facts, o.invoked, o.returned)
		v.tellEntries(a, o)
		v.abandoned(a, o)
	default:
		a.Span, a.Index, a.Value = o.Returned-o.Invoked, o.Index, o.Result
		f := a.Facts
		if f.Reason = o.Outcome; o.isRead() {
			f.Reason = "read"
		}
		a.cite("answered", f, o.invoked, o.returned)
		v.tellEntries(a, o)
		v.answered(a, o)
	}
}

// tellEntries follows a write through the log: the entries that leaders created for it, and what became of them.
func (v *view) tellEntries(a *Answer, o *operation) {
	if o.isRead() {
		return
	}
	told := 0
	for i, p := range o.placed {
		applied := slices.ContainsFunc(o.effects, func(e effect) bool { return same(v.paxos, &e.entry, &p.entry) })
		_, displaced := v.history.displacing(p.entry)
		// A client that retries creates many entries. The first, the last and the decided ones tell the story.
		if !isCommand(&p.entry) || !applied && (told >= maxTold || i > 0 && i < len(o.placed)-1 && !displaced) {
			continue
		}
		told++
		f := p.facts()
		f.Client, f.Operation = o.Client.String(), o.ID
		a.cite("appended", f, p.event)
		if displaced || applied {
			v.tellCommit(a, p.entry)
		} else if l, ok := v.lossOf(p); ok {
			tellLoss(a, l)
		}
	}
	for _, e := range o.effects[:min(len(o.effects), maxTold)] {
		a.say(Past, "applied", effectFacts(o, e))
	}
}

// tellTrail adds what happened to the latest request, and puts the story after its headline in order.
func (a *Answer) tellTrail(o *operation) {
	a.Claims = append(a.Claims, o.trail...)
	slices.SortStableFunc(a.Claims[1:], func(x, y Claim) int { return bySeq(x.Events[0], y.Events[0]) })
}

// isCommand reports whether an entry holds a write, as opposed to the registration of a session.
func isCommand(e *raft.Entry) bool {
	c, ok := commandOf(e)
	return ok && c.Op != kv.Register
}

func (v *view) lossOf(p record) (loss, bool) {
	return v.history.lastLoss(func(l *loss) bool { return l.server == p.server && same(v.paxos, &l.entry, &p.entry) })
}

func effectFacts(o *operation, e effect) Facts {
	f := e.facts()
	f.Client, f.Operation, f.Reason, f.Events = o.Client.String(), o.ID, e.outcome, []Citation{e.event}
	if e.outcome == "" && o.Outcome == sim.OutcomeUnknown && e.event.Seq > o.returned.Seq {
		f.Reason, f.Span = "late", e.event.At-o.Returned
	}
	return f
}

// surviving returns the operation's latest entry that a server still has, preferring the leader's.
func (v *view) surviving(o *operation, wanted func(*raft.Entry) bool) (raft.Entry, *server) {
	candidates := v.where(func(*server) bool { return true })
	if leader := v.leading(); leader != nil {
		candidates = slices.Insert(candidates, 0, leader.id)
	}
	for _, id := range candidates {
		for _, p := range slices.Backward(o.placed) {
			if s := v.server(id); v.holds(s, p.entry) && wanted(&p.entry) {
				e, _ := s.entry(p.entry.Index)
				return e, s
			}
		}
	}
	return raft.Entry{}, nil
}

// describeWait says where a pending operation stands, and sets the answer's code.
func (v *view) describeWait(a *Answer, o *operation) {
	talk, _ := v.c.ConversationOf(o.Client)
	registering := o.serial != o.Serial
	e, holder := v.surviving(o, func(e *raft.Entry) bool { return o.isRead() || registering || isCommand(e) })
	leader := v.leading()
	if leader != nil && leader.frozen {
		leader = nil
	}
	replied := talk.Reply != nil && talk.Reply.Client.Outcome != sim.OutcomeNotLeader
	switch {
	case v.paxos:
		v.describePaxosWait(a, o, e, holder)
		return
	case o.isRead():
		v.describeRead(a, o, talk, leader)
		return
	case replied && registering:
		a.Code = "opened"
	case replied:
		a.Code, a.Index = "answering", talk.Reply.Client.Index
	case len(o.effects) > 0:
		a.Code, a.Index = "done", o.effects[0].entry.Index
	case leader == nil:
		a.Code = "noLeader"
		v.noLeader(a)
	case holder == leader && !leader.knows(e.Index):
		v.describeNested(a, e, holder)
		if a.Code = "unasked"; registering {
			a.Code = "opening"
		} else if talk.Awaited && o.asked == leader.id {
			a.Code = "committing"
		}
	case leader.Transfer != raft.None:
		a.Code, a.Server, a.Peer, a.Term = "transferring", leader.id, leader.Transfer, leader.CurrentTerm
		a.add(Claim{Kind: Present, Code: "transferring", Facts: Facts{Server: leader.id, Peer: leader.Transfer}, Obstacle: true})
	case !v.works(leader):
		v.standing(a, leader)
		if a.Code, a.Server, a.Term = "unproven", leader.id, leader.CurrentTerm; v.serves(leader) {
			a.Code, a.Servers = "stuck", v.sayHung(a, leader).Servers
		}
	case holder != nil && holder.leads() && holder.CurrentTerm < leader.CurrentTerm:
		a.Index = e.Index
		v.deposed(a, holder, leader)
	default:
		v.describeExchange(a, o, talk, leader, holder == nil)
	}
	if talk.GivesUp != raft.Never {
		a.Facts = v.due(a.Facts, talk.GivesUp)
	}
}

// describeNested describes an operation's entry. The entry's code becomes the reason.
func (v *view) describeNested(a *Answer, e raft.Entry, holder *server) {
	own := a.Facts
	v.describeEntry(a, e, holder)
	a.Client, a.Operation, a.Key, a.Span, a.Reason = own.Client, own.Operation, own.Key, own.Span, a.Code
}

func (v *view) describePaxosWait(a *Answer, o *operation, e raft.Entry, holder *server) {
	switch leader := v.leading(); {
	case holder != nil && (v.history.wasCommitted(e) || holder.knows(e.Index)):
		a.Code, a.Index, a.Reason = "waiting", e.Index, "chosen"
	case holder != nil:
		v.describeNested(a, e, holder)
		a.Code = "waiting"
	case leader == nil || leader.frozen:
		a.Code, a.Reason = "unplaced", "coming"
		if !slices.ContainsFunc(v.servers, func(s server) bool { return v.reach(&s).Votes.Reached }) {
			a.Reason = "few"
		}
		v.noLeader(a)
	default:
		if a.Code, a.Reason = "unplaced", "leads"; !v.serves(leader) {
			a.Reason = "minority"
		}
		v.standing(a, leader)
	}
	v.notRunning(a, v.server(o.asked))
}

func (v *view) deposed(a *Answer, old, leader *server) {
	a.Code, a.Server, a.Term, a.Peer, a.PeerTerm = "deposed", old.id, old.CurrentTerm, leader.id, leader.CurrentTerm
	a.say(Present, "deposed", Facts{Server: a.Server, Term: a.Term, Peer: a.Peer, PeerTerm: a.PeerTerm})
}

// notRunning says so if a server is down or frozen.
func (v *view) notRunning(a *Answer, s *server) {
	if !s.runs() {
		a.say(Present, s.condition(), Facts{Servers: []raft.NodeID{s.id}})
	}
}

// condition returns the code for a server that isn't running.
func (s *server) condition() string {
	if s.frozen {
		return "frozen"
	}
	return "down"
}

// describeExchange sets the code for a write that a working leader hasn't received. The trail has the details.
func (v *view) describeExchange(a *Answer, o *operation, talk sim.Conversation, leader *server, inNoLog bool) {
	asked := v.server(o.asked)
	v.notRunning(a, asked)
	var last Claim
	if len(o.trail) > 0 {
		last = o.trail[len(o.trail)-1]
	}
	if n := len(o.placed); n > 0 && inNoLog && talk.Request == nil {
		if l, ok := v.lossOf(o.placed[n-1]); ok {
			a.Code, a.Reason, a.Server, a.Index, a.LogTerm = "gone", l.how, l.server, l.entry.Index, l.entry.Term
			return
		}
	}
	switch {
	case !asked.runs() && talk.Reply == nil && !talk.Told:
		if a.Code = "silent"; asked.frozen {
			a.Reason = "frozen"
		}
	case last.Reason == "lost":
		a.Code, a.Reason = "lost", last.Code
	case last.Reason == "redirected":
		a.Code, a.Peer = "sentOn", last.Peer
	case last.Reason == "rejected":
		a.Code = "sentAway"
	default:
		a.Code, a.Peer, a.PeerTerm = "asking", leader.id, leader.CurrentTerm
	}
}

func (v *view) replyGoal(o *operation) *Goal {
	return &Goal{Code: goalAnswer, Facts: o.facts(), givesUp: max(o.invoked.At+sim.OperationTimeout, v.now)}
}

// awaitReply explains when a pending operation gets its reply. If no repair comes in time, it advises a new attempt.
func (v *view) awaitReply(a *Answer, o *operation) {
	if f := v.forecast(v.replyGoal(o)); !v.explain(a, f) && !v.again(a, o) && !v.afterAll(a, o) {
		v.giveUp(a, f)
	}
}

func effectGoal(o *operation) *Goal {
	return &Goal{Code: goalEffect, Facts: o.facts(), client: o.Client, serial: o.Serial}
}

// afterAll explains a write that gets no reply in time, and that must not be sent again: how it can still take
// effect, or else how the cluster gets a leader.
func (v *view) afterAll(a *Answer, o *operation) bool {
	if o.isRead() {
		return false
	}
	if !o.tookEffect() && !o.inLine() && v.explain(a, v.forecast(effectGoal(o))) {
		return true
	}
	if f := v.forecast(v.leaderGoal()); !f.prompt() {
		return v.advise(a, f.goal)
	}
	return o.tookEffect() || v.superseded(o)
}

func (o *operation) tookEffect() bool {
	return slices.ContainsFunc(o.effects, func(e effect) bool { return e.outcome == "" })
}

// superseded reports whether a later write to the same key has taken effect, or still may.
func (v *view) superseded(o *operation) bool {
	for _, other := range v.history.operations {
		if other.ID > o.ID && !other.isRead() && other.Key == o.Key && (other.tookEffect() || len(other.effects) == 0) {
			return true
		}
	}
	return false
}

// again advises sending an operation again, with the repairs that it needs. It never repeats a write that took effect,
// or would with those repairs, or one that a newer write has superseded.
func (v *view) again(a *Answer, o *operation, first ...Claim) bool {
	g := &Goal{Code: goalRetry}
	if !o.isRead() {
		if o.tookEffect() || v.superseded(o) {
			return false
		}
		g.client, g.serial = o.Client, o.Serial
	}
	code, command := "again", sim.Action{Do: o.Op, Key: o.Key}
	switch {
	case o.isRead():
		code = "readAgain"
	case len(o.effects) > 0 && o.effects[0].outcome == kv.Mismatch.String():
		code, command.Value, command.Expect = "compareAgain", &o.Value, &o.effects[0].result
	case o.Op == kv.CAS.String():
		command.Value, command.Expect = &o.Value, &o.Expect
	case o.Op == kv.Put.String():
		command.Value = &o.Value
	}
	if leader := v.leading(); v.works(leader) {
		command.To = leader.id
	}
	return v.advise(a, g, append(first, advice(code, Facts{Key: o.Key}, command))...)
}

func advice(code string, f Facts, command sim.Action) Claim {
	return Claim{Kind: Advice, Code: code, Facts: f, Obstacle: true, Take: 1, Remedies: []Remedy{{command}}}
}

// abandoned explains an operation that its client gave up on. A write may still take effect.
func (v *view) abandoned(a *Answer, o *operation) {
	a.Code, a.Reason, a.Peer = "gaveUp", o.reason, o.previous
	if len(o.effects) > 0 {
		e, code := o.effects[0], "tookEffect"
		if e.outcome != "" {
			code = "noEffect"
			v.again(a, o)
		}
		a.Code, a.Index, a.Reason, a.Peer = v.pick(code, "gaveUp"), e.entry.Index, "", raft.None
		return
	}
	a.tellTrail(o)
	if !o.isRead() {
		a.cite("notApplied", o.facts(), o.invoked)
		e, holder := v.surviving(o, isCommand)
		if holder != nil && !holder.knows(e.Index) {
			v.describeNested(a, e, holder)
			a.Code = v.pick("open", "gaveUp")
		}
		f := v.forecast(effectGoal(o))
		if f.status == reached && holder == nil {
			a.Code = v.pick("late", "gaveUp")
		}
		_, displaced := v.history.displacing(e)
		if f.status == reached || holder != nil && !displaced {
			if v.explain(a, f) {
				return
			}
		} else {
			v.predict(a, f)
		}
	}
	switch f := v.forecast(v.leaderGoal()); {
	case v.again(a, o), !f.prompt() && v.advise(a, f.goal):
	case o.isRead() || !v.superseded(o):
		a.add(Claim{Kind: Unknown, Code: "unknown", Goal: &Goal{Code: goalRetry}})
	}
}

func (v *view) answered(a *Answer, o *operation) {
	switch {
	case o.isRead():
		v.freshness(a, o)
	case o.Outcome == sim.OutcomeOK:
		a.Code = "answered"
	default:
		a.Code = o.Outcome
		v.again(a, o)
	}
}
