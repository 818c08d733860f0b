package wording

import (
	"cmp"
	"slices"

	"raftplayground/internal/why/answer"
	"raftplayground/internal/why/cause"
	"raftplayground/internal/why/faults"
	"raftplayground/internal/why/view"
	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// outages are the faults that take a server away from the others. Any search finds only as many of them as it takes to
// make a difference, so the record lists them from the run itself.
var outages = []string{"down", "wiped", "frozen", "cut", "loss"}

// waits are the outcomes that last until a majority has done something.
var waits = []string{"slowOperation", "noReply", "slowCommit", "backlog", "lagging", "slowElection"}

// recorder collects the record of an answer.
type recorder struct {
	*view.View
	a        *answer.Answer
	s        *cause.Symptom
	suspects []*faults.Suspect
	ended    []int // positions in the history of the leaderships whose end bears on the question
}

// tellRecord adds what the run recorded about the outcome. s is nil if nothing went wrong.
func tellRecord(v *view.View, a *answer.Answer, s *cause.Symptom) {
	r := recorder{View: v, a: a, s: cmp.Or(s, &cause.Symptom{}), suspects: faults.Suspects(v.History, v.Cluster.Config(), v.Now)}
	r.ended = r.leaderships()
	record := answer.Record{Ends: r.ends(), Faults: slices.Concat(r.pastOutages(), r.presentOutages())}
	if record.Faults = append(record.Faults, r.conditions(record.Faults)...); len(record.Ends)+len(record.Faults) > 0 {
		a.Record = &record
	}
}

func (r *recorder) isAbout(outcomes ...string) bool {
	return slices.Contains(outcomes, r.s.Outcome.Code)
}

func (r *recorder) asksAboutLeaders() bool {
	return slices.Contains([]answer.Question{answer.Leader, answer.Change, answer.Changes, answer.Progress}, r.a.Question) || r.isAbout("noLeader")
}

// waited reports whether the outcome is a wait that needs an explanation.
func (r *recorder) waited() bool {
	return r.isAbout(waits...) && (len(r.a.Causes) > 0 || r.a.Asks() || pick(r.a, "stalls") != nil || r.s.Until-r.s.Since > cause.Noticeable)
}

// endOf returns the event that ended a leadership: the leader's own, or else the election of the next leader.
func (r *recorder) endOf(i int) answer.Claim {
	l, leaders := &r.History.Leaders[i], r.History.Leaders
	c := answer.Claim{Kind: answer.Past, Code: "ousted", Facts: l.End}
	end := l.Ended
	if i+1 < len(leaders) && (!end.Exists() || leaders[i+1].Elected.Seq < end.Seq) {
		next := &leaders[i+1]
		c.Code, c.Facts, end = "replaced", answer.Facts{Server: l.Server, Peer: next.Server, PeerTerm: next.Term}, next.Elected
	}
	c.At, c.Events = end.At, []answer.Citation{end}
	return c
}

func (r *recorder) leaderships() (ended []int) {
	last, recent := r.LastOusted(), r.RecentChanges()
	all := r.a.Question == answer.Changes || r.isAbout("churn")
	vacant := last == len(r.History.Leaders)-1 && (r.asksAboutLeaders() || r.isAbout(waits...) && r.s.Outcome.At == 0)
	for i := 0; i <= last; i++ {
		at := r.endOf(i).At
		if all && slices.Contains(recent, i+1) || i == last && (vacant || r.a.Question == answer.Change) ||
			r.isAbout("leaderChange") && at == r.s.Outcome.At ||
			r.waited() && !r.isAbout("lagging") && at <= r.s.Until && (i+1 == len(r.History.Leaders) || r.History.Leaders[i+1].Elected.At > r.s.Since) {
			ended = append(ended, i)
		}
	}
	return ended
}

// ends tells how each leadership ended. Many ends are counted by their reason instead.
func (r *recorder) ends() (ends []answer.Claim) {
	for _, i := range r.ended {
		end := r.endOf(i)
		if len(r.ended) <= answer.MaxTold {
			ends = append(ends, end)
			continue
		}
		reason := cmp.Or(end.Reason, end.Code)
		k := slices.IndexFunc(ends, func(c answer.Claim) bool { return c.Reason == reason })
		if k < 0 {
			k, ends = len(ends), append(ends, answer.Claim{Kind: answer.Past, Code: "ends", Facts: answer.Facts{Reason: reason}})
		}
		c := &ends[k]
		c.Count, c.Servers, c.Events = c.Count+1, union(c.Servers, end.Server), append(c.Events, end.Events...)
	}
	return ends
}

func union(ids []raft.NodeID, more ...raft.NodeID) []raft.NodeID {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(ids, more))))
}

