package why

import (
	"bytes"
	"slices"

	"raftplayground/paxos"
	"raftplayground/raft"
)

func commitGoal(e raft.Entry) *Goal { return &Goal{Code: goalCommit, Facts: about(raft.None, e)} }

func goalOf(code string, s *server, index raft.Index) *Goal {
	return &Goal{Code: code, Facts: Facts{Server: s.id, Index: index}}
}

// subject returns the entry that a question about an index means, and a server that has it or has compacted it.
func (v *view) subject(index raft.Index, asked *server) (raft.Entry, *server) {
	has := func(s *server) bool { return s != nil && index > 0 && (s.term(index) != 0 || s.base() >= index) }
	holder := asked
	if knowers := v.where(func(s *server) bool { return s.knows(index) && has(s) }); !has(holder) && len(knowers) > 0 {
		holder = v.server(knowers[0])
		if leader := v.leading(); leader != nil && slices.Contains(knowers, leader.id) {
			holder = leader
		}
	}
	if !has(holder) {
		holder = v.leading()
	}
	if !has(holder) {
		holder = nil
		for i := range v.servers {
			if s := &v.servers[i]; has(s) && (holder == nil || s.term(index) > holder.term(index)) {
				holder = s
			}
		}
	}
	if holder == nil {
		return raft.Entry{}, nil
	}
	e, ok := holder.entry(index)
	if !ok {
		e = raft.Entry{Index: index}
	}
	return e, holder
}

// commit explains the entry at an index of a server's log, or of the cluster's if no server is given.
func (v *view) commit(a *Answer, index raft.Index, at raft.NodeID) {
	var asked *server
	if at != raft.None {
		asked = v.server(at)
		asked.readFormerDisk()
	}
	e, holder := v.subject(index, asked)
	if holder == nil {
		a.Code, a.Facts = v.pick("noEntry", "empty"), Facts{Server: at, Index: index}
		a.say(Present, "noEntry", Facts{Index: index})
		return
	}
	if asked == nil {
		asked = holder
	}
	a.Facts = Facts{Server: asked.id, Index: index, LogTerm: e.Term}
	_, displaced := v.history.displacing(e)
	knowers := v.where(func(s *server) bool {
		return s.knows(index) && (e.Term == 0 || v.holds(s, e) || s.base() >= index && !displaced)
	})
	switch c := v.history.commitOf(e); {
	case holder.shown.Former > 0 && index >= holder.shown.Former:
		v.abandonedEntry(a, e, holder)
	case c != nil && c.wrong && len(knowers) > 0:
		a.Code = "marked"
		v.tellCommit(a, e)
		copies := about(raft.None, e)
		if copies.Servers = v.where(func(s *server) bool { return v.holds(s, e) }); len(copies.Servers) > 0 {
			a.say(Present, "copies", copies)
		}
	case len(knowers) > 0 || e.Term == 0:
		v.tellCommit(a, e)
		v.spread(a, e, asked, knowers)
	case asked != holder && !v.paxos:
		a.Code = "noEntry"
		a.say(Present, "noEntry", Facts{Server: asked.id, Index: index})
		v.resolve(a, v.forecast(goalOf(goalStore, asked, index)))
	default:
		v.tellCommit(a, e)
		v.uncommitted(a, e, holder)
	}
	if e.Kind == raft.ConfEntry && a.Code != "committed" && !v.cfg.Broken.Has(raft.RuleConfOnAppend) {
		a.note(noteConf)
	}
}

// abandonedEntry explains an entry on a disk that predates a forced recovery, which the new cluster doesn't have.
func (v *view) abandonedEntry(a *Answer, e raft.Entry, holder *server) {
	a.Code = "abandoned"
	if forced := v.history.forced; forced.exists() {
		f := about(holder.id, e)
		f.At = forced.At
		if forced.Server != holder.id {
			f.Peer = forced.Server
		}
		a.cite("forced", f, forced)
	}
	a.say(Present, "former", Facts{Server: holder.id})
	v.advise(a, goalOf(goalCatchUp, holder, 1))
}

