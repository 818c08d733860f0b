package session

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"

	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// Attempt is a session's run in the current step of its lesson, with the goals reached in it.
type Attempt struct {
	Lesson string
	Step   string
	Began  raft.Micros // when the step began, in the run
	Done   int         // how many of the run's actions belong to earlier steps; some may have the same time as Began
	Goals  []string    // the goals reached on the way to the moment shown
	Run    sim.Scenario
	// Of identifies the session among the runs of others. Neither of the session's ids can be derived from it.
	Of string
	// Assisted means that the run includes a move that was copied from another session, such as a teacher's. Goals is
	// then empty.
	Assisted bool
}

// Attempt returns the run up to the moment shown, with the state of the lesson. It fails as Scenario does, and with an
// error that wraps ErrInvalid if the session has no lesson.
func (s *Session) Attempt(ctx context.Context) (Attempt, error) {
	sum := sha256.Sum256([]byte("raftplayground taken " + s.live.name))
	t := Attempt{Of: hex.EncodeToString(sum[:8])}
	var scenario func() (sim.Scenario, error)
	err := s.live.read(ctx, func(a *actor) error {
		a.advanceAndFlush()
		if a.progress == nil {
			return fmt.Errorf("%w: this session has no lesson", ErrInvalid)
		}
		t.Lesson = a.progress.at.Lesson
		t.Step = a.progress.at.Step
		t.Began = a.progress.at.Began
		for _, g := range a.timeline.GoalsHere() {
			if g.Lesson != t.Lesson || g.Step != t.Step {
				t.Done = g.Actions
				continue
			}
			if g.Missed {
				continue
			}
			// A branch may leave the run before the step began there. The step continues on that branch.
			t.Began = min(t.Began, g.At)
			if !slices.Contains(t.Goals, g.Goal) {
				t.Goals = append(t.Goals, g.Goal)
			}
		}
		t.Assisted = a.progress.assisted()
		if t.Assisted {
			// The copied moves precede Began, so they aren't taken for the learner's own.
			t.Goals, t.Began = nil, min(a.progress.at.CopiedAt, a.now())
		}
		scenario = a.timeline.ScenarioLater()
		return nil
	})
	if err == nil {
		t.Run, err = scenario()
	}
	return t, err
}
