package session

import (
	"fmt"
	"reflect"
	"testing"

	"raftplayground/session/journal"
)

func TestACopyHasEveryBranchOfALongRun(t *testing.T) {
	var j journal.Memory
	limits := unthrottled()
	limits.ScenarioEvents = 10
	inBubbleWithJournal(t, &j, limits, func(t *testing.T, m *Manager) {
		s := create(t, m, Request{})
		for _, command := range []string{
			`{"do":"seek","at":1000000}`, `{"do":"crash","server":"S1"}`, `{"do":"seek","at":3000000}`,
			`{"do":"seek","at":2000000}`, `{"do":"crash","server":"S2"}`, `{"do":"seek","at":4000000}`,
			`{"do":"branch","at":500000}`, `{"do":"switch","branch":2}`, `{"do":"seek","at":2500000}`,
		} {
			mustDo(t, s, command)
		}
		live := create(t, m, Request{CopyOf: s})
		stored := create(t, m, Request{CopyOf: s})
		restarted := newStoringManager(t, &j, limits)
		defer closeManager(t, restarted)
		copies := []*Session{live, find(t, restarted, stored.ID())}

		commands := []string{`{"do":"pause"}`}
		for branch := 1; branch <= 3; branch++ {
			commands = append(commands, fmt.Sprintf(`{"do":"switch","branch":%d}`, branch))
		}
		for _, command := range commands {
			mustDo(t, s, command)
			want := keyframeOf(t, s)
			for i, copied := range copies {
				mustDo(t, copied, command)
				got := keyframeOf(t, copied)
				if got.State.Hash != want.State.Hash || !reflect.DeepEqual(got.Branches, want.Branches) {
					t.Errorf("after %s, copy %d is at %d in %+v, want %d in %+v",
						command, i, got.Now, got.Branches, want.Now, want.Branches)
				}
			}
		}
	})
}

func TestACopyPlaysIfItsOriginalDoes(t *testing.T) {
	inBubble(t, unthrottled(), func(t *testing.T, m *Manager) {
		s := create(t, m, Request{})
		for command, want := range map[string]bool{`{"do":"play"}`: true, `{"do":"pause"}`: false} {
			mustDo(t, s, command)
			viewer := subscribe(t, create(t, m, Request{CopyOf: s}), nil)
			if got := nextOf(t, viewer, "keyframe").Playing; got != want {
				t.Errorf("after %s, the copy plays: %v", command, got)
			}
		}
	})
}

func TestACopyKeepsItsGoalsAndTheirLearner(t *testing.T) {
	var j journal.Memory
	inBubbleWithJournal(t, &j, unthrottled(), func(t *testing.T, m *Manager) {
		m.Teach(lessonOf(t))
		s := create(t, m, Request{Lesson: "first", Learner: "ada"})
		mustDo(t, s, `{"do":"seek","at":1000000}`)
		id := create(t, m, Request{CopyOf: s}).ID()
		for range 2 {
			copied := find(t, m, id)
			if study, err := copied.Study(t.Context()); err != nil || study.Learner != "ada" {
				t.Errorf("learner %q, error %v", study.Learner, err)
			}
			wantReached(t, copied, "elect", "s3", "asked", "elected")
			suspendAll(t, m)
		}
	})
}
