package why

import (
	"cmp"
	"slices"

	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// Culprit is a fault, setting, broken rule or command that led to an answer's outcome. Servers and Links say where it
// was, At when it began, and Events cites the command behind it, unless the run started with it.
type Culprit struct {
	Code string `json:"code"`
	Facts
	Until    raft.Micros `json:"until,omitempty"`    // when it ended; 0 if it lasts, or was a single command
	Partly   bool        `json:"partly,omitempty"`   // it lasts, but has ended at some of its servers or links
	Remedies []Remedy    `json:"remedies,omitempty"` // commands that end it, if it lasts
}

// Replay is the run without an answer's culprits. It's the same as the real run before From. From then on, Actions
// replace the real run's commands.
type Replay struct {
	From    raft.Micros  `json:"from"`
	Actions []sim.Action `json:"actions"`
	Until   raft.Micros  `json:"until"`
	Config  *sim.Config  `json:"config,omitempty"` // replaces the initial configuration, if no command can undo a culprit

	// There were Runs replays: this one, and others with different random timers and network delays. The outcome is
	// absent from all but Recurred of the others, which is 0 or 1.
	Runs     int `json:"runs"`
	Recurred int `json:"recurred,omitempty"`
	// If the outcome is the wait for a reply, Took is its length in this replay. Longest is that of the slowest replay
	// without the outcome.
	Took    raft.Micros `json:"took,omitempty"`
	Longest raft.Micros `json:"longest,omitempty"`
}

// summarize adds the short answer to the claims.
func (v *view) summarize(a *Answer, s *symptom) {
	w := &rewinder{v: v, moments: map[raft.Micros]checkpoint{}, allowed: v.limit}
	if s != nil && s.subject != nil && a.Path == nil {
		a.Path = w.trace(*s.subject, s.since)
	}
	if s != nil {
		s = v.blame(a, s, w)
	}
	if w.untested != nil && (len(a.Causes) == 0 || a.Replay != nil) {
		a.add(*w.untested)
	} else if w.unfinished && len(a.Causes) == 0 {
		a.say(Rule, "untested", Facts{Reason: "budget"})
	}
	if len(a.Causes) > 0 {
		a.Lead = &s.outcome
	} else {
		v.tellBypassed(a, s)
		a.Lead = headline(a)
	}
	a.Principle = v.principle(a, s)
}

// blame finds the causes of a symptom, and returns the symptom that they explain. If it lasts, the answer's advice has
// already tested which faults keep it up. These are the causes unless replays find them, and perhaps more.
func (v *view) blame(a *Answer, s *symptom, w *rewinder) *symptom {
	faults, complete := v.standingFaults(a)
	for tried := s; tried != nil && tried.measure != nil && v.recorded && (tried == s || !complete || s.outcome.At != 0); tried = tried.otherwise {
		if named, replay := w.investigate(tried, a.Path, complete && s.outcome.At == 0); replay != nil {
			s, a.Causes, a.Replay = tried, merged(named), replay
			break
		}
	}
	if s.outcome.At == 0 && (len(a.Causes) == 0 || complete && a.Anyway == 0 && !v.accountFor(a, faults)) {
		a.Causes, a.Replay = faults, nil
	}
	for i := range a.Causes {
		c := &a.Causes[i]
		c.Remedies = slices.DeleteFunc(c.Remedies, func(r Remedy) bool { return v.attempt(v.c, r.Action) != nil })
		switch {
		case c.Code == "cut":
			c.Servers, c.Others = sides(c.Links, len(v.servers))
		case c.Code == "down" && a.Replay != nil && c.At > 0 && c.At >= s.since-v.leadUp() && !(c.Until == 0 && s.outcome.At == 0 && a.Asks()):
			c.Reason = "crashed"
		case c.Code == "transfer" && slices.ContainsFunc(a.Claims, func(said Claim) bool { return said.Code == "transferAborted" }):
			c.Reason = "late"
		}
	}
	return s
}

// accountFor reports whether an answer's causes include one of the faults that block the goal, or if ending
// them would give the cluster a working leader too.
func (v *view) accountFor(a *Answer, faults []Culprit) bool {
	var undo []sim.Action
	for _, c := range a.Causes {
		if slices.ContainsFunc(faults, func(f Culprit) bool { return f.Code == c.Code }) {
			return true
		}
		undo = append(undo, commandsOf(c.Remedies)...)
	}
	return len(undo) > 0 && a.Goal != nil && v.run(trial{goal: v.leaderGoal(), commands: undo, limit: v.horizon(a.Goal)}).status == reached
}

// plainFaults are the codes of cause claims that name a fault itself, and not what an earlier one has left behind.
var plainFaults = []string{
	"down", "frozen", "cut", "loss", "lossy", "slow", "disorder", "slowDisk", "hasty", "sluggish",
	"equal", "narrow", "timing", "limits", "overtaken", "rule", "manual", "waitsForDisk",
}

// standingFaults returns the faults among an answer's cause claims. complete is false if they aren't the whole story.
func (v *view) standingFaults(a *Answer) (faults []Culprit, complete bool) {
	complete = true
	for _, c := range a.Claims {
		code := cmp.Or(map[string]string{"latePromises": "slow", "slowAnswer": "slow", "lateDisks": "slowDisk"}[c.Code], c.Code)
		switch {
		case c.Kind != Cause, c.Goal.Code == goalLease, c.RoundTrip != 0 && !c.Obstacle:
		case slices.Contains(plainFaults, code):
			fault := Culprit{Code: code, Facts: c.Facts}
			if fault.Reason = ""; code == "waitsForDisk" {
				fault.Code, fault.Key, fault.Reason = "option", "waitForDisk", "on"
			}
			if len(c.Events) > 0 {
				fault.At = c.Events[0].At
			}
			faults = append(faults, fault)
		case c.Obstacle:
			complete = false
		}
	}
	return faults[:min(len(faults), maxNamed)], complete && len(faults) > 0
}

// sides returns the servers that some cut links separate from all the others, and those others. Both are nil unless
// the links are exactly those between two groups.
func sides(links [][2]raft.NodeID, servers int) (few, rest []raft.NodeID) {
	if len(links) == 0 {
		return nil, nil
	}
	for id := raft.NodeID(1); int(id) <= servers; id++ {
		if slices.Contains(links, [2]raft.NodeID{links[0][0], id}) {
			rest = append(rest, id)
		} else {
			few = append(few, id)
		}
	}
	across := crossing([][]raft.NodeID{few}, servers)
	if len(across) != len(links) || slices.ContainsFunc(across, func(l [2]raft.NodeID) bool { return !slices.Contains(links, l) }) {
		return nil, nil
	}
	if len(few) > len(rest) {
		return rest, few
	}
	return few, rest
}

// headlines are the codes of the claims that can open an answer without causes, the most telling first.
var headlines = []string{
	"refused", "vote", "marked", "forced", "splitVote", "stale", "lagging", "bypassed", "answered", "snapshotLost", "removed", "deposed", "transferring",
	"oldTerm", "displaced", "leaderLacks", "newerLog", "excluded", "current", "follows", "noLease", "early", "transferAborted", "ousted",
	anyCause, "hung", "nonVoter", "down", "frozen", "manual", "gap", "unaware", "noEntry", "noLeader", "acknowledged", "elected",
}

// anyCause stands for the first obstacle that is a cause.
const anyCause = ""

// isFault reports whether a claim is an obstacle that says what is wrong, and not only what to do.
func (c *Claim) isFault() bool {
	return c.Kind == Cause && c.Obstacle && !slices.Contains([]string{"campaign", "mayLose", "lastResort"}, c.Code)
}

// headline returns the claim that opens an answer if no cause was found.
func headline(a *Answer) *Claim {
	if len(a.Claims) == 0 {
		return nil
	}
	lead := a.Claims[0]
	claims := slices.Clone(a.Claims)
	if a.Question == Change || a.Question == Changes { // they tell the changes in order, and the latest one counts
		slices.Reverse(claims)
	}
	for _, code := range headlines {
		if i := slices.IndexFunc(claims, func(c Claim) bool { return c.Code == code || code == anyCause && c.isFault() }); i >= 0 {
			lead = claims[i]
			break
		}
	}
	if lead.Obstacle, lead.Take, lead.Remedies = false, 0, nil; lead.Kind == Cause {
		lead.Kind, lead.Goal = Present, nil
	}
	return &lead
}
