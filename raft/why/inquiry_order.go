package why

import (
	"cmp"
	"slices"

	"raftplayground/internal/critical"
	"raftplayground/raft"
)

// leadUp is how long before a symptom a fault may have ended and still be a direct cause.
func (v *view) leadUp() raft.Micros {
	return 2 * max(v.cfg.ElectionTimeout[1], healthy.ElectionTimeout[1])
}

// lineUp returns the suspects that were at work where and when the symptom arose, and the others, likeliest first.
func (q *inquiry) lineUp() (near, far []*suspect) {
	for _, s := range slices.Backward(q.v.history.suspects(q.v.c.Config(), q.until)) {
		switch {
		case q.isTooOld(s), q.premise != nil && q.premise(s):
		case q.isNear(s):
			near = append(near, s)
		case !s.onlyPicksLeader():
			far = append(far, s)
		}
	}
	slices.SortStableFunc(near, func(a, b *suspect) int { return cmp.Compare(q.weight(b), q.weight(a)) })
	return near, far
}

// isTooOld reports whether leaving a suspect out would take a replay from before the earliest time.
func (q *inquiry) isTooOld(s *suspect) bool {
	return !s.overlaps(q.earliest) || s.reset != nil && q.earliest > 0
}

// onlyPicksLeader reports whether all that a suspect does in the long run is to decide who the leader is.
func (s *suspect) onlyPicksLeader() bool {
	return s.Code == "timeout" || s.Code == "align" || s.Code == "transfer"
}

// noteUntested has the answer admit to the suspects that are too old to be tested, unless there is nothing to explain.
func (q *inquiry) noteUntested() {
	if q.wait && q.until-q.since <= 3*usualCommit {
		return
	}
	old := slices.DeleteFunc(q.v.history.suspects(q.v.c.Config(), q.until), func(s *suspect) bool { return !q.isTooOld(s) || s.onlyPicksLeader() })
	if len(old) == 0 {
		return
	}
	q.untested = &Claim{Kind: Rule, Code: "untested", Facts: Facts{At: q.earliest}}
	for _, s := range latest(old) {
		q.untested.Events = append(q.untested.Events, s.Events...)
	}
}

func (q *inquiry) isNear(s *suspect) bool {
	involves := func(id raft.NodeID) bool { return q.involved == nil || slices.Contains(q.involved, id) }
	switch {
	case q.undermines(s):
		return true
	case s.Code == "option" && s.Key != "waitForDisk", s.Code == "workload",
		s.Code == "timing" && [2]raft.Micros{s.Span, s.Longest} == healthy.ElectionTimeout && s.Heartbeat == healthy.Heartbeat:
		return false // the usual conditions of a run, so they're only blamed if no fault is
	case s.instant && s.Code != "wiped" && s.Code != "forced" && s.At < q.since-healthy.ElectionTimeout[1], !s.overlaps(q.since - q.v.leadUp()):
		return false
	case s.instant && (s.Code == "membership" || s.Code == "forced"):
		return true
	case len(s.Links) > 0:
		return slices.ContainsFunc(s.Links, func(l [2]raft.NodeID) bool { return involves(l[0]) || involves(l[1]) })
	}
	return len(s.Servers) == 0 || slices.ContainsFunc(s.Servers, involves)
}

// undermines reports whether the symptom is one that the algorithm rules out, and the suspect breaks one of its rules
// or assumptions.
func (q *inquiry) undermines(s *suspect) bool {
	switch s.Code {
	case "rule", "wiped", "forced":
		return q.unsafe
	case "hasty", "sluggish":
		return q.lease
	}
	return q.lease && s.setting != nil && s.setting.verb == "configure" && len(s.Servers) > 0
}

var weights = map[string]int{
	"manual": 6, "forced": 6, "wiped": 5, "down": 5, "frozen": 5, "cut": 5, "loss": 5, "transfer": 5, "timeout": 4, "lossy": 4, "rule": 4,
	"tampered": 4, "membership": 3, "timing": 3, "equal": 3, "narrow": 3, "slow": 3, "slowDisk": 3, "hasty": 3, "sluggish": 3, "limits": 2,
}

// weight says how likely a suspect is before any replay. The chain of events that led to the symptom counts the most.
func (q *inquiry) weight(s *suspect) int {
	weight := weights[s.Code]
	if q.undermines(s) {
		weight += 20
	}
	return weight + int(10*q.share(s))
}

// share returns how much of the critical path was spent in waits of the kind that a suspect causes.
func (q *inquiry) share(s *suspect) float64 {
	if q.path == nil || q.path.Total == 0 {
		return 0
	}
	var span raft.Micros
	for _, part := range q.path.Parts {
		if s.delays(part) {
			span += part.Span
		}
	}
	return float64(span) / float64(q.path.Total)
}

// delays reports whether a wait on a critical path is of the kind that the suspect causes.
func (s *suspect) delays(p critical.Part) bool {
	here := len(s.Servers) == 0 || slices.Contains(s.Servers, p.Server) || slices.Contains(s.Servers, p.Peer)
	if p.Kind == critical.LostElection {
		return slices.Contains(map[string][]string{"unreachable": {"cut", "loss", "lossy"}, "late": {"slow"}, "split": {"equal", "narrow"}}[p.Reason], s.Code)
	}
	switch s.Code {
	case "clientTimeout":
		return p.Kind == critical.ClientTimeout
	case "slow", "disorder":
		return p.Kind == critical.Network && (len(s.Links) == 0 || slices.Contains(s.Links, [2]raft.NodeID{p.Server, p.Peer}))
	case "slowDisk":
		return here && (p.Kind == critical.Disk || p.Kind == critical.DiskQueue)
	case "loss", "lossy", "cut":
		return p.Reason == map[bool]string{true: "cut", false: "loss"}[s.Code == "cut"] && (len(s.Links) == 0 ||
			slices.Contains(s.Links, [2]raft.NodeID{p.Server, p.Peer}) || slices.Contains(s.Links, [2]raft.NodeID{p.Peer, p.Server}))
	}
	return here && (p.Reason == s.Code || string(p.Kind) == s.Code)
}
