package wording

import (
	"cmp"
	"slices"

	"raftplayground/internal/clusterfacts"
	"raftplayground/internal/why/answer"
	"raftplayground/internal/why/cause"
	"raftplayground/internal/why/faults"
	"raftplayground/internal/why/history"
	"raftplayground/internal/why/view"
	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// choosePrinciple returns the rule that connects an answer's causes to its outcome, or nil.
func choosePrinciple(v *view.View, a *answer.Answer, s *cause.Symptom) *answer.Claim {
	for _, c := range a.Causes {
		if c.Code == "rule" {
			return &answer.Claim{Kind: answer.Rule, Code: "principle", Facts: answer.Facts{Reason: "broken", Rule: c.Rule}}
		}
	}
	if i := slices.IndexFunc(a.Claims, func(c answer.Claim) bool { return c.Code == "moveLeader" }); i >= 0 {
		if from, to := v.Server(a.Claims[i].Server), v.Server(a.Claims[i].Peer); v.MajorityTrip(to) < v.MajorityTrip(from) {
			return &answer.Claim{Kind: answer.Rule, Code: "principle", Facts: answer.Facts{Reason: "placement", Server: from.ID, RoundTrip: v.MajorityTrip(from)}}
		}
	}
	if rule := decidingRule(a); rule != "" && !v.Broken(rule) {
		return &answer.Claim{Kind: answer.Rule, Code: "rule", Facts: answer.Facts{Rule: rule}}
	}
	l := chooser{View: v, a: a, symptom: s}
	quoted := slices.IndexFunc(a.Claims, func(c answer.Claim) bool {
		return c.Kind == answer.Rule && c.Code != "untested" && (c.Code == "rule" || len(a.Causes) == 0 || c.Reason == "staleRead")
	})
	if reason, f := l.choose(); reason != "" && (len(a.Causes) > 0 || quoted < 0) {
		f.Reason = reason
		return &answer.Claim{Kind: answer.Rule, Code: "principle", Facts: f}
	}
	if quoted >= 0 {
		return new(a.Claims[quoted])
	}
	return nil
}

// decidingRule returns the rule that the core reported for the step that an answer opens with, or "".
func decidingRule(a *answer.Answer) string {
	if i := slices.IndexFunc(a.Claims, func(c answer.Claim) bool {
		return c.Code == "splitBallots" || c.Reason == "inherited" && a.Lead.Code == "slowCommit"
	}); i >= 0 {
		return a.Claims[i].Rule // these say more than the usual rule for the causes
	}
	switch lead := a.Lead; {
	case lead == nil:
	case slices.Contains([]string{"decided", "adopted", "skipped", "transferFailed"}, lead.Code):
		return lead.Rule
	case lead.Code == "timerSet", lead.Code == "vote" && lead.Reason == "granted" && a.Algorithm == sim.Raft:
		return a.Rule
	}
	return ""
}

// defaultClientTimeout is what a sim.Config.ClientTimeout of 0 means.
const defaultClientTimeout raft.Micros = 300_000

// chooser chooses the principle of an answer.
type chooser struct {
	*view.View
	a       *answer.Answer
	symptom *cause.Symptom // may be nil
}

// cause returns the first of the answer's causes with one of these codes, or nil.
func (l *chooser) cause(codes ...string) *answer.Culprit {
	if i := slices.IndexFunc(l.a.Causes, func(c answer.Culprit) bool { return slices.Contains(codes, c.Code) }); i >= 0 {
		return &l.a.Causes[i]
	}
	return nil
}

func (l *chooser) blames(codes ...string) bool { return l.cause(codes...) != nil }

func (l *chooser) says(codes ...string) bool {
	return slices.ContainsFunc(l.a.Claims, func(c answer.Claim) bool { return slices.Contains(codes, c.Code) })
}

// claim returns the facts of the answer's first claim with this code, which must exist.
func (l *chooser) claim(code string) answer.Facts {
	return l.a.Claims[slices.IndexFunc(l.a.Claims, func(c answer.Claim) bool { return c.Code == code })].Facts
}

// aboutNormalCase explains an opening claim that reports no problem.
func (l *chooser) aboutNormalCase() (string, answer.Facts) {
	switch lead := l.a.Lead; {
	case lead == nil:
	case lead.Code == "local":
		return "local", answer.Facts{}
	case lead.Code == "decided" && (lead.Reason == "lease" || lead.Reason == "leaseOver"):
		return "lease", answer.Facts{}
	case lead.Code == "answered" && lead.Reason == "mismatch":
		return "compare", answer.Facts{}
	case lead.Code == "compacted":
		return "snapshot", answer.Facts{}
	case lead.Code == "refused" && l.says("leads") && (lead.Cause == "changing" || lead.Cause == "early"):
		f := l.claim("leads")
		return lead.Cause, answer.Facts{Server: f.Server, Tally: f.Tally, Old: f.Old}
	case lead.Code == "onlyLeader" && lead.Reason == "first" && l.Config.ElectionTimeout[0] < l.Config.ElectionTimeout[1]:
		return "tie", answer.Facts{}
	case (lead.Code == "leads" || lead.Code == "onlyLeader") && l.a.Question != answer.Timeout && len(l.Servers) > 1 &&
		l.Works(l.Leading()) && !l.says("stepsDown") && !l.a.Asks() &&
		!slices.ContainsFunc(l.Servers, func(s view.Server) bool { return s.Shown.Options != nil }):
		return "stays", faults.TimingOf(&l.Config)
	}
	return "", answer.Facts{}
}

func (l *chooser) waitsForDisk() bool {
	return l.blames("slowDisk") && slices.ContainsFunc(l.Servers, func(s view.Server) bool { return l.Cluster.SettingsOf(s.ID).WaitForDisk })
}

func (l *chooser) choose() (string, answer.Facts) {
	if reason, f := l.aboutNormalCase(); reason != "" {
		return reason, f
	}
	switch {
	case l.a.Question == answer.Vote && l.Paxos:
		return "ballots", answer.Facts{}
	case l.says("splitVote") && len(l.a.Causes) == 0:
		return "tie", answer.Facts{}
	case l.blames("manual"):
		return "manual", answer.Facts{}
	case l.says("bypassed") && len(l.State.Broken) == 0:
		return "fastestMajority", answer.Facts{}
	case l.symptom == nil:
		return "", answer.Facts{}
	case l.symptom.Outcome.Code == "leaderChange" && l.a.Operation != 0:
		return "needsLeader", answer.Facts{}
	}
	switch o := &l.symptom.Outcome; o.Code {
	case "noLeader", "leaderChange", "churn", "unstable", "slowElection":
		return l.aboutLeaders(o)
	case "slowOperation", "noReply", "slowCommit", "backlog":
		return l.aboutCommits(o)
	case "lagging":
		return l.aboutFollowers(), answer.Facts{}
	case "staleRead":
		switch {
		case l.symptom.Lease && l.blames("hasty", "sluggish", "timing", "equal", "narrow", "option"):
			return "lease", answer.Facts{}
		case l.blames("wiped", "forced"):
			return "disks", answer.Facts{}
		}
	case "lostEntry":
		switch {
		case l.blames("wiped", "forced"):
			return "disks", answer.Facts{}
		case o.Reason == "crashed":
			return "memory", answer.Facts{}
		case !l.symptom.Unsafe:
			return "overwrite", answer.Facts{}
		}
	case "abandoned":
		return "force", answer.Facts{}
	case "expired":
		return "sessions", answer.Facts{}
	case "twoLeaders", "conflict":
		if l.blames("wiped", "forced") {
			return "disks", answer.Facts{}
		}
	case "refusedVote":
		return map[string]string{"logOlder": "upToDate", "alreadyVoted": "oneVote", "led": "sticky"}[l.a.Code], answer.Facts{}
	}
	return "", answer.Facts{}
}

// timing returns the timeouts and the round trip at the last moment when the causes acted together on the outcome.
func (l *chooser) timing() answer.Facts {
	at, id := cmp.Or(l.symptom.Outcome.At, l.Now), raft.None
	timers := l.cause("timing", "equal", "narrow")
	if timers != nil && len(timers.Servers) > 0 {
		id = timers.Servers[0]
	}
	for _, c := range []*answer.Culprit{timers, l.cause("slow")} {
		if c != nil && c.Until != 0 {
			at = min(at, c.Until-1)
		}
	}
	cfg := l.Config
	if l.Recorded {
		cfg = faults.SettingsAt(l.History, l.Cluster.Config(), at, id)
	}
	f := faults.TimingOf(&cfg)
	f.RoundTrip = faults.RoundTrip(cfg.Network)
	return f
}

// tooFar describes the voter whose timeout is shortest compared with its own round trip to a majority, if that timeout
// can run out before the votes arrive.
func (l *chooser) tooFar() (worst answer.Facts) {
	for _, id := range l.Where(func(s *view.Server) bool { return s.Runs() && s.Campaigns }) {
		f := faults.TimingOf(new(l.Cluster.SettingsOf(id)))
		f.Servers, f.RoundTrip = []raft.NodeID{id}, l.MajorityTrip(l.Server(id))
		if f.RoundTrip != raft.Never && f.RoundTrip-f.Span > worst.RoundTrip-worst.Span {
			worst = f
		}
	}
	return worst
}

// aboutTimers explains causes that upset the timing that elections rely on (§5.6).
func (l *chooser) aboutTimers() (string, answer.Facts) {
	switch f := l.timing(); {
	case !l.blames("slow", "timing", "equal", "narrow"):
	case f.RoundTrip > f.Span && l.tooFar().RoundTrip <= f.RoundTrip:
		return "roundTrip", f
	case f.Heartbeat < f.Span && l.tooFar().Servers != nil:
		return "roundTrip", l.tooFar()
	case l.blames("timing", "equal", "narrow") && 2*f.Heartbeat > f.Span:
		return "heartbeat", f
	case l.blames("equal", "narrow"):
		return "tie", answer.Facts{}
	}
	if l.waitsForDisk() {
		return "waitsForDisk", answer.Facts{}
	}
	return "", answer.Facts{}
}

// quorum returns the size of a majority, or nil in a joint configuration.
func (l *chooser) quorum() *answer.Tally {
	newest := &l.Servers[0]
	for i := range l.Servers {
		if s := &l.Servers[i]; s.Leads() || s.Newer(newest) && !newest.Leads() {
			newest = s
		}
	}
	if m := clusterfacts.Count(&newest.Conf, func(raft.NodeID) bool { return false }); m.Old == nil && m.Of > 0 {
		return &m.Tally
	}
	return nil
}

func (l *chooser) aboutLeaders(o *answer.Claim) (string, answer.Facts) {
	if reason, f := l.aboutTimers(); reason != "" {
		return reason, f
	}
	how := ""
	if i := l.LastOusted(); i >= 0 {
		how = l.CauseOfChange(i)
	}
	switch vacant := o.Code == "noLeader" || o.Code == "slowElection"; {
	case o.Reason == "split":
		return "oneVote", answer.Facts{}
	case l.says("newerLog"):
		return "upToDate", answer.Facts{}
	case vacant && l.blames("slowDisk") && o.Reason == "":
		return "durableVote", answer.Facts{}
	case o.Code == "noLeader" && o.Server != raft.None && l.blames("slowDisk"):
		return "durable", answer.Facts{}
	case vacant && (o.Code == "noLeader" && o.Server != raft.None || (l.a.Asks() || o.Code == "slowElection") && l.blames("down", "frozen", "cut", "loss", "lossy")):
		if t := l.quorum(); t != nil {
			return "majority", answer.Facts{Tally: t}
		}
		return "", answer.Facts{}
	case vacant:
		return "vacancy", answer.Facts{}
	case l.Paxos && (how == "asked" || l.blames("timeout")):
		return "ballots", answer.Facts{}
	case l.says("transferAborted"):
		return "lateTransfer", answer.Facts{}
	case how == "transferred":
		return "transfer", answer.Facts{}
	case how == "noQuorum":
		return "checkQuorum", answer.Facts{}
	case how == "removed":
		return "removal", answer.Facts{}
	case how == "disturbed" && !l.Paxos && !l.Config.PreVote && l.rejoined(o):
		return "rejoin", answer.Facts{}
	case how == "asked", how == "disturbed" && l.blames("cut", "hasty", "membership"):
		return "higherTerm", answer.Facts{}
	}
	return "silence", l.winner()
}

// winner describes the election that ended the last change of leader, if that change is the question and the first timer to
// run out decided it. Count is the number of terms without a winner just before it.
func (l *chooser) winner() answer.Facts {
	leaders, last := l.History.Leaders, l.LastOusted()
	if l.a.Question != answer.Change || last < 0 || last+1 == len(leaders) {
		return answer.Facts{}
	}
	f := l.History.Victory(&leaders[last+1])
	if f.Reason != "first" || f.Old != nil || f.Term <= leaders[last].Term {
		return answer.Facts{}
	}
	f.Count = uint64(f.Term - leaders[last].Term - 1)
	return f
}

// rejoined reports whether servers other than the leader were cut off until just before a change of leader.
func (l *chooser) rejoined(o *answer.Claim) bool {
	c := l.cause("cut")
	return c != nil && c.Until != 0 && c.Until <= o.At && len(c.Servers) > 0 && !slices.Contains(c.Servers, o.Server)
}

func (l *chooser) aboutCommits(o *answer.Claim) (string, answer.Facts) {
	leaders := l.History.Leaders
	elected := slices.ContainsFunc(leaders[min(len(leaders), 1):], func(e history.Leadership) bool {
		return e.Elected.At >= l.symptom.Since && e.Elected.At <= l.symptom.Until
	}) || o.At == 0 && l.says("noLeader")
	if reason, f := l.aboutTimers(); reason != "" && (elected || reason == "waitsForDisk") {
		return reason, f
	}
	timedOut := l.a.Path != nil && l.a.Path.Longest().Kind == "clientTimeout" && l.a.Path.Longest().Reason != "uncommitted"
	op := l.History.Operations[o.Operation]
	if c := l.cause("down", "frozen"); c != nil && op != nil && o.At == 0 {
		timedOut = timedOut || slices.Contains(c.Servers, op.Asked) && l.Works(l.Leading())
	}
	retry := answer.Facts{Span: cmp.Or(l.Config.ClientTimeout, defaultClientTimeout)}
	read := op != nil && op.IsRead() && !l.Paxos
	switch t := l.quorum(); {
	case l.says("oldTerm", "early"), l.a.Code == "mismatch" && len(l.a.Causes) == 0:
	case o.Reason == "displaced":
		return "overwrite", answer.Facts{}
	case l.blames("transfer"):
		return "transferPause", answer.Facts{}
	case l.blames("clientTimeout"):
		return "retry", retry
	case l.says("queue") && !slices.ContainsFunc(l.Servers, func(s view.Server) bool { return s.Shown.Disk.Write > history.Healthy.DiskWrite }):
		f := l.claim("queue")
		return "backlog", answer.Facts{Servers: f.Servers, Span: f.Span}
	case l.blames("slowDisk") && !read:
		return "durable", answer.Facts{}
	case elected && !l.a.Asks() && (len(l.a.Causes) > 0 || l.a.Path != nil && l.a.Path.Total > cause.Noticeable):
		return "needsLeader", answer.Facts{}
	case timedOut && !l.a.Asks():
		return "retry", retry
	case read:
		if op.Level == sim.LevelLinearizable {
			return "read", answer.Facts{}
		}
	case l.blames("limits", "workload"):
		return "limits", answer.Facts{}
	case t != nil && !l.Broken(l.Pick(raft.RuleCommitMajority.String(), "majorityAccepts")):
		return "commit", answer.Facts{Tally: t}
	}
	return "", answer.Facts{}
}

func (l *chooser) aboutFollowers() string {
	switch {
	case l.says("forgotten"):
		return "disks"
	case l.says("former"):
		return "force"
	case l.says("outsider", "excluded", "gap"):
		return ""
	case l.blames("limits", "overtaken"):
		return "limits"
	}
	return "replicate"
}
