package session

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"raftplayground/internal/budget"
	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// shortCommands simulate at most a fixed number of events. Add a new command
// here, or to scouts. Actions are short: they take effect at the present instant.
var shortCommands = []string{doPlay, doPause, doSpeed, doPace, doStep, doLesson, doRun, doCard}

func TestEveryCommandIsShortOrScouted(t *testing.T) {
	for _, name := range Commands() {
		if short := sim.IsAction(name) || slices.Contains(shortCommands, name); short == (scouts[name] != nil) {
			t.Errorf("add %q either to shortCommands or to scouts", name)
		}
	}
}

// occupy takes all slots until release is called.
func occupy(slots budget.Slots) (release func()) {
	for range cap(slots) {
		slots <- struct{}{}
	}
	return func() {
		for range cap(slots) {
			slots.Release()
		}
	}
}

// occupyPool takes all slots of a pool until release is called.
func occupyPool(pool *budget.Pool) (release func()) {
	var held []func()
	for range pool.Size() {
		release, _ := pool.Acquire(context.Background())
		held = append(held, release)
	}
	return func() {
		for _, release := range held {
			release()
		}
	}
}

// storm returns a request for a cluster that has about 300,000 events a second and no log entries.
func storm() Request {
	cfg := sim.DefaultConfig()
	cfg.Servers, cfg.Heartbeat, cfg.Latency, cfg.Jitter, cfg.Duplicate = 9, 1000, 1000, 0, 1
	return Request{Config: &cfg, Seed: ptr(uint64(7))}
}

//racelist:off
func TestSeekOverBudgetChangesNothing(t *testing.T) {
	if testing.Short() {
		t.Skip("uses the whole budget of a request")
	}
	inBubble(t, DefaultLimits(), func(t *testing.T, m *Manager) {
		s := create(t, m, storm())
		before := keyframeOf(t, s)
		wantRefusal(t, do(t, s, `{"do":"seek","at":60000000}`), CodeOverBudget)
		if after := keyframeOf(t, s); string(after.raw) != string(before.raw) {
			t.Errorf("the keyframe has changed: %.300s", after.raw)
		}
		mustDo(t, s, `{"do":"seek","at":1000000}`)
	})
}

// A long seek does not hold the lock, and a command that comes in between is part of its result.
func TestLongSeekRunsOutsideTheLock(t *testing.T) {
	inBubble(t, DefaultLimits(), func(t *testing.T, m *Manager) {
		s := create(t, m, storm())
		release := occupyPool(m.scouting)
		var seeking sync.WaitGroup
		seeking.Go(func() {
			if reply, err := s.Do(t.Context(), []byte(`{"do":"seek","at":1000000}`)); err != nil || reply.Refusal != nil {
				t.Error(reply.Refusal, err)
			}
		})
		synctest.Wait()
		mustDo(t, s, `{"do":"crash","server":"S1"}`)
		release()
		seeking.Wait()
		run, err := s.Scenario(t.Context(), Present)
		if err != nil || run.Until != 1_000_000 || len(run.Actions) != 1 || run.Actions[0].At == run.Until {
			t.Fatalf("%+v, %v", run, err)
		}
		if _, err := run.Run(nil); err != nil {
			t.Error(err)
		}
	})
}

func TestCanceledSeekChangesNothing(t *testing.T) {
	inBubble(t, DefaultLimits(), func(t *testing.T, m *Manager) {
		s := create(t, m, storm())
		before := keyframeOf(t, s).State.Now
		defer occupyPool(m.scouting)()
		ctx, cancel := context.WithCancel(t.Context())
		go func() {
			synctest.Wait()
			cancel()
		}()
		if _, err := s.Do(ctx, []byte(`{"do":"seek","at":60000000}`)); !errors.Is(err, context.Canceled) || keyframeOf(t, s).State.Now != before {
			t.Error(err)
		}
	})
}

func TestCommandOvertakesWaitingViewers(t *testing.T) {
	inBubble(t, DefaultLimits(), func(t *testing.T, m *Manager) {
		s := create(t, m, Request{})
		var order []string
		var all sync.WaitGroup
		must(s.live.lock.acquire(t.Context()))
		for range 20 {
			all.Go(func() {
				_ = s.live.read(t.Context(), func(*actor) error { order = append(order, "viewer"); return nil })
			})
		}
		synctest.Wait()
		all.Go(func() {
			_ = s.execute(t.Context(), command{do: doPause}, func(Reply) { order = append(order, "owner") })
		})
		synctest.Wait()
		s.live.lock.release()
		all.Wait()
		if i := slices.Index(order, "owner"); i < 0 || i > 1 {
			t.Errorf("the owner's turn is number %d of %d", i+1, len(order))
		}
	})
}

