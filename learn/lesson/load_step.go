package lesson

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"raftplayground/raft"
	"raftplayground/raft/sim"
)

func (r *fileReader) step(n *yaml.Node) *Step {
	s := &Step{Line: n.Line, hash: newStepHash(), cache: new(stepCache)}
	var stars, figures, figure *yaml.Node
	var formerGoals []*yaml.Node
	for _, f := range r.fields(n, "step", "id", "start", "optional", "retired", "tries", "ungraded", "speed", "paused", "shows", "hides", "requests", "task", "waitsForRun", "offers", "figures", "figure", "experiment", "ask", "goals", "stars", "claims", "solution", "nearMisses", "formerly", "faq") {
		switch f.name {
		case "id":
			s.ID = r.id(f.value, "step")
		case "start":
			s.Start = r.start(f.value)
		case "optional":
			r.scalar(f.value, "optional", &s.Optional)
		case "retired":
			r.scalar(f.value, "retired", &s.Retired)
		case "tries":
			s.Tries = r.trial(f)
		case "ungraded":
			r.scalar(f.value, "ungraded", &s.Ungraded)
		case "speed":
			if r.scalar(f.value, "speed", &s.Speed) && (s.Speed < 0.001 || s.Speed > 100) {
				r.report(f.line, "speed: got %v, but must be between 0.001 and 100", s.Speed)
			}
		case "paused":
			r.scalar(f.value, "paused", &s.Paused)
		case "shows":
			s.Shows = r.parts(f.value)
		case "hides":
			s.Hides = r.words(f.value, "hides", hideable)
		case "requests":
			s.Requests = r.requests(f.value)
		case "offers":
			s.Offers = r.offers(f.value)
		case "faq":
			s.FAQ = r.faq(f.value)
		case "task":
			r.scalar(f.value, "task", &s.Task)
		case "waitsForRun":
			r.scalar(f.value, "waitsForRun", &s.WaitsForRun)
		case "figures":
			figures = f.value
		case "figure":
			figure = f.value
		case "experiment":
			s.Experiment = r.experiment(f.value)
		case "ask":
			s.Ask = r.answers(f)
		case "goals":
			for _, item := range r.list(f.value, "goals") {
				s.Goals = append(s.Goals, r.goal(item, "goal", goalFields...))
			}
		case "stars":
			stars = f.value
		case "claims":
			for _, c := range r.fields(f.value, "claims") {
				s.Claims = append(s.Claims, r.claim(c))
			}
		case "solution":
			s.Solution = r.instructions(f.value, "solution")
		case "nearMisses":
			for _, item := range r.list(f.value, "nearMisses") {
				s.NearMisses = append(s.NearMisses, r.nearMiss(item))
			}
		case "formerly":
			for _, item := range r.list(f.value, "formerly") {
				if item.Kind == yaml.MappingNode && len(item.Content) == 2 && item.Content[0].Value == "goals" {
					formerGoals = append(formerGoals, item.Content[1])
				} else {
					s.Formerly = append(s.Formerly, r.step(item))
				}
			}
			continue // no change for who is in the midst of the step
		}
		s.hash.field(f)
	}
	if s.ID == "" {
		r.report(n.Line, "step: the id is missing")
	}
	if s.Requests != nil && s.Task {
		r.report(n.Line, `step %s: a task can't show requests, because they could give away the solution; remove "requests" or "task"`, s.ID)
	}
	s.Figures = r.figures(figures, figure)
	if stars != nil {
		r.stars(stars, s)
		if s.Start == nil {
			r.report(stars.Line, "step %s: a step with stars needs its own start, so that earlier steps don't affect the score", s.ID)
		}
	}
	for _, o := range s.Ask {
		o.option = true
	}
	s.watched = append(append(s.watched, s.Ask...), s.Goals...)
	r.references(s)
	for _, goals := range formerGoals {
		s.formerGoals = append(s.formerGoals, r.withGoals(s, goals))
	}
	for _, former := range s.Formerly {
		if former.Start == nil || former.ID != s.ID {
			r.report(former.Line, "formerly: each item needs this step's id (%s) and the start that the step used to have", s.ID)
		}
		if former.Goals == nil { // they are the same
			former.Goals = s.Goals
			former.watched = s.Goals
			former.Solution = s.Solution
			former.formerGoals = s.formerGoals
		}
	}
	return s
}

