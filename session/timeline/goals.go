package timeline

import "raftplayground/raft/sim"

// Goal is a goal that a referee found on a branch. Goals are stored beside the branch's actions and are not part of the
// run.
type Goal struct {
	Position // the instant at which it was found
	Lesson   string
	Step     string
	Goal     string
	Missed   bool
}

// Referee checks goals while new time is simulated. When recorded time is replayed, the timeline emits the recorded
// goals again without asking the referee. A referee must not move the Timeline.
type Referee interface {
	// See is called for every event of an instant.
	See(*sim.Event)
	// Judge is called at the end of the instant. It returns the goals found; the timeline sets their position.
	Judge(*sim.Cluster) []Goal
	// GoalFound is called for each goal found, with its branch.
	GoalFound(ID, Goal)
}

// Appoint sets the referee. Call it again when the referee starts to look for other goals, which makes all scouts
// stale.
func (t *Timeline) Appoint(r Referee) {
	t.player.referee = r
	t.player.version++
}

// Goals returns the goals found on all branches.
func (t *Timeline) Goals() []Goal {
	var all []Goal
	for _, b := range t.tree.branches {
		all = append(all, b.goals...)
	}
	return all
}

// GoalsHere returns the goals found on the way to the present position.
func (t *Timeline) GoalsHere() []Goal {
	all := goalsOn(t.player.cur.path)
	return all[:len(all)-len(t.player.cur.goalsAhead)]
}

// goalsOn returns the goals found on a path, up to its end.
func goalsOn(path []*branch) []Goal {
	var all []Goal
	for i, b := range path {
		for _, g := range b.goals {
			if i+1 == len(path) || !path[i+1].fork.Before(g.Position) {
				all = append(all, g)
			}
		}
	}
	return all
}

// judge asks the referee about a new instant, until it finds nothing more.
func (pl *player) judge() error {
	for pl.isNew && pl.referee != nil {
		found := pl.referee.Judge(pl.cur.cluster)
		if len(found) == 0 {
			break
		}
		for _, g := range found {
			g.Position = pl.cur.position()
			if err := pl.cur.emit(g); err != nil {
				return err
			}
			b := pl.current()
			b.goals = append(b.goals, g)
			pl.referee.GoalFound(b.id, g)
		}
	}
	return nil
}

// emit emits a goal event through the cluster.
func (c *cursor) emit(g Goal) error {
	return c.cluster.Do(sim.Action{
		At:     g.At,
		Do:     sim.DoGoal,
		Lesson: g.Lesson,
		Step:   g.Step,
		Goal:   g.Goal,
		Missed: g.Missed,
	})
}

// emitAgain emits the recorded goals of the present position.
func (c *cursor) emitAgain() error {
	for len(c.goalsAhead) > 0 && !c.position().Before(c.goalsAhead[0].Position) {
		g := c.goalsAhead[0]
		c.goalsAhead = c.goalsAhead[1:]
		if err := c.emit(g); err != nil {
			return err
		}
	}
	return nil
}

// loadGoalsAhead loads the goals recorded after a checkpoint. A checkpoint is created after the goals of its own
// position were emitted, except at the beginning of the run.
func (c *cursor) loadGoalsAhead(from Position) {
	c.goalsAhead = goalsOn(c.path)
	for len(c.goalsAhead) > 0 && from != (Position{}) && !from.Before(c.goalsAhead[0].Position) {
		c.goalsAhead = c.goalsAhead[1:]
	}
}