// The other algorithm's run is rebuilt after every move. The owner does not wait for that, even if no slot is free.
func TestBesideIsRebuiltInTheBackground(t *testing.T) {
	inBubble(t, DefaultLimits(), func(t *testing.T, m *Manager) {
		s := create(t, m, Request{Seed: ptr(uint64(7))})
		for minute := 1; minute <= 3; minute++ {
			mustDo(t, s, fmt.Sprintf(`{"do":"seek","at":%d}`, minute*60_000_000))
		}
		if _, _, err := s.Beside(budget.With(t.Context(), 1000)); !errors.Is(err, budget.ErrExceeded) {
			t.Errorf("with a small budget: %v", err)
		}
		other, err := s.SubscribeBeside(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		defer other.Close()
		if now := nextOf(t, other, "keyframe").State.Now; now != 180_000_000 {
			t.Fatalf("it starts at %d", now)
		}
		release := occupy(m.admission.replays)
		mustDo(t, s, `{"do":"seek","at":170000000}`)
		mustDo(t, s, `{"do":"crash","server":"S1"}`)
		synctest.Wait()
		for frame := poll(t, other); frame != nil; frame = poll(t, other) {
			if f := decode[struct{ Kind string }](t, frame); f.Kind == "keyframe" {
				t.Fatal("the run was rebuilt without a slot")
			}
		}
		release()
		if now := nextOf(t, other, "keyframe").State.Now; now != 170_000_000 {
			t.Errorf("after the move it is at %d", now)
		}
		run, _, err := s.Beside(t.Context())
		if err == nil {
			_, err = run.Run(nil)
		}
		if err != nil || len(run.Actions) != 1 {
			t.Errorf("%d actions, %v", len(run.Actions), err)
		}
	})
}

func TestMessagesInFlightAreLimited(t *testing.T) {
	inBubble(t, DefaultLimits(), func(t *testing.T, m *Manager) {
		r := storm()
		r.Config.ElectionTimeout, r.Config.Latency = [2]raft.Micros{1000, 1000}, 3_000_000_000
		s := create(t, m, r)
		mustDo(t, s, `{"do":"seek","at":60000000}`)
		if now := keyframeOf(t, s).State.Now; now > 1_000_000 {
			t.Errorf("it ran on to %d µs", now)
		}
		wantRefusal(t, do(t, s, `{"do":"play"}`), CodeTooLarge)
	})
}

func TestShortMovesNeedNoSlot(t *testing.T) {
	inBubble(t, unthrottled(), func(t *testing.T, m *Manager) {
		s := create(t, m, Request{Seed: ptr(uint64(7))})
		mustDo(t, s, `{"do":"seek","at":60000000}`)
		mustDo(t, s, `{"do":"crash","server":"S1"}`)
		defer occupyPool(m.scouting)()
		for _, command := range []string{
			`{"do":"undo"}`, `{"do":"stepBack"}`, `{"do":"seek","at":30000000}`, `{"do":"jump","to":"commit","back":true}`, `{"do":"switch","branch":1}`,
		} {
			mustDo(t, s, command)
		}
	})
}

// A large keyframe is encoded after the lock is released, and still shows the moment at which it was captured.
func TestLargeKeyframeIsEncodedLater(t *testing.T) {
	inBubble(t, DefaultLimits(), func(t *testing.T, m *Manager) {
		s := create(t, m, Request{Seed: ptr(uint64(7))})
		mustDo(t, s, `{"do":"workload","clients":9,"rate":100,"reads":0}`)
		mustDo(t, s, `{"do":"seek","at":10000000}`)
		mustDo(t, s, `{"do":"pause"}`)
		want := keyframeOf(t, s).raw
		sub := subscribe(t, s, nil)
		defer sub.Close()
		if size := sub.queue[0].size(); size <= maxInlineKeyframe || size == len(want) {
			t.Fatalf("the keyframe is queued with %d bytes, and has %d", size, len(want))
		}
		mustDo(t, s, `{"do":"crash","server":"S1"}`)
		if got := next(t, sub).raw; string(got) != string(want) {
			t.Errorf("got\n%.500s\nwant\n%.500s", got, want)
		}
	})
}

func TestCanceledLessonStartCreatesNothing(t *testing.T) {
	inBubble(t, DefaultLimits(), func(t *testing.T, m *Manager) {
		lessons := lessonOf(t)
		m.Teach(lessons)
		ctx, cancel := context.WithCancel(t.Context())
		cancel()
		l := lessons.it
		_, err := m.Create(Request{Lesson: l.Name, Step: l.Steps[len(l.Steps)-1].ID, Context: ctx})
		if sessions, _ := counted(m); !errors.Is(err, context.Canceled) || sessions != 0 {
			t.Errorf("%d sessions, and the error %v", sessions, err)
		}
	})
}

// The scout checks the goals itself. The clock may reach some of them first, and each must still count once.
func TestSeekInALessonFindsTheSameGoalsAsPlaying(t *testing.T) {
	var want []string
	inLesson(t, "", func(t *testing.T, s *Session) {
		watchFor(t, s, 20*time.Second)
		want = goalEvents(t, s, Present)
	})
	for _, played := range []raft.Micros{0, 200_000, 3_000_000} {
		inLesson(t, "", func(t *testing.T, s *Session) {
			must(s.live.write(t.Context(), func(a *actor) error {
				cmd := command{do: doSeek, at: 2_000_000}
				a.plan(&cmd)
				must(errors.Join(cmd.scout.Run(t.Context()), a.timeline.RunUntil(played)))
				if reply := a.do(cmd); reply.Refusal != nil || len(a.timeline.Goals()) != len(want) {
					t.Errorf("after playing to %d: goals %v, refusal %v", played, a.timeline.Goals(), reply.Refusal)
				}
				return nil
			}))
			if got := goalEvents(t, s, Present); len(got) == 0 || !slices.Equal(got, want) {
				t.Errorf("after playing to %d: got %v, want %v", played, got, want)
			}
		})
	}
}