// matters reports whether an outage of a server bears on the question. While a leader works, one follower's lag
// doesn't depend on the other followers.
func (r *recorder) matters(id raft.NodeID) bool {
	leader := r.Leading()
	switch {
	case id == r.s.Outcome.Server, slices.ContainsFunc(r.ended, func(i int) bool { return r.History.Leaders[i].Server == id }),
		slices.ContainsFunc(r.a.Causes, func(c answer.Culprit) bool { return c.Code != "cut" && slices.Contains(c.Servers, id) }):
		return true
	case r.isAbout("lagging") && r.Works(leader) && !slices.ContainsFunc(r.a.Causes, r.stopsAnother):
		return false
	case r.Works(leader):
		return leader.Conf.IsVoter(id)
	}
	return len(r.Where(func(s *view.Server) bool { return s.Conf.IsVoter(id) })) > 0
}

func (r *recorder) stopsAnother(c answer.Culprit) bool {
	return slices.Contains(outages, c.Code) && len(c.Links) == 0 && len(view.Without(c.Servers, r.s.Outcome.Server)) > 0
}

func (r *recorder) touches(f *answer.Facts) bool {
	return len(f.Servers)+len(f.Links) == 0 || slices.ContainsFunc(f.Servers, r.matters) ||
		slices.ContainsFunc(f.Links, func(l [2]raft.NodeID) bool { return r.matters(l[0]) || r.matters(l[1]) })
}

// lasts reports whether the question is about the state that the cluster is in now.
func (r *recorder) lasts() bool {
	if r.a.Question == answer.Action {
		return slices.Contains([]string{"noLeader", "changing", "early"}, r.a.Cause) && !r.Works(r.Leading())
	}
	if !r.Works(r.Leading()) && (r.asksAboutLeaders() || r.isAbout(waits...) && r.s.Outcome.At == 0) {
		return true
	}
	return r.s.Outcome.At == 0 && (r.waited() || r.isAbout("churn", "unstable"))
}

// presentOutages returns the outages that are in force now.
func (r *recorder) presentOutages() (all []answer.Culprit) {
	if !r.lasts() {
		return nil
	}
	for _, code := range []string{"down", "frozen"} {
		if ids := r.Where(func(s *view.Server) bool { return !s.Runs() && s.Condition() == code && r.matters(s.ID) }); len(ids) > 0 {
			all = append(all, answer.Culprit{Code: code, Facts: answer.Facts{Servers: ids}})
		}
	}
	for _, f := range faults.Separations(r.State.Cuts, len(r.Servers)) {
		if r.touches(&answer.Facts{Links: f.Links}) {
			all = append(all, answer.Culprit{Code: "cut", Facts: f})
		}
	}
	for _, c := range faults.Merged(r.where(func(x *faults.Suspect) bool { return x.Code == "loss" && x.Lasts() && r.touches(&x.Facts) })) {
		c.Remedies = nil
		all = append(all, c)
	}
	for _, x := range r.suspects { // cite the commands behind them
		if i := slices.IndexFunc(all, func(c answer.Culprit) bool { return c.Code == x.Code }); i >= 0 && x.Code != "loss" && x.Lasts() && r.touches(&x.Facts) {
			all[i].Events = answer.Latest(append(all[i].Events, x.Events...))
		}
	}
	return all
}

func (r *recorder) where(match func(*faults.Suspect) bool) []*faults.Suspect {
	return slices.DeleteFunc(slices.Clone(r.suspects), func(x *faults.Suspect) bool { return !match(x) })
}

