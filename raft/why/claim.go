package why

import (
	"raftplayground/raft"
)

// Kind says what evidence a claim rests on.
type Kind string

const (
	// Past claims follow from the run's events, and cite them.
	Past Kind = "past"
	// Present claims are read from the cluster's state.
	Present Kind = "present"
	// Future claims were observed on a copy of the cluster that ran on untouched.
	Future Kind = "future"
	// Cause claims name a fault. A copy reached the goal once it was repaired, and missed the goal without that repair.
	Cause Kind = "cause"
	// Advice claims are commands that repair nothing but are needed for the goal, such as sending a write again.
	Advice Kind = "advice"
	// Tested claims report what a copy did after the answer's remedies.
	Tested Kind = "tested"
	// Rule claims quote a rule of the algorithm that is in force.
	Rule Kind = "rule"
	// Unknown claims admit that no cause was found.
	Unknown Kind = "unknown"
	// Outcome is the kind of Answer.Lead when it states what the answer's causes led to.
	Outcome Kind = "outcome"
)

// Claim is one statement of an answer. docs/reference/why.md defines each code and its facts.
type Claim struct {
	Kind Kind   `json:"kind"`
	Code string `json:"code"`
	Facts
	Goal *Goal `json:"goal,omitempty"`

	// Obstacle marks the claims that are also listed in Answer.Obstacles. The remedies of any other claim are an
	// alternative to those of all the obstacles.
	Obstacle bool     `json:"obstacle,omitempty"`
	Take     int      `json:"take,omitempty"`
	Remedies []Remedy `json:"remedies,omitempty"`
}

// Citation points to an event of the run.
type Citation struct {
	Seq uint64      `json:"seq"`
	At  raft.Micros `json:"at"`

	// What happened, and where: enough to label a link to the event.
	What   string      `json:"what,omitempty"`
	Server raft.NodeID `json:"server,omitempty"`
}

func (c Citation) exists() bool { return c.Seq != 0 }

// say adds a claim to the answer's text.
func (a *Answer) say(kind Kind, code string, f Facts) {
	a.add(Claim{Kind: kind, Code: code, Facts: f})
}

// cite adds a claim about the past.
func (a *Answer) cite(code string, f Facts, events ...Citation) {
	f.Events = events
	a.say(Past, code, f)
}

func (a *Answer) add(c Claim) {
	a.Claims = append(a.Claims, c)
	if c.Obstacle {
		a.Obstacles = append(a.Obstacles, Obstacle{Code: c.Code, Facts: c.Facts, Take: c.Take, Remedies: c.Remedies})
	}
}

// quote adds a rule of the algorithm, unless the run has turned it off.
func (v *view) quote(a *Answer, rule interface{ String() string }) {
	if !v.broken(rule.String()) {
		a.say(Rule, "rule", Facts{Rule: rule.String()})
	}
}

// Notes point out where etcd, which many readers know, differs from the dissertation.
const (
	noteConf    = "confOnAppend"
	noteRemoval = "removal"
)

func (a *Answer) note(code string) {
	a.Note = code
	a.say(Rule, "note", Facts{Reason: code})
}
