package assignment

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"raftplayground/internal/homework/learner"
	"raftplayground/internal/store/records"
	"raftplayground/lesson"
	"raftplayground/web/moment"
)

func TestRecheckCreditsWhatAStoredRunReached(t *testing.T) {
	l := subject()
	step := l.Step("powerless")
	runs, err := learner.Solve(l, step)
	if err != nil {
		t.Fatal(err)
	}
	overlooked := step.Goals[slices.IndexFunc(step.Goals, func(g *lesson.Goal) bool { return !g.Hidden })].ID
	runs[0].Goals = slices.DeleteFunc(runs[0].Goals, func(goal string) bool { return goal == overlooked })
	partial, err := learner.Solve(l, l.Step("survive"))
	if err != nil {
		t.Fatal(err)
	}
	partial[0] = untilFirstGoal(t, partial[0])

	synctest.Test(t, func(t *testing.T) {
		c := newClass(t, records.InMemory(quiet), time.Now().Add(time.Hour))
		code := c.join("Student One", "1001")
		_, err := c.learners.Save(t.Context(), code, l, learner.Work{Runs: slices.Concat(runs, partial)})
		c.must(err)
		before := c.entry(code).Score
		time.Sleep(2 * time.Hour)

		stop := c.StartRecheck(quiet)
		synctest.Wait()
		stop()
		after := c.entry(code).Score
		if after.Reached != before.Reached+1 || after.Late != 0 {
			t.Errorf("the score went from %+v to %+v", before, after)
		}
		if credited, err := c.Recheck(t.Context()); credited != 0 || err != nil {
			t.Errorf("a second recheck credited %d goals: %v", credited, err)
		}
	})
}

// untilFirstGoal cuts the solution of the task "survive" after its two crashes, as if the student had stopped there.
func untilFirstGoal(t *testing.T, run learner.Run) learner.Run {
	t.Helper()
	scenario, err := moment.Unpack(run.Run)
	if err != nil {
		t.Fatal(err)
	}
	scenario.Actions = scenario.Actions[:run.Done+2]
	scenario.Until = run.Began
	scenario.Hash = ""
	if run.Run, err = moment.Pack(scenario); err != nil {
		t.Fatal(err)
	}
	return run
}