// periods returns the stretches of the past in which an outage bears on the question.
func (r *recorder) periods() (all [][2]raft.Micros) {
	if r.s.Outcome.At == 0 && !r.isAbout("churn") && r.a.Question != answer.Change && r.a.Question != answer.Changes {
		return nil // an outage that is over doesn't explain the present
	}
	for _, i := range r.ended {
		if end := r.endOf(i); end.Reason != "crashed" && end.Reason != "frozen" && len(cause.CommandBehind(r.View, i)) == 0 {
			all = append(all, [2]raft.Micros{end.At - r.LeadUp(), end.At})
		}
	}
	since, blamed := r.s.Since, false
	for _, c := range r.a.Causes {
		if slices.Contains(outages, c.Code) && !r.isAbout("leaderChange", "churn") {
			since, blamed = min(since, cmp.Or(c.Until, raft.Never)-1), true
		}
	}
	if r.s.Outcome.At != 0 && (blamed || r.waited()) {
		all = append(all, [2]raft.Micros{since, r.s.Until})
	}
	return all
}

// pastOutages returns the outages in those periods, other than those that presentOutages has.
func (r *recorder) pastOutages() (all []answer.Culprit) {
	periods, lasts := r.periods(), r.lasts()
	found := r.where(func(x *faults.Suspect) bool {
		return slices.Contains(outages, x.Code) && !(lasts && x.Lasts()) && r.touches(&x.Facts) &&
			slices.ContainsFunc(periods, func(p [2]raft.Micros) bool { return x.At <= p[1] && x.Overlaps(p[0]) })
	})
	for _, c := range faults.Merged(found) {
		began, ended, episodes := raft.Micros(0), raft.Never, uint64(0)
		for _, x := range found {
			if x.Code == c.Code {
				began, ended, episodes = max(began, x.At), min(ended, cmp.Or(x.Until, raft.Never)), episodes+1
			}
		}
		c.Until, c.Partly, c.Remedies = cmp.Or(c.Until, r.Now), false, nil
		if began >= ended && began > c.At {
			c.Count = episodes
		}
		if c.Code != "cut" {
			all = append(all, c)
			continue
		}
		for _, f := range faults.Separations(c.Links, len(r.Servers)) {
			c.Servers, c.Others, c.Links = f.Servers, f.Others, f.Links
			all = append(all, c)
		}
	}
	return all
}

// conditions returns the commands that the run gives as the reason for an end or the outcome, and the other faults and
// settings that a search has pointed to. A command that only a replay points to is left to the experiment.
func (r *recorder) conditions(told []answer.Culprit) (all []answer.Culprit) {
	var commands []*faults.Suspect
	for _, i := range r.ended {
		commands = append(commands, cause.CommandBehind(r.View, i)...)
	}
	has := func(list []answer.Culprit, code string) bool {
		return slices.ContainsFunc(list, func(c answer.Culprit) bool { return c.Code == code })
	}
	for _, c := range r.a.Causes {
		isCommand := slices.Contains([]string{"timeout", "align", "transfer", "tampered", "membership", "workload"}, c.Code)
		if c.Reason == "late" || c.Reason == sim.DoRemoveServer && slices.Contains(c.Servers, r.s.Outcome.Server) { // the run shows its effect
			isCommand = false
		}
		if has(told, c.Code) || r.a.Replay != nil && (isCommand || slices.Contains(outages, c.Code) && c.Code != "wiped") {
			continue
		}
		if r.s.Outcome.At != 0 || c.Partly {
			c.Until = cmp.Or(c.Until, r.Now)
		}
		all = append(all, r.everywhere(c))
	}
	for _, c := range faults.Merged(commands) {
		if i := slices.IndexFunc(all, func(own answer.Culprit) bool { return own.Code == c.Code }); i < 0 && !has(told, c.Code) {
			all = append(all, c)
		} else if i >= 0 && all[i].Reason == c.Reason {
			all[i].Servers = union(all[i].Servers, c.Servers...)
		}
	}
	for i := range all {
		all[i].Partly, all[i].Remedies = false, nil
	}
	return all
}

// everywhere adds the other voters whose disks were at least as slow as a culprit's, at the same time.
func (r *recorder) everywhere(c answer.Culprit) answer.Culprit {
	for _, x := range r.suspects {
		if c.Code == "slowDisk" && x.Code == c.Code && x.Span >= c.Span && r.touches(&x.Facts) &&
			(x.Lasts() && c.Until == 0 || c.Until != 0 && x.At <= r.s.Until && x.Overlaps(r.s.Since)) {
			c.Servers = union(c.Servers, x.Servers...)
		}
	}
	return c
}