var goalFields = []string{"id", "on", "after", "if", "hidden", "missed", "pause", "outcomes", "misses"}

// withGoals returns a step that has the listed goals in place of those with the same ids.
func (r *fileReader) withGoals(s *Step, list *yaml.Node) *Step {
	former := &Step{ID: s.ID, Start: s.Start, Stars: s.Stars, Goals: slices.Clone(s.Goals)}
	for _, item := range r.list(list, "formerly: goals") {
		g := r.goal(item, "goal", goalFields...)
		if i := slices.IndexFunc(former.Goals, func(now *Goal) bool { return now.ID == g.ID }); i >= 0 {
			former.Goals[i] = g
		} else {
			former.Goals = slices.Insert(former.Goals, 0, g)
		}
	}
	former.watched = former.Goals
	r.references(former)
	return former
}

// parts reads what a step shows beside the stage.
func (r *fileReader) parts(n *yaml.Node) []string {
	parts := []string{}
	for _, item := range r.list(n, "shows") {
		var part string
		if r.scalar(item, "shows", &part) && !slices.Contains(Parts, part) {
			r.report(item.Line, "shows: unknown value %q; valid values are %s", part, strings.Join(Parts, ", "))
		}
		parts = append(parts, part)
	}
	return parts
}

// maxStart bounds the cluster time before a step begins. It is simulated whenever the lesson is loaded, and for every session.
const maxStart raft.Micros = 120_000_000

// start reads a scenario. The scenario's version is optional, because the lesson has one. So is its
// engine: the lesson's claims rely on the course of the run, so a start that names none keeps the first.
func (r *fileReader) start(n *yaml.Node) *sim.Scenario {
	fields := make(map[string]json.RawMessage)
	for _, f := range r.fields(n, "start") {
		fields[f.name] = r.json(f.value, f.name, "start: "+f.name)
	}
	for name, value := range map[string]int{"version": sim.ScenarioVersion, "engine": 1} {
		if _, given := fields[name]; !given {
			fields[name] = json.RawMessage(fmt.Sprint(value))
		}
	}
	raw, err := json.Marshal(fields)
	if err != nil { // a part was already reported
		return &sim.Scenario{}
	}
	scenario, err := sim.ParseScenario(raw)
	if err != nil {
		r.report(n.Line, "start: %s", strings.NewReplacer("scenario: ", "", "line 1: ", "").Replace(err.Error()))
	} else if scenario.Until > maxStart {
		r.report(n.Line, "start: until: got %d, but must be at most %d µs", scenario.Until, maxStart)
	} else if r.tested {
		return &scenario
	} else if _, err := scenario.Run(nil); err != nil {
		r.report(n.Line, "start: %s", strings.NewReplacer("line 1: ", "").Replace(err.Error()))
	}
	return &scenario
}

