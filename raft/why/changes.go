package why

import (
	"slices"

	"raftplayground/raft"
)

// An answer cites at most this many events for one claim, and tells at most this many changes of leader in full.
const maxCited, maxTold = 8, 3

// window is how far back changes of leader count as recent.
func (v *view) window() raft.Micros { return min(v.now, 10*second+20*v.cfg.ElectionTimeout[1]) }

// recentChanges returns the positions in the history of the recently elected leaders that had a predecessor.
func (v *view) recentChanges() []int {
	var recent []int
	for i, l := range v.history.leaders {
		if i > 0 && l.elected.At >= v.now-v.window() {
			recent = append(recent, i)
		}
	}
	return recent
}

func (v *view) changes(a *Answer) {
	leader, leaders := v.leading(), v.history.leaders
	f := v.forecast(v.stableGoal())
	if leader == nil && len(leaders) == 0 || !v.works(leader) && f.wins == 0 {
		v.leader(a)
		a.Code, a.Facts = "leaderless", Facts{}
		return
	}
	recent := v.recentChanges()
	culprit, commanded := v.tellPattern(a, recent)
	if len(leaders) > 0 && (len(recent) > 0 || leaders[len(leaders)-1].ended.exists()) {
		v.tellChanges(a, 1)
	}
	holds := f.status == reached && !f.reign.elected
	if leader != nil && leader.runs() {
		v.standing(a, leader)
	}
	v.resolve(a, f)
	if _, busiest := f.elections(); culprit == raft.None && len(recent) < 2 && f.stepDown != nil && f.stepDown.Peer != raft.None {
		culprit = busiest
	}
	a.Facts = Facts{Span: v.window(), Count: uint64(len(recent))}
	switch {
	case f.prompt() && commanded && f.stepDown == nil:
		a.Code = "asked"
	case holds && len(recent) < 2:
		a.Code, a.Server, a.Term = "steady", f.by, f.reign.term
		if n := len(leaders); n > 0 {
			a.Span = v.now - leaders[n-1].elected.At
		}
	case culprit != raft.None:
		a.Code, a.Server = "disturbed", culprit
		if !v.paxos {
			a.Rule = raft.RuleHigherTerm.String()
		}
		if !v.paxos && !v.c.SettingsOf(culprit).PreVote && !slices.ContainsFunc(a.Claims, func(c Claim) bool { return c.Code == "unrest" }) {
			a.say(Rule, "note", Facts{Reason: "preVote"})
		}
	default:
		a.Code = "unsteady"
	}
}

// tellPattern counts the recent changes. It returns the server whose elections caused most of them, if there is one,
// and whether commands caused them all.
func (v *view) tellPattern(a *Answer, recent []int) (culprit raft.NodeID, commanded bool) {
	if len(recent) == 0 {
		return raft.None, false
	}
	var elected []Citation
	var winners []raft.NodeID
	deposed := make([][]Citation, len(v.servers)+1)
	commanded = true
	for _, i := range recent {
		before, l := &v.history.leaders[i-1], &v.history.leaders[i]
		elected, winners = append(elected, l.elected), append(winners, l.server)
		if c := before.deposing; c.reason == "expired" {
			deposed[c.server] = append(deposed[c.server], c.started)
		}
		commanded = commanded && slices.Contains([]string{"crashed", "frozen", "removed", "asked", "transferred"}, v.causeOfChange(i-1))
	}
	a.cite("changes", Facts{Count: uint64(len(recent)), Span: v.window(), Servers: latest(winners)}, latest(elected)...)
	for id, events := range deposed {
		if len(events) > 1 && 4*len(events) >= len(recent) {
			a.cite("deposedBy", Facts{Server: raft.NodeID(id), Count: uint64(len(events)), Span: v.window()}, latest(events)...)
		}
		if 3*len(events) > 2*len(recent) {
			culprit = raft.NodeID(id)
		}
	}
	v.tellOutages(a)
	return culprit, commanded
}