// tellCommit says whether an entry was ever marked as committed, and whether another one took its index.
func (v *view) tellCommit(a *Answer, e raft.Entry) (committed, displaced bool) {
	if e.Term == 0 {
		return false, false
	}
	h := v.history
	c := h.commitOf(e)
	other, displaced := h.displacing(e)
	if created, ok := h.created[position{e.Index, e.Term}]; c != nil && c.wrong {
		a.cite("marked", c.facts(), c.event)
		c = nil
	} else if c != nil {
		f := c.facts()
		f.Reason = codeIf(c.early, "early")
		a.cite("committed", f, c.event)
	} else if ok && same(v.paxos, &created.entry, &e) && !displaced {
		a.cite("uncommitted", created.facts(), created.event)
	}
	if !displaced {
		return c != nil, false
	}
	for i := 0; c != nil && i < len(h.losses); i++ { // a committed entry is only displaced if its copies were destroyed
		if l := h.losses[i]; l.how == "wiped" && same(v.paxos, &l.entry, &e) && l.event.Seq < other.event.Seq {
			tellLoss(a, l)
		}
	}
	f := about(other.server, e)
	f.At, f.PeerLog = other.event.At, other.entry.Term
	if command, ok := commandOf(&other.entry); ok {
		f.Client = clientOf(command).String()
	}
	if bytes.Equal(other.entry.Data, e.Data) {
		f.Client = "" // the same command under a later term, which isn't "another command"
	}
	a.cite("displaced", f, other.event)
	return c != nil, true
}

func tellLoss(a *Answer, l loss) {
	f := l.facts()
	f.Reason = l.how
	if l.peer != l.server {
		f.Peer = l.peer
	}
	if !slices.ContainsFunc(a.Claims, func(c Claim) bool { return c.Code == "removed" && c.Index == f.Index && c.Events[0] == l.event }) {
		a.cite("removed", f, l.event)
	}
}

// spread explains why a server doesn't know yet that an entry is committed.
func (v *view) spread(a *Answer, e raft.Entry, s *server, knowers []raft.NodeID) {
	known := Facts{Server: s.id, Index: e.Index}
	switch {
	case s.up && s.CommitIndex >= e.Index && slices.Contains(knowers, s.id):
		a.Code = v.pick("committed", "chosen")
		a.say(Present, "knows", known)
		return
	case slices.Contains(knowers, s.id):
		a.Code, a.PeerIndex, a.Rule = "gap", s.CommitIndex+1, paxos.RuleApplyInOrder.String()
		known.PeerIndex = a.PeerIndex
		a.say(Present, "gap", known)
		v.quote(a, paxos.RuleApplyInOrder)
	default:
		a.Code = v.pick("unlearned", "untold")
		if len(knowers) > 0 {
			a.Peer = knowers[0]
			if leader := v.leading(); leader != nil && slices.Contains(knowers, leader.id) {
				a.Peer = leader.id
			}
			if base := v.server(a.Peer).base(); base >= e.Index {
				a.say(Present, "compacted", Facts{Server: a.Peer, Index: e.Index, PeerIndex: base})
			} else {
				a.say(Present, "knows", Facts{Server: a.Peer, Index: e.Index})
			}
		}
		if s.term(e.Index) == 0 && s.base() < e.Index {
			a.Code = v.pick("lacks", "untold")
			a.say(Present, "noEntry", known)
		} else {
			a.say(Present, "unaware", known)
		}
	}
	v.catchUp(a, goalOf(goalCatchUp, s, e.Index))
}

