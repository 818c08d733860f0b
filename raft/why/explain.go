package why

import (
	"raftplayground/raft"
)

// explain says what happens to a goal if nothing changes and, unless the goal is reached promptly, what prevents it.
// It returns false if the goal isn't reached and no cause was found.
func (v *view) explain(a *Answer, f forecast) bool {
	if v.predict(a, f); f.status == reached {
		f.goal.unaided = f.took
	}
	if !f.prompt() && v.advise(a, f.goal) {
		if f.status == reached {
			a.Anyway = v.margin(f.took)
		}
		return true
	}
	if f.status == reached {
		v.await(a, f)
	}
	return f.status == reached
}

// resolve is explain for a goal that has no fallback.
func (v *view) resolve(a *Answer, f forecast) {
	if !v.explain(a, f) {
		v.giveUp(a, f)
	}
}

// predict adds what became of the goal on the copy.
func (v *view) predict(a *Answer, f forecast) {
	g := f.goal
	end := v.due(Facts{Server: f.by}, v.now+f.took)
	switch {
	case g.Code == goalLeader:
		v.predictLeader(a, f)
	case f.status == reached:
		a.add(Claim{Kind: Future, Code: "reaches", Facts: end, Goal: g})
	case f.status == missed && g.Code == goalCommit:
		a.add(Claim{Kind: Future, Code: "overwritten", Facts: end, Goal: g})
	case f.status == missed:
		a.add(Claim{Kind: Future, Code: "givesUp", Facts: end, Goal: g})
	case f.took > 0:
		a.add(Claim{Kind: Future, Code: "stalls", Facts: Facts{Span: f.took}, Goal: g})
	}
}

func (v *view) predictLeader(a *Answer, f forecast) {
	if f.stepDown != nil {
		a.say(Future, "stepsDown", *f.stepDown)
	}
	leader := v.leading()
	started, busiest := f.elections()
	switch r := f.reign; {
	case f.status == reached && r.elected:
		a.say(Future, "wins", v.due(Facts{Server: f.by, Term: r.term, Span: f.goal.Span}, r.since))
	case f.status == reached:
		a.say(Future, "stays", Facts{Server: f.by, Span: f.took})
	case f.took <= f.goal.Span && f.cutShort:
	case f.wins == 0 && (leader == nil || leader.frozen || f.stepDown != nil):
		a.say(Future, "noElection", Facts{Span: f.took, Count: started})
	case f.served: // it would be wrong to say that no leader can commit
	default:
		span := v.horizon(f.goal)
		if f.cutShort {
			span = f.took
		}
		a.add(Claim{Kind: Future, Code: "stalls", Facts: Facts{Span: span}, Goal: f.goal})
		if f.wins > 1 {
			disturbs := Facts{Server: busiest, Count: f.campaigns[busiest], Span: f.took}
			a.add(Claim{Kind: Future, Code: "disturbs", Facts: disturbs, Obstacle: true})
		}
	}
}

// await adds the next step toward a goal that is reached by itself, and a command to skip the wait if that works too.
func (v *view) await(a *Answer, f forecast) {
	steps := []*Claim{f.decisive}
	if f.goal.Code == goalLeader {
		steps[0] = f.elected[f.by]
	} else if leader := v.leading(); (leader == nil || leader.frozen) && f.first != f.decisive {
		steps = []*Claim{f.first, f.decisive}
	}
	a.Goal, a.Within = f.goal, v.margin(f.took)
	offered := false
	for _, step := range steps {
		if step == nil {
			continue
		}
		claim := *step
		sooner := f.took - max(1000, (f.took-f.goal.Span)/20) // a shortcut has to save time that a reader would notice
		if offered || claim.Take == 0 || sooner < 0 || v.run(trial{goal: f.goal, commands: commandsOf(claim.Remedies), limit: sooner}).status != reached {
			claim.Take, claim.Remedies = 0, nil
		}
		offered = offered || claim.Take > 0
		a.add(claim)
	}
}

// giveUp admits that the cause is unknown, and reports what the copy did instead of reaching the goal.
func (v *view) giveUp(a *Answer, f forecast) {
	reason := ""
	if f.cutShort || v.exhausted() {
		reason = "budget"
	}
	a.add(Claim{Kind: Unknown, Code: "unknown", Facts: Facts{Reason: reason}, Goal: f.goal})
	if f.took > 0 {
		started, _ := f.elections()
		a.say(Future, "observed", Facts{Span: f.took, Count: started, Lost: f.lost})
	}
}

// margin turns a time measured on a copy into a bound that leaves room for other random timings.
func (v *view) margin(took raft.Micros) raft.Micros {
	t, unit := 2*(took+v.cfg.ElectionTimeout[1]), raft.Micros(1)
	for t/unit >= 100 {
		unit *= 10
	}
	return (t + unit - 1) / unit * unit
}
