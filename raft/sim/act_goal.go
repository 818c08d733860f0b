package sim

import "regexp"

// DoGoal is the name of the action that records a reached goal of a lesson in the run. It is not a command: whoever
// observes the run adds it at the moment when the goal is reached. It does not change the cluster.
const DoGoal = "goal"

// goalName matches the names of lessons, steps and goals.
var goalName = regexp.MustCompile(`^[a-z0-9]+(-[a-z0-9]+)*$`)

const maxGoalName = 64

func (c *Cluster) doGoal(a *Action) error {
	for _, name := range []string{a.Lesson, a.Step, a.Goal} {
		if len(name) > maxGoalName || !goalName.MatchString(name) {
			return bad("goalName", "goal: invalid name %q; use at most %d lowercase letters, digits and hyphens",
				name, maxGoalName)
		}
	}
	reason := "reached"
	if a.Missed {
		reason = "missed"
	}
	c.emit(Event{Kind: GoalFound, Reason: reason, Goal: &GoalEvent{a.Lesson, a.Step, a.Goal}})
	return nil
}

// GoalEvent identifies a goal of a lesson.
type GoalEvent struct{ Lesson, Step, Goal string }