// catchUp resolves a goal for one server. A server that was removed can only be added by a working leader, so the
// answer may have to get one first.
func (v *view) catchUp(a *Answer, g *Goal) {
	if g.Code == goalCatchUp && v.server(g.Server).up && v.server(g.Server).CommitIndex >= g.Index {
		return // after a safety violation, it may have got there with different entries
	}
	f := v.forecast(g)
	if v.explain(a, f) {
		return
	}
	if !v.needsLeader(a, g.Server) {
		v.giveUp(a, f)
	}
}

// needsLeader explains a server that has no place in the newest configuration, while no leader can change that.
func (v *view) needsLeader(a *Answer, id raft.NodeID) bool {
	newest := &v.servers[0]
	for i := range v.servers {
		if s := &v.servers[i]; s.newer(newest) {
			newest = s
		}
	}
	if newest.Conf.IsVoter(id) || len(newest.Conf.Voters) == 0 || a.Question != Timeout && slices.Contains(newest.Conf.Members(), id) {
		return false
	}
	if leader := v.leading(); v.works(leader) && leader.CommitIndex == leader.lastIndex() {
		return false
	}
	f := Facts{Server: id, Reason: "outsider"}
	if slices.Contains(newest.Conf.Members(), id) {
		f.Reason = "learner"
	}
	if f.Peer = newest.id; f.Peer == id {
		f.Peer = raft.None
	}
	a.say(Present, "excluded", f)
	a.say(Rule, "note", Facts{Reason: "membership"})
	v.resolve(a, v.forecast(v.leaderGoal()))
	return true
}

// uncommitted explains an entry that no running server knows to be committed.
func (v *view) uncommitted(a *Answer, e raft.Entry, holder *server) {
	if v.describeEntry(a, e, holder); v.history.wasCommitted(e) {
		a.Reason = "committed"
	}
	if _, displaced := v.history.displacing(e); !displaced && !v.outvoted(e) {
		f := v.forecast(commitGoal(e))
		if v.explain(a, f) || f.status == missed {
			return
		}
	}
	v.catchUp(a, goalOf(goalSettle, holder, e.Index))
}

// outvoted reports whether some server knows that a different entry is committed at this entry's index.
func (v *view) outvoted(e raft.Entry) bool {
	return len(v.where(func(s *server) bool { return s.knows(e.Index) && !v.holds(s, e) })) > 0
}

// describeEntry says who has an entry, and what the leader makes of it. It sets the answer's code and facts.
func (v *view) describeEntry(a *Answer, e raft.Entry, holder *server) {
	leader, conf := v.leading(), &holder.Conf
	if leader != nil && leader.runs() {
		conf = &leader.Conf
	}
	holders := v.where(func(s *server) bool { return v.holds(s, e) })
	copies := about(raft.None, e)
	copies.Servers = holders
	_, displaced := v.history.displacing(e)
	if v.history.wasCommitted(e) && !displaced && !v.outvoted(e) {
		a.say(Present, "forgottenCommit", Facts{Index: e.Index})
	}
	a.say(Present, "copies", copies)
	a.Facts = Facts{Server: holder.id, Index: e.Index, LogTerm: e.Term, Servers: holders}.counting(conf, holders)
	if leader == nil || !leader.runs() {
		if a.Code = v.pick("noLeader", "leaderless"); displaced {
			a.Code = "doomed"
		}
		v.noLeader(a)
		return
	}
	if !v.holds(leader, e) {
		a.Code, a.Peer, a.PeerTerm, a.PeerLog = "doomed", leader.id, leader.CurrentTerm, leader.term(e.Index)
		if leader.base() < e.Index {
			lacks := about(leader.id, e)
			lacks.Term = leader.CurrentTerm
			a.say(Present, "leaderLacks", lacks)
		}
		return
	}
	v.standing(a, leader)
	a.Code, a.Server, a.Term, a.Rule = "counting", leader.id, leader.CurrentTerm, v.countingRule(leader)
	a.Others = v.where(func(s *server) bool { return conf.IsVoter(s.id) && !slices.Contains(holders, s.id) })
	switch {
	case v.paxos:
		v.quote(a, paxos.RuleMajorityAccepts)
	case !v.serves(leader):
		a.Code = "unable"
	case !v.works(leader):
		hung := v.sayHung(a, leader)
		a.Code, a.Others, a.Span = "stuck", hung.Servers, hung.Span
	case e.Term != leader.CurrentTerm:
		a.Code, a.Rule = "oldTerm", raft.RuleCommitOwnTerm.String()
		if i := slices.IndexFunc(leader.Log, func(own raft.Entry) bool { return own.Term == leader.CurrentTerm }); i >= 0 {
			a.PeerIndex = leader.Log[i].Index
		}
		a.say(Present, "oldTerm", Facts{Server: leader.id, Term: leader.CurrentTerm, Index: e.Index, LogTerm: e.Term})
		v.quote(a, raft.RuleCommitOwnTerm)
	default:
		v.acknowledged(a, leader, e.Index)
	}
}

