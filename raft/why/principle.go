package why

import (
	"cmp"
	"slices"

	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// principle returns the rule that connects an answer's causes to its outcome, or nil.
func (v *view) principle(a *Answer, s *symptom) *Claim {
	for _, c := range a.Causes {
		if c.Code == "rule" {
			return &Claim{Kind: Rule, Code: "principle", Facts: Facts{Reason: "broken", Rule: c.Rule}}
		}
	}
	l := lesson{view: v, a: a, symptom: s}
	quoted := slices.IndexFunc(a.Claims, func(c Claim) bool {
		return c.Kind == Rule && c.Code != "untested" && (c.Code == "rule" || len(a.Causes) == 0 || c.Reason == "staleRead")
	})
	if reason, f := l.choose(); reason != "" && (len(a.Causes) > 0 || quoted < 0) {
		f.Reason = reason
		return &Claim{Kind: Rule, Code: "principle", Facts: f}
	}
	if quoted >= 0 {
		return new(a.Claims[quoted])
	}
	return nil
}

// defaultClientTimeout is what a sim.Config.ClientTimeout of 0 means.
const defaultClientTimeout raft.Micros = 300_000

// lesson chooses the principle of an answer.
type lesson struct {
	*view
	a       *Answer
	symptom *symptom // may be nil
}

// cause returns the first of the answer's causes with one of these codes, or nil.
func (l *lesson) cause(codes ...string) *Culprit {
	if i := slices.IndexFunc(l.a.Causes, func(c Culprit) bool { return slices.Contains(codes, c.Code) }); i >= 0 {
		return &l.a.Causes[i]
	}
	return nil
}

func (l *lesson) blames(codes ...string) bool { return l.cause(codes...) != nil }

func (l *lesson) says(codes ...string) bool {
	return slices.ContainsFunc(l.a.Claims, func(c Claim) bool { return slices.Contains(codes, c.Code) })
}

func (l *lesson) waitsForDisk() bool {
	return l.blames("slowDisk") && slices.ContainsFunc(l.servers, func(s server) bool { return l.c.SettingsOf(s.id).WaitForDisk })
}

func (l *lesson) choose() (string, Facts) {
	switch {
	case l.a.Question == Vote && l.paxos:
		return "ballots", Facts{}
	case l.says("splitVote") && len(l.a.Causes) == 0:
		return "tie", Facts{}
	case l.blames("manual"):
		return "manual", Facts{}
	case l.says("bypassed") && len(l.state.Broken) == 0:
		return "fastestMajority", Facts{}
	case l.symptom == nil:
		return "", Facts{}
	case l.symptom.outcome.Code == "leaderChange" && l.a.Operation != 0:
		return "needsLeader", Facts{}
	}
	switch o := &l.symptom.outcome; o.Code {
	case "noLeader", "leaderChange", "churn", "unstable", "slowElection":
		return l.aboutLeaders(o)
	case "slowOperation", "noReply", "slowCommit", "backlog":
		return l.aboutCommits(o)
	case "lagging":
		return l.aboutFollowers(), Facts{}
	case "staleRead":
		switch {
		case l.symptom.lease && l.blames("hasty", "sluggish", "timing", "equal", "narrow", "option"):
			return "lease", Facts{}
		case l.blames("wiped", "forced"):
			return "disks", Facts{}
		}
	case "lostEntry":
		switch {
		case l.blames("wiped", "forced"):
			return "disks", Facts{}
		case o.Reason == "crashed":
			return "memory", Facts{}
		case !l.symptom.unsafe:
			return "overwrite", Facts{}
		}
	case "abandoned":
		return "force", Facts{}
	case "expired":
		return "sessions", Facts{}
	case "twoLeaders", "conflict":
		if l.blames("wiped", "forced") {
			return "disks", Facts{}
		}
	case "refusedVote":
		return map[string]string{"logOlder": "upToDate", "alreadyVoted": "oneVote", "led": "sticky"}[l.a.Code], Facts{}
	}
	return "", Facts{}
}

// timing returns the timeouts and the round trip under which the outcome arose, as far as the causes tell.
func (l *lesson) timing() Facts {
	f := timingOf(&l.cfg)
	if c := l.cause("timing", "equal", "narrow"); c != nil {
		f = Facts{Span: c.Span, Longest: c.Longest, Heartbeat: c.Heartbeat}
	}
	f.RoundTrip = roundTrip(l.cfg.Network)
	if c := l.cause("slow"); c != nil && len(c.Links) == 0 {
		f.RoundTrip = c.Span + c.Longest
	}
	return f
}

// roundTrip returns the average time of a message and its reply.
func roundTrip(n sim.Network) raft.Micros { return 2*n.Latency + n.Jitter }

// aboutTimers explains causes that upset the timing that elections rely on (§5.6).
func (l *lesson) aboutTimers() (string, Facts) {
	switch f := l.timing(); {
	case !l.blames("slow", "timing", "equal", "narrow"):
	case f.RoundTrip > f.Span:
		return "roundTrip", f
	case l.blames("timing", "equal", "narrow") && 2*f.Heartbeat > f.Span:
		return "heartbeat", f
	case l.blames("equal", "narrow"):
		return "tie", Facts{}
	}
	if l.waitsForDisk() {
		return "waitsForDisk", Facts{}
	}
	return "", Facts{}
}

// quorum returns the size of a majority, or nil in a joint configuration.
func (l *lesson) quorum() *Tally {
	newest := &l.servers[0]
	for i := range l.servers {
		if s := &l.servers[i]; s.leads() || s.newer(newest) && !newest.leads() {
			newest = s
		}
	}
	if m := majority(&newest.Conf, func(raft.NodeID) bool { return false }); m.Old == nil && m.Of > 0 {
		return &m.Tally
	}
	return nil
}

func (l *lesson) aboutLeaders(o *Claim) (string, Facts) {
	if reason, f := l.aboutTimers(); reason != "" {
		return reason, f
	}
	how := ""
	if i := l.lastOusted(); i >= 0 {
		how = l.causeOfChange(i)
	}
	switch vacant := o.Code == "noLeader" || o.Code == "slowElection"; {
	case o.Reason == "split":
		return "oneVote", Facts{}
	case l.says("newerLog"):
		return "upToDate", Facts{}
	case vacant && l.blames("slowDisk") && o.Reason == "":
		return "durableVote", Facts{}
	case o.Code == "noLeader" && o.Server != raft.None && l.blames("slowDisk"):
		return "durable", Facts{}
	case vacant && (o.Code == "noLeader" && o.Server != raft.None || (l.a.Asks() || o.Code == "slowElection") && l.blames("down", "frozen", "cut", "loss", "lossy")):
		if t := l.quorum(); t != nil {
			return "majority", Facts{Tally: t}
		}
		return "", Facts{}
	case vacant:
		return "vacancy", Facts{}
	case l.paxos && (how == "asked" || l.blames("timeout")):
		return "ballots", Facts{}
	case l.says("transferAborted"):
		return "lateTransfer", Facts{}
	case how == "transferred":
		return "transfer", Facts{}
	case how == "noQuorum":
		return "checkQuorum", Facts{}
	case how == "removed":
		return "removal", Facts{}
	case how == "disturbed" && !l.paxos && !l.cfg.PreVote && l.rejoined(o):
		return "rejoin", Facts{}
	case how == "asked", how == "disturbed" && l.blames("cut", "hasty", "membership"):
		return "higherTerm", Facts{}
	}
	return "silence", Facts{}
}

// rejoined reports whether servers other than the leader were cut off until just before a change of leader.
func (l *lesson) rejoined(o *Claim) bool {
	c := l.cause("cut")
	return c != nil && c.Until != 0 && c.Until <= o.At && len(c.Servers) > 0 && !slices.Contains(c.Servers, o.Server)
}

func (l *lesson) aboutCommits(o *Claim) (string, Facts) {
	leaders := l.history.leaders
	elected := slices.ContainsFunc(leaders[min(len(leaders), 1):], func(e leadership) bool {
		return e.elected.At >= l.symptom.since && e.elected.At <= l.symptom.until
	}) || o.At == 0 && l.says("noLeader")
	if reason, f := l.aboutTimers(); reason != "" && (elected || reason == "waitsForDisk") {
		return reason, f
	}
	timedOut := l.a.Path != nil && l.a.Path.Longest().Kind == "clientTimeout" && l.a.Path.Longest().Reason != "uncommitted"
	op := l.history.operations[o.Operation]
	if c := l.cause("down", "frozen"); c != nil && op != nil && o.At == 0 {
		timedOut = timedOut || slices.Contains(c.Servers, op.asked) && l.works(l.leading())
	}
	retry := Facts{Span: cmp.Or(l.cfg.ClientTimeout, defaultClientTimeout)}
	read := op != nil && op.isRead() && !l.paxos
	switch t := l.quorum(); {
	case l.says("oldTerm", "early"), l.a.Code == "mismatch" && len(l.a.Causes) == 0:
	case o.Reason == "displaced":
		return "overwrite", Facts{}
	case l.blames("transfer"):
		return "transferPause", Facts{}
	case l.blames("clientTimeout"):
		return "retry", retry
	case l.blames("slowDisk") && !read:
		return "durable", Facts{}
	case elected && !l.a.Asks() && (len(l.a.Causes) > 0 || l.a.Path != nil && l.a.Path.Total > 3*usualCommit):
		return "needsLeader", Facts{}
	case timedOut && !l.a.Asks():
		return "retry", retry
	case read:
		if op.Level == sim.LevelLinearizable {
			return "read", Facts{}
		}
	case l.blames("limits", "workload"):
		return "limits", Facts{}
	case t != nil && !l.broken(l.pick(raft.RuleCommitMajority.String(), "majorityAccepts")):
		return "commit", Facts{Tally: t}
	}
	return "", Facts{}
}

func (l *lesson) aboutFollowers() string {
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
