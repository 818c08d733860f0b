package why

import (
	"slices"

	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// repair is one difference from a healthy cluster, and the commands that undo it. Whether the difference matters is
// for the search to find out.
type repair struct {
	Claim
	commands    []sim.Action
	tier        tier
	blame       int  // of two repairs that both work, the one with more blame is reported
	needsLeader bool // the commands may be refused
}

type tier uint8

const (
	fault      tier = iota // repairing it does no harm
	workaround             // it may cost a leader or change the algorithm, so it's tried when repairs aren't enough
	nudge                  // nothing is broken, but the cluster doesn't move on by itself
	lastResort             // it abandons the cluster
)

// How readily each kind of fault is blamed.
const (
	blameSettings = iota
	blameDelay
	blameLoss
	blameOutage
)

// joins reports whether two repairs can be listed as one obstacle.
func (r *repair) joins(other *repair) bool {
	return r.Code == other.Code && len(r.commands) == 1 && len(other.commands) == 1 && r.Server == other.Server &&
		slices.Contains([]string{"down", "frozen", "cut", "slowDisk", "queue", "own", "forgotten"}, r.Code)
}

// inventory collects repairs in an order in which their commands can be given.
type inventory struct {
	*view
	suspects []*suspect
	all      []repair
}

func (v *view) repairs(g *Goal) []repair {
	in := inventory{view: v, suspects: v.history.suspects(v.c.Config(), v.now)}
	in.settings()
	in.network()
	in.hardware()
	in.outages()
	in.membership(g)
	in.workarounds(g)
	in.nudges(g)
	return in.all
}

func (in *inventory) add(t tier, blame int, code string, f Facts, commands ...sim.Action) {
	in.all = append(in.all, repair{Claim: Claim{Code: code, Facts: f}, commands: commands, tier: t, blame: blame})
}

// of returns the facts of a fault of one server.
func (in *inventory) of(s *server, codes ...string) Facts {
	return Facts{Servers: []raft.NodeID{s.id}, Events: in.origin(func(x *suspect) bool {
		return slices.Contains(codes, x.Code) && slices.Contains(x.Servers, s.id)
	})}
}

// origin cites the latest command that began a matching fault, if the history has it.
func (in *inventory) origin(match func(*suspect) bool) []Citation {
	for _, s := range slices.Backward(in.suspects) {
		if match(s) {
			return s.Events
		}
	}
	return nil
}

func (in *inventory) settings() {
	cfg, healthy := &in.cfg, healthy
	if in.c.IsManual() {
		in.add(fault, blameOutage, "manual", Facts{}, sim.Action{Do: "manual", On: new(false)})
	}
	for _, rule := range in.state.Broken {
		in.add(fault, blameSettings, "rule", Facts{Rule: rule}, sim.Action{Do: "mend", Rule: rule})
	}
	if cfg.ElectionTimeout != healthy.ElectionTimeout || cfg.Heartbeat != healthy.Heartbeat {
		code, t := timingCode(cfg), fault
		if low := cfg.ElectionTimeout[0]; code == "timing" && low >= healthy.ElectionTimeout[0] && 3*cfg.Heartbeat <= low {
			t = workaround // generous timeouts may be what a slow network needs
		}
		in.add(t, blameSettings, code, timingOf(cfg), sim.Action{Do: "configure", ElectionTimeout: &healthy.ElectionTimeout, Heartbeat: &healthy.Heartbeat})
	}
	if limited(cfg) {
		reset := sim.Action{Do: "configure", MaxInFlight: new(0)}
		if !in.paxos {
			reset.SnapshotChunk, reset.MaxBatch = new(0), new(0)
		}
		in.add(fault, blameSettings, "limits", Facts{}, reset)
	}
	if cfg.SnapshotEvery != 0 {
		in.add(fault, blameDelay, "overtaken", Facts{Count: uint64(cfg.SnapshotEvery)}, sim.Action{Do: "configure", SnapshotEvery: new(0)})
	}
	for i := range in.servers {
		if s := &in.servers[i]; s.shown.Options != nil {
			in.add(fault, blameDelay, "own", in.of(s, "timing", "equal", "narrow", "limits", "overtaken", "option"), sim.Action{Do: "configure", Server: s.id})
		}
	}
}

func (in *inventory) network() {
	in.links(in.cfg.Network, healthy.Network, sim.Action{Do: "network"}, nil)
	for _, l := range in.state.Links {
		// Only the link's own values count here. The others are repaired with the whole network.
		own := healthy.Network
		setIf(&own.Latency, l.Latency)
		setIf(&own.Jitter, l.Jitter)
		setIf(&own.Loss, l.Loss)
		setIf(&own.Duplicate, l.Duplicate)
		setIf(&own.Reorder, l.Reorder)
		in.links(own, healthy.Network, sim.Action{Do: "network", From: l.From, To: l.To}, [][2]raft.NodeID{{l.From, l.To}})
	}
	for a := raft.NodeID(1); int(a) <= len(in.servers); a++ {
		for b := a + 1; int(b) <= len(in.servers); b++ {
			cuts := slices.DeleteFunc([][2]raft.NodeID{{a, b}, {b, a}}, func(l [2]raft.NodeID) bool { return !slices.Contains(in.state.Cuts, l) })
			if len(cuts) > 0 {
				events := in.origin(func(s *suspect) bool { return s.Code == "cut" && slices.Contains(s.Links, cuts[0]) })
				in.add(fault, blameOutage, "cut", Facts{Links: cuts, Events: events}, sim.Action{Do: "heal", From: a, To: b})
			}
		}
	}
}

func setIf[T any](field, value *T) {
	if value != nil {
		*field = *value
	}
}

// links adds the faults of the whole network, or of one link.
func (in *inventory) links(n, healthy sim.Network, command sim.Action, links [][2]raft.NodeID) {
	if fix := command; n.Loss > 0 {
		code, blame := "lossy", blameLoss
		if fix.Loss = new(0.0); n.Loss == 1 {
			code, blame = "loss", blameOutage
		}
		in.add(fault, blame, code, Facts{Links: links, Share: n.Loss}, fix)
	}
	if fix := command; n.Latency > healthy.Latency || n.Jitter > healthy.Jitter {
		actual := in.cfg.Network
		if links != nil {
			actual, _ = in.c.LinkOf(command.From, command.To)
		}
		fix.Latency, fix.Jitter = &healthy.Latency, &healthy.Jitter
		in.add(fault, blameDelay, "slow", Facts{Links: links, Span: actual.Latency, Longest: actual.Latency + actual.Jitter}, fix)
	}
	if fix := command; n.Duplicate > 0 || n.Reorder > 0 {
		fix.Duplicate, fix.Reorder = new(0.0), new(0.0)
		in.add(fault, blameSettings, "disorder", Facts{Links: links}, fix)
	}
}

func (in *inventory) hardware() {
	write := healthy.DiskWrite
	for i := range in.servers {
		s := &in.servers[i]
		f, backlog := in.of(s, "slowDisk"), in.c.DiskBusyUntil(s.id)-in.now
		fix := sim.Action{Do: "disk", Server: s.id, Write: &write, Flush: true}
		if f.Span = s.shown.Disk.Write; f.Span > write {
			in.add(fault, blameDelay, "slowDisk", f, fix)
		} else if f.Span = backlog; backlog > healthy.Heartbeat {
			in.add(fault, blameDelay, "queue", f, fix)
		}
	}
	for i := range in.servers {
		if s := &in.servers[i]; s.shown.Rate != 1 {
			f, code := in.of(s, "hasty", "sluggish"), "sluggish"
			if f.Server, f.Rate = s.id, s.shown.Rate; f.Rate > 1 {
				code = "hasty"
			}
			in.add(fault, blameSettings, code, f, sim.Action{Do: "drift", Server: s.id, Rate: new(1.0)})
		}
	}
}

func (in *inventory) outages() {
	for i := range in.servers {
		switch s := &in.servers[i]; {
		case s.shown.Former > 0:
			in.add(fault, blameOutage, "former", Facts{Server: s.id}, sim.Action{Do: "wipe", Server: s.id}, sim.Action{Do: "restart", Server: s.id})
		case !s.up:
			in.add(fault, blameOutage, "down", in.of(s, "down"), sim.Action{Do: "restart", Server: s.id})
		}
	}
	for _, id := range in.where(func(s *server) bool { return s.frozen }) {
		in.add(fault, blameOutage, "frozen", in.of(in.server(id), "frozen"), sim.Action{Do: "thaw", Server: id})
	}
}

// membership adds the servers that the leader's configuration leaves out.
func (in *inventory) membership(g *Goal) {
	leader := in.leading()
	if leader == nil {
		return
	}
	for i := range in.servers {
		s := &in.servers[i]
		f, wanted := Facts{Server: s.id, Peer: leader.id}, s.id == g.Server || s.id == g.Peer
		switch {
		case s == leader:
			continue
		case !slices.Contains(leader.Conf.Members(), s.id) && (wanted || s.runs() && s.Campaigns):
			in.add(fault, blameLoss, "outsider", f, sim.Action{Do: "addServer", Server: s.id})
		case slices.Contains(leader.Conf.Learners, s.id) && (wanted && g.Code == goalVoter || g.Code == goalPossible):
			in.add(fault, blameLoss, "learner", f, sim.Action{Do: "promote", Server: s.id})
		default:
			continue
		}
		in.all[len(in.all)-1].needsLeader = true
	}
}

func (in *inventory) workarounds(g *Goal) {
	if leader := in.leading(); leader != nil {
		in.forgotten(leader)
	}
	if !in.paxos && !in.cfg.PreVote && g.Code == goalLeader {
		in.add(workaround, 0, "unrest", Facts{Rule: raft.RulePreVote.String()}, sim.Action{Do: "configure", PreVote: new(true)})
	}
	if in.cfg.WaitForDisk {
		in.add(workaround, 0, "waitsForDisk", Facts{}, sim.Action{Do: "configure", WaitForDisk: new(false)})
	}
	if !in.paxos && !in.cfg.LeaderLease && g.Code == goalLease {
		in.add(workaround, 0, "leaseOff", Facts{}, sim.Action{Do: "configure", LeaderLease: new(true), CheckQuorum: new(true)})
	}
}

// forgotten adds the followers that have lost entries which the leader still counts. Raft assumes that this can't
// happen, so the leader never sends those entries again. Only a new leader starts over.
func (in *inventory) forgotten(leader *server) {
	for _, p := range leader.Peers {
		if s := in.server(p.ID); p.MatchIndex > s.lastIndex() {
			f := in.of(s, "wiped")
			f.Server, f.Peer, f.Index, f.PeerIndex = s.id, leader.id, s.lastIndex(), p.MatchIndex
			if n := len(in.history.leaders); n > 0 && len(f.Events) > 0 && f.Events[0].Seq > in.history.leaders[n-1].elected.Seq {
				f.Reason = "wiped"
			} else {
				f.Events = nil
			}
			for _, to := range in.successors(leader) {
				if to != s.id {
					in.add(workaround, 0, "forgotten", f, sim.Action{Do: "transfer", To: to})
				}
			}
			in.add(workaround, 0, "forgotten", f, sim.Action{Do: "crash", Server: leader.id}, sim.Action{Do: "restart", Server: leader.id})
		}
	}
}

// successors returns the voters that a leader could hand over to.
func (v *view) successors(leader *server) []raft.NodeID {
	return v.where(func(s *server) bool {
		return !v.paxos && s != leader && leader.Conf.IsVoter(s.id) && connected(v.c, leader.id, s.id)
	})
}

// ping is a write to a key that workloads never use, so that it doesn't overwrite anyone's data.
func ping(to raft.NodeID) sim.Action {
	return sim.Action{Do: "write", Key: "ping", Value: new("1"), To: to}
}

func (in *inventory) nudges(g *Goal) {
	leader := in.leading()
	if leader != nil && g.Code != goalRetry && g.Code != goalVote {
		code := "nothingNew"
		if !in.paxos && leader.lastTerm() != leader.CurrentTerm {
			code = "noOwnEntry"
		}
		in.add(nudge, 0, code, Facts{Server: leader.id, Term: leader.CurrentTerm}, ping(leader.id))
	}
	if leader != nil && (g.Code == goalPossible || g.Code == goalLease) {
		for _, to := range in.successors(leader) {
			in.add(nudge, 0, "handOver", Facts{Server: leader.id}, sim.Action{Do: "transfer", To: to})
		}
	}
	if in.state.Workload != nil {
		in.add(nudge, 0, "workload", Facts{}, sim.Action{Do: "workload", Clients: new(0)})
	}
	if g.Code != goalVote && g.Code != goalCampaign {
		for _, id := range in.where(func(s *server) bool { return s.Campaigns && !s.leads() }) {
			in.add(nudge, 0, "campaign", Facts{Server: id}, sim.Action{Do: "timeout", Server: id})
		}
	}
	// A voter that has lost its disk can block every election for good.
	if g.Code == goalLeader && len(in.where(func(s *server) bool { return s.lastIndex() == 0 })) > 0 {
		for _, id := range in.where(func(s *server) bool { return s.lastIndex() > 0 }) {
			in.add(lastResort, 0, "lastResort", Facts{Server: id}, sim.Action{Do: "force", Server: id})
		}
	}
}

// publishedCode returns the code that the API has for a cause in the way of this goal.
func (v *view) publishedCode(code string, g *Goal) string {
	election := v.paxos && g.Code == goalLeader
	switch {
	case code == "slow" && election:
		return "latePromises"
	case code == "slowDisk" && election:
		return "lateDisks"
	case code == "slow" && g.Code == goalAnswer:
		return "slowAnswer"
	case code == "campaign" && g.Code == goalCommit:
		return "mayLose"
	case code == "handOver" && g.Code == goalLease:
		return "leaseVoid"
	}
	return code
}

// hub returns the server that all the links share, and their other ends. It returns None if there is no such server.
func hub(links [][2]raft.NodeID) (raft.NodeID, []raft.NodeID) {
	for _, id := range links[0] {
		var ends []raft.NodeID
		for _, l := range links {
			ends = append(ends, without(l[:], id)...)
		}
		if len(ends) == len(links) {
			return id, slices.Compact(slices.Sorted(slices.Values(ends)))
		}
	}
	return raft.None, nil
}