// acknowledged says which copies of an entry a Raft leader has counted.
func (v *view) acknowledged(a *Answer, leader *server, index raft.Index) {
	a.Servers = v.where(func(s *server) bool {
		return s == leader && leader.Durable >= index ||
			slices.ContainsFunc(leader.Peers, func(p raft.Progress) bool { return p.ID == s.id && p.MatchIndex >= index })
	})
	a.Others = v.where(func(s *server) bool { return leader.Conf.IsVoter(s.id) && !slices.Contains(a.Servers, s.id) })
	a.Facts = a.counting(&leader.Conf, a.Servers)
	a.say(Present, "acknowledged", Facts{Server: leader.id, Index: index, Tally: a.Tally, Old: a.Old})
}

// behind explains why a server hasn't caught up: to an index, or to the rest of the cluster if that is 0.
func (v *view) behind(a *Answer, s *server, index raft.Index) {
	ahead, leader := s, v.leading()
	for i := range v.servers {
		if other := &v.servers[i]; other.up && other.CommitIndex > ahead.CommitIndex {
			ahead = other
		}
	}
	if leader != nil && leader.CommitIndex >= ahead.CommitIndex {
		ahead = leader
	}
	committed := ahead.CommitIndex
	if index > 0 {
		committed = min(committed, index)
	} else if leader != nil {
		index = leader.lastIndex()
	}
	position := func(s *server) {
		a.say(Present, "position", Facts{Server: s.id, Index: s.lastIndex(), PeerIndex: s.CommitIndex})
	}
	if s.up {
		position(s)
	} else {
		a.say(Present, "down", Facts{Servers: []raft.NodeID{s.id}})
	}
	if ahead != s {
		position(ahead)
	}
	a.Facts = Facts{Server: s.id, Index: committed}
	if ahead != s {
		a.Peer = ahead.id
	}
	var next raft.Entry
	if leader != nil {
		next, _ = leader.entry(index)
	}
	switch {
	case committed > 0 && (!s.up || s.CommitIndex < committed):
		// A follower that the majority depends on holds back the leader's commit index too, however much it lacks.
		if next.Term != 0 && v.works(leader) && leader.lastTerm() == leader.CurrentTerm && s != leader && s.lastIndex() < index {
			committed = index
		}
		a.Code = "behind"
		v.catchUp(a, goalOf(goalCatchUp, s, committed))
	case next.Term != 0 && !v.holds(s, next) && s.CommitIndex < index:
		a.Code, a.Index = "lacks", index
		v.catchUp(a, goalOf(goalStore, s, index))
	case leader == nil || leader.frozen:
		v.leader(a)
		a.Code, a.Facts = "leaderless", Facts{Server: s.id}
	default:
		a.Code = "current"
		a.say(Present, "current", Facts{Server: s.id, Index: committed})
	}
}

