package why

import (
	"cmp"
	"slices"

	"raftplayground/paxos"
	"raftplayground/raft"
)

// leaderGoal asks for a leader that outlasts the other servers' election timers.
func (v *view) leaderGoal() *Goal {
	return &Goal{Code: goalLeader, Facts: Facts{Span: min(max(2*v.cfg.ElectionTimeout[1], 600_000), 5*second)}}
}

// stableGoal asks for a leader that lasts through many election timeouts.
func (v *view) stableGoal() *Goal {
	g := v.leaderGoal()
	g.Span = max(g.Span, min(2*second+10*v.cfg.ElectionTimeout[1], 1000*v.cfg.Heartbeat, 30*second))
	return g
}

func (v *view) leader(a *Answer) {
	f := v.forecast(v.leaderGoal())
	if leader := v.leading(); leader != nil && leader.runs() {
		v.describeLeader(a, leader, f)
	} else {
		v.describeVacancy(a, f)
	}
	if f.prompt() && f.reign.elected {
		v.election(a, v.server(f.by))
	}
	v.resolve(a, f)
}

func (v *view) describeLeader(a *Answer, leader *server, f forecast) {
	a.Facts = v.standing(a, leader)
	a.Rule = v.countingRule(leader)
	switch {
	case v.works(leader):
		a.Code = "leads"
	case f.prompt() && f.by != leader.id && !v.paxos:
		a.Code, a.Servers = "coming", []raft.NodeID{f.by}
	case v.serves(leader):
		hung := v.sayHung(a, leader)
		a.Code, a.Servers, a.Span = "stuck", hung.Servers, hung.Span
	default:
		a.Code = v.pick("unable", "minority")
	}
	if leader.Transfer != raft.None {
		a.add(Claim{Kind: Present, Code: "transferring", Facts: Facts{Server: leader.id, Peer: leader.Transfer}, Obstacle: true})
	}
}

// noLeader describes a cluster whose newest leader, if it has one, is frozen. An older leader may still be running.
func (v *view) noLeader(a *Answer) {
	older := v.where(func(s *server) bool { return s.leads() && s.runs() })
	if len(older) == 0 {
		a.say(Present, "noLeader", Facts{})
		return
	}
	v.standing(a, v.server(older[0]))
	v.notRunning(a, v.leading())
}

// standing says who leads, and how many voters follow that leader.
func (v *view) standing(a *Answer, leader *server) Facts {
	followers := v.where(func(s *server) bool { return leader.Conf.IsVoter(s.id) && follows(v.c, s.id, leader.id) })
	f := Facts{Server: leader.id, Term: leader.CurrentTerm, Others: without(followers, leader.id)}.counting(&leader.Conf, followers)
	if !leader.Conf.IsVoter(leader.id) {
		f.Reason = "removed"
	}
	a.say(Present, "leads", f)
	f.Reason = ""
	return f
}

func (v *view) sayHung(a *Answer, leader *server) Facts {
	f := v.hungDisks(leader)
	a.say(Present, "hung", f)
	return f
}

func (v *view) hungDisks(leader *server) Facts {
	f := Facts{Span: raft.Never}
	f.Servers = v.where(func(s *server) bool {
		return leader.Conf.IsVoter(s.id) && writeTime(v.c, s.id) > v.horizon(v.leaderGoal())
	})
	for _, id := range f.Servers {
		f.Span = min(f.Span, writeTime(v.c, id))
	}
	return f
}

// countingRule returns the rule by which a leader counts its majority.
func (v *view) countingRule(leader *server) string {
	switch {
	case v.paxos:
		return paxos.RuleMajorityAccepts.String()
	case leader.Conf.Joint():
		return raft.RuleJointNeedsBoth.String()
	case !leader.Conf.IsVoter(leader.id):
		return raft.RuleRemovedLeaderDoesNotCount.String()
	}
	return raft.RuleCommitMajority.String()
}

// describeVacancy counts the votes of the best candidate in a cluster without a running leader.
func (v *view) describeVacancy(a *Answer, f forecast) {
	v.noLeader(a)
	var best *server
	var score []int
	var electable []raft.NodeID
	for _, id := range v.where(func(s *server) bool { return s.runs() && s.Campaigns }) {
		r := v.reach(v.server(id))
		wins := 0
		if r.Votes.Reached {
			wins, electable = 1, append(electable, id)
		}
		if own := []int{wins, r.Votes.Have, r.Copies.Have}; slices.Compare(own, score) > 0 {
			best, score = v.server(id), own
		}
	}
	a.Code = v.pick("blocked", "few")
	if best == nil {
		if len(v.where(func(s *server) bool { return s.Campaigns })) == 0 {
			a.Code = "nobody"
		}
		a.say(Present, "noCandidate", Facts{})
		a.Facts = a.counting(&v.servers[0].Conf, nil)
		return
	}
	voters := v.where(func(s *server) bool { return best.Conf.IsVoter(s.id) && v.grants(s, best) })
	a.Facts = Facts{Server: best.id, Term: best.CurrentTerm, Others: without(voters, best.id)}.counting(&best.Conf, voters)
	if f.status != reached {
		a.say(Present, "votes", a.Facts)
	} else {
		v.splitVote(a)
	}
	a.Rule, a.Servers = v.pick(raft.RuleMajorityWins.String(), paxos.RuleMajorityPromises.String()), electable
	refusers := v.where(func(s *server) bool {
		return best.Conf.IsVoter(s.id) && connected(v.c, best.id, s.id) && !v.grants(s, best)
	})
	switch {
	case f.status == reached || len(electable) > 0 && (f.wins > 0 || v.c.IsManual()):
		a.Code = "coming"
	case len(electable) > 0:
		a.Code = "hindered"
	case len(refusers) > 0 && v.reach(best).Copies.Reached:
		newer := v.newerLog(a, v.server(refusers[0]), best)
		a.Code, a.Rule, a.Peer = "newer", raft.RuleLogUpToDate.String(), refusers[0]
		a.Index, a.LogTerm, a.PeerIndex, a.PeerLog = newer.PeerIndex, newer.PeerLog, newer.Index, newer.LogTerm
	}
}