func (r *fileReader) goal(n *yaml.Node, what string, known ...string) *Goal {
	g := &Goal{Line: n.Line, on: make(kindSet, len(sim.Kinds()))}
	on := false
	for _, f := range r.fields(n, what, known...) {
		switch f.name {
		case "id":
			g.ID = r.id(f.value, what)
		case "on":
			on = f.value.Kind != yaml.SequenceNode || len(f.value.Content) > 0 // other mistakes are reported below
			for _, item := range r.list(f.value, what+": on") {
				var name string
				if !r.scalar(item, what+": on", &name) {
					continue
				}
				kind, ok := kindNamed(name)
				if !ok {
					r.report(item.Line, "%s: on: unknown event kind %q; %s", what, name, kindAdvice(name))
					continue
				}
				g.on[kind] = true
			}
		case "after":
			for _, item := range r.list(f.value, what+": after") {
				g.After = append(g.After, r.id(item, what+": after"))
			}
		case "if":
			g.holds = r.predicate(f.value, what+" "+g.ID+": if")
		case "missed":
			g.missed = r.predicate(f.value, what+" "+g.ID+": missed")
		case "outcomes":
			g.outcomes = r.outcomes(f, what+" "+g.ID)
		case "misses":
			g.misses = r.outcomes(f, what+" "+g.ID)
		case "pause":
			g.pause = r.predicate(f.value, what+" "+g.ID+": pause")
		case "hidden":
			r.scalar(f.value, what+": hidden", &g.Hidden)
		}
	}
	if g.ID == "" {
		r.report(n.Line, "%s: the id is missing", what)
	}
	if g.Hidden && g.outcomes != nil {
		r.report(n.Line, "%s %s: a hidden goal shows no result, so it can't have outcomes; join their conditions with ||", what, g.ID)
	}
	if !on {
		r.report(n.Line, "%s %s: on is missing; list the event kinds that trigger a check, such as on: [role]", what, g.ID)
	}
	if g.holds == nil && !r.reported(n) {
		r.report(n.Line, "%s %s: if is missing; add the condition that must become true", what, g.ID)
	}
	return g
}

// reported reports whether a problem was found in a node, so that its consequences need no report.
func (r *fileReader) reported(n *yaml.Node) bool {
	if len(r.problems) == 0 {
		return false
	}
	return r.problems[len(r.problems)-1].Line >= n.Line
}

func (r *fileReader) claim(f field) *Claim {
	c := &Claim{ID: f.name, Line: f.line}
	if !isID(c.ID) {
		r.report(f.line, "claim: invalid id %q; use at most %d lowercase letters, digits and hyphens", c.ID, maxID)
	}
	for _, part := range r.fields(f.value, "claim "+c.ID, "at", "if") {
		switch part.name {
		case "at":
			c.At = r.id(part.value, "claim "+c.ID+": at")
		case "if":
			c.holds = r.predicate(part.value, "claim "+c.ID+": if")
			if c.holds == nil {
				return c
			}
		}
	}
	if c.At == "" {
		r.report(f.line, "claim %s: at is missing; set it to a goal's id, start or end", c.ID)
	}
	if c.holds == nil {
		r.report(f.line, "claim %s: if is missing; add the condition that must be true", c.ID)
	}
	return c
}

func (r *fileReader) nearMiss(n *yaml.Node) *NearMiss {
	m := &NearMiss{line: n.Line}
	for _, f := range r.fields(n, "near miss", "goal", "actions") {
		switch f.name {
		case "goal":
			m.Goal = r.id(f.value, "near miss: goal")
		case "actions":
			m.Actions = r.instructions(f.value, "near miss: actions")
		}
	}
	if m.Goal == "" {
		r.report(n.Line, "near miss: goal is missing")
	}
	return m
}

// references checks references between the parts of a step.
func (r *fileReader) references(s *Step) {
	seen := make(map[string]bool)
	for _, g := range s.watched {
		if seen[g.ID] || g.ID == AtStart || g.ID == AtEnd {
			r.report(g.Line, "step %s: the id %s is already in use or reserved", s.ID, g.ID)
		}
		for _, after := range g.After {
			if !seen[after] {
				r.report(g.Line, "goal %s: after: %q must be the id of an earlier goal", g.ID, after)
			}
		}
		seen[g.ID] = true
		for _, o := range g.AllOutcomes() {
			if seen[o.ID] || o.ID == AtStart || o.ID == AtEnd {
				r.report(o.Line, "step %s: the id %s is already in use or reserved", s.ID, o.ID)
			}
			seen[o.ID] = true
		}
	}
	for _, c := range s.Claims {
		if c.At != "" && c.At != AtStart && c.At != AtEnd && !seen[c.At] {
			r.report(c.Line, "claim %s: at: there is no goal %q in step %s", c.ID, c.At, s.ID)
		}
	}
	for _, m := range s.NearMisses {
		if m.Goal != "" && s.Goal(m.Goal) == nil {
			r.report(m.line, "near miss: there is no goal %q in step %s", m.Goal, s.ID)
		}
		r.marks(m.Actions)
	}
	r.marks(s.Solution)
}