// gone explains why an entry left a server's log. Term 0 means the last entry that was lost at the index.
func (v *view) gone(a *Answer, s *server, index raft.Index, term raft.Term) {
	a.Facts = Facts{Server: s.id, Index: index, LogTerm: term}
	lost, found := v.history.lastLoss(func(l *loss) bool {
		return l.server == s.id && l.entry.Index == index && (term == 0 || l.entry.Term == term)
	})
	s.readFormerDisk()
	own, there := s.entry(index)
	switch {
	case there && (own.Term == term || !found && (term == 0 || v.paxos)):
		a.Code, a.LogTerm = "there", own.Term
		a.say(Present, "holds", about(s.id, own))
	case index > 0 && index <= s.base() && (!found || s.term(index) == term && term != 0):
		a.Code, a.PeerIndex = "compacted", s.base()
		a.say(Present, "compacted", Facts{Server: s.id, Index: index, PeerIndex: s.base()})
	case v.lostInSnapshot(a, s, lost.event):
	case !found:
		a.Code = "never"
		a.say(Past, "neverRemoved", a.Facts)
	default:
		a.Code, a.LogTerm, a.Event, a.At, a.Peer, a.PeerTerm = lost.how, lost.entry.Term, lost.event.Seq, lost.event.At, lost.peer, lost.peerTerm
		if rule, ok := lossRules[lost.how]; ok && !v.paxos {
			a.Rule = rule.String()
		}
		tellLoss(a, lost)
		v.recover(a, s, lost.entry)
	}
}

// lostInSnapshot explains an entry that was compacted, and then lost with the snapshot after a given event.
func (v *view) lostInSnapshot(a *Answer, s *server, after Citation) bool {
	index := a.Index
	for _, l := range slices.Backward(v.history.snapshotLosses) {
		if l.server != s.id || l.entry.Index < index || index == 0 || l.event.Seq <= after.Seq || after.exists() && a.LogTerm != 0 {
			continue
		}
		a.Code, a.Reason, a.Event, a.At = l.how, "committed", l.event.Seq, l.event.At
		a.cite("snapshotLost", Facts{Server: s.id, Index: index, Reason: l.how, At: l.event.At}, l.event)
		if !s.knows(index) && len(v.where(func(other *server) bool { return other.lastIndex() >= index })) > 0 {
			v.catchUp(a, goalOf(goalCatchUp, s, index))
		}
		return true
	}
	return false
}

var lossRules = map[string]raft.Rule{"truncated": raft.RuleReplaceConflict, "installed": raft.RuleSnapshotReplacesLog, "crashed": raft.RuleDurableLog}

// recover explains how a lost entry comes back: from another server, or as a new command.
func (v *view) recover(a *Answer, s *server, e raft.Entry) {
	committed, displaced := v.tellCommit(a, e)
	if committed {
		a.Reason = "committed"
	}
	command, isCommand := commandOf(&e)
	o := v.history.operations[v.history.bySerial[serial{clientOf(command), command.Serial}]]
	survives := len(v.where(func(s *server) bool { return v.holds(s, e) || committed && s.base() >= e.Index })) > 0
	elsewhere := -1
	if o != nil {
		elsewhere = slices.IndexFunc(o.effects, func(other effect) bool { return !same(v.paxos, &other.entry, &e) })
	}
	switch {
	case v.holds(s, e):
		a.say(Present, "holds", about(s.id, e))
	case committed && !displaced && s.base() >= e.Index:
		a.say(Present, "compacted", Facts{Server: s.id, Index: e.Index, PeerIndex: s.base()})
	case committed && !displaced && survives:
		v.catchUp(a, goalOf(goalCatchUp, s, e.Index))
	case !isCommand || o == nil:
	case elsewhere >= 0:
		a.add(Claim{Kind: Past, Code: "saidAgain", Facts: effectFacts(o, o.effects[elsewhere]), Obstacle: true})
	case o.Outcome == "":
		v.awaitReply(a, o)
	default:
		v.again(a, o)
	}
}