// splitVote names the candidates of the latest term, if each of them lacks a majority only because of the votes for its rivals.
func (v *view) splitVote(a *Answer) {
	if v.paxos || len(v.state.Broken) > 0 {
		return
	}
	var term raft.Term
	for i := range v.servers {
		term = max(term, v.servers[i].CurrentTerm)
	}
	won := func(s *server) bool {
		return majority(&s.Conf, func(id raft.NodeID) bool { return v.server(id).CurrentTerm == term && v.server(id).VotedFor == s.id }).Reached
	}
	if len(v.where(won)) > 0 { // the vote wasn't split, even if the winner has crashed since
		return
	}
	candidates := v.where(func(s *server) bool { return s.runs() && s.Role == raft.Candidate && s.CurrentTerm == term })
	for _, id := range candidates {
		c := v.server(id)
		available := func(voter raft.NodeID) bool {
			s := v.server(voter)
			if s.CurrentTerm == term && s.VotedFor != raft.None {
				return s.VotedFor == id
			}
			return s.runs() || slices.Contains(c.Granted, voter)
		}
		if majority(&c.Conf, available).Reached || !v.reach(c).Copies.Reached {
			return
		}
	}
	if len(candidates) > 1 {
		a.say(Present, "splitVote", Facts{Servers: candidates, Term: term})
	}
}

// grants reports whether a candidate can reach a voter whose log allows it to vote for that candidate.
func (v *view) grants(voter, candidate *server) bool {
	return connected(v.c, candidate.id, voter.id) && (v.paxos || !voter.newer(candidate) || v.cfg.Broken.Has(raft.RuleLogUpToDate))
}

func (v *view) newerLog(a *Answer, s, than *server) Facts {
	f := Facts{Server: s.id, Index: s.lastIndex(), LogTerm: s.lastTerm(), Peer: than.id, PeerIndex: than.lastIndex(), PeerLog: than.lastTerm()}
	a.add(Claim{Kind: Present, Code: "newerLog", Facts: f, Obstacle: a.Question == Vote})
	v.quote(a, raft.RuleLogUpToDate)
	return f
}

// election describes the election that a server has in progress, if any.
func (v *view) election(a *Answer, s *server) {
	if code := map[raft.Role]string{raft.Candidate: "election", raft.PreCandidate: "preElection"}[s.Role]; s.up && code != "" {
		f := Facts{Server: s.id, Term: s.CurrentTerm}.counting(&s.Conf, s.Granted)
		a.add(Claim{Kind: Present, Code: code, Facts: f, Obstacle: true})
	}
}

// progress answers with the question that is most to the point. Its code becomes the reason.
func (v *view) progress(a *Answer) {
	leader, waiting := v.leading(), v.longestWaiting()
	var code string
	switch {
	case len(v.recentChanges()) > 1 && v.keepsChanging():
		code = "changes"
		v.changes(a)
	case !v.works(leader) || !leader.runs():
		code = "leader"
		v.leader(a)
	case leader.CommitIndex < leader.lastIndex():
		code = "entry"
		v.commit(a, leader.CommitIndex+1, leader.id)
	case waiting != nil:
		code = "write"
		v.operation(a, waiting)
		a.Cause = a.Reason
	default:
		a.Code, a.Facts = "idle", Facts{Server: leader.id, Term: leader.CurrentTerm, Index: leader.lastIndex()}
		a.say(Present, "idle", a.Facts)
		a.Rule = v.countingRule(leader)
		return
	}
	a.Code, a.Reason = code, a.Code
}

func (v *view) keepsChanging() bool {
	f := v.forecast(v.stableGoal())
	return !f.prompt() && f.wins > 1
}

// longestWaiting returns the oldest write that has no reply yet, or nil.
func (v *view) longestWaiting() *operation {
	var oldest *operation
	for _, id := range v.history.current {
		if o := v.history.operations[id]; !o.isRead() && (oldest == nil || o.ID < oldest.ID) {
			oldest = o
		}
	}
	return oldest
}

func bySeq(a, b Citation) int { return cmp.Compare(a.Seq, b.Seq) }