// tellOutages names the fault that has come back most often recently, if any has.
func (v *view) tellOutages(a *Answer) {
	type outage struct {
		server raft.NodeID
		how    string
	}
	events := map[outage][]Citation{}
	var worst outage
	for _, s := range v.history.suspects(v.c.Config(), v.now) {
		var kind outage
		switch {
		case s.At < v.now-v.window() || len(s.Events) == 0:
		case s.Code == "cut":
			kind.server, _ = hub(s.Links)
			kind.how = s.Code
		case s.Code == "down":
			kind = outage{s.Servers[0], "crashed"}
		case s.Code == "frozen":
			kind = outage{s.Servers[0], s.Code}
		}
		if kind.server == raft.None {
			continue
		}
		if events[kind] = append(events[kind], s.Events...); len(events[kind]) > len(events[worst]) {
			worst = kind
		}
	}
	if n := len(events[worst]); n > 1 {
		a.cite("outages", Facts{Server: worst.server, Reason: worst.how, Count: uint64(n), Span: v.window()}, latest(events[worst])...)
	}
}

func latest[T any](all []T) []T { return all[max(len(all)-maxCited, 0):] }

// causeOfChange classifies how the leader at this position in the history lost its office.
func (v *view) causeOfChange(i int) string {
	l := &v.history.leaders[i]
	c := l.deposing
	if !l.ended.exists() {
		c = v.history.leaders[i+1].campaign
	}
	switch {
	case c.reason == "forced":
		return "asked"
	case c.reason == "told":
		return "transferred"
	case !l.ended.exists():
		return "replaced"
	case slices.Contains([]string{"crashed", "frozen", "removed", "noQuorum"}, l.end.Reason):
		return l.end.Reason
	}
	return "disturbed"
}

// lastOusted returns the position of the last leader that lost its office, or -1.
func (v *view) lastOusted() int {
	leaders := v.history.leaders
	if n := len(leaders); n > 0 && leaders[n-1].ended.exists() {
		return n - 1
	}
	return max(len(leaders)-2, -1)
}

// tellChanges adds the events of the last changes of leader, in the order in which they happened.
func (v *view) tellChanges(a *Answer, count int) {
	var story Answer
	leaders, last := v.history.leaders, v.lastOusted()
	for i := max(last-count+1, 0); i <= last; i++ {
		l := &leaders[i]
		tellCampaign(&story, l.deposing)
		if l.ended.exists() {
			end := l.end
			end.At = l.ended.At
			story.cite("ousted", end, l.ended)
		}
		if i+1 < len(leaders) {
			next := &leaders[i+1]
			if !l.deposing.started.exists() {
				tellCampaign(&story, next.campaign)
			}
			story.cite("elected", Facts{Server: next.server, Term: next.term, At: next.elected.At}, next.elected)
		}
	}
	slices.SortStableFunc(story.Claims, func(a, b Claim) int { return bySeq(a.Events[0], b.Events[0]) })
	a.Claims = append(a.Claims, slices.CompactFunc(story.Claims, func(a, b Claim) bool { return a.Events[0] == b.Events[0] })...)
}

func tellCampaign(a *Answer, c campaign) {
	if !c.started.exists() {
		return
	}
	if m := c.missed; m.event.exists() && c.reason == "expired" {
		a.cite("messageLost", Facts{Server: m.from, Peer: c.server, Type: m.kind.String(), Reason: m.reason}, m.event)
	}
	reason := c.reason
	if c.aborted.exists() {
		a.cite("transferAborted", Facts{Server: c.aborted.Server, Peer: c.server, At: c.aborted.At}, c.aborted)
		reason = "toldLate"
	}
	a.cite("campaigned", Facts{Server: c.server, Term: c.term, Reason: reason, At: c.started.At}, c.fired, c.started)
}

// lastChange explains the latest change of leader, and the ones just before it.
func (v *view) lastChange(a *Answer) {
	leaders, last := v.history.leaders, v.lastOusted()
	if last < 0 {
		a.Code = "never"
		if len(leaders) == 0 {
			v.leader(a)
			a.Code = "leaderless"
			return
		}
		first := leaders[0]
		a.Facts = Facts{Server: first.server, Term: first.term, At: first.elected.At}
		a.cite("onlyLeader", a.Facts, first.elected)
		return
	}
	recent := v.recentChanges()
	if len(recent) > 1 {
		v.tellPattern(a, recent)
	}
	v.tellChanges(a, min(max(len(recent), 1), maxTold))
	a.Code = v.causeOfChange(last)
	a.Facts = Facts{Server: leaders[last].server, Term: leaders[last].term, Count: uint64(len(recent)), Span: v.window()}
	v.resolve(a, v.forecast(v.stableGoal()))
}
