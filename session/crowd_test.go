package session

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"raftplayground/raft/sim"
)

// longRun returns a request for a large cluster with a large keyframe.
func longRun(t *testing.T) Request {
	t.Helper()
	var writes []string
	for i := range 800 {
		writes = append(writes, fmt.Sprintf(`{"at":%d,"do":"write","key":"k%d","value":"%064d"}`, 400_000+10_000*i, i, i))
	}
	run, err := sim.ParseScenario([]byte(`{"version":1,"seed":7,"servers":9,"until":8500000,"config":{"snapshotEvery":0},"actions":[` + strings.Join(writes, ",") + `]}`))
	if err != nil {
		t.Fatal(err)
	}
	return Request{Scenario: &run}
}

func withMemory(bytes int64) Limits {
	l := DefaultLimits()
	l.Memory = bytes
	return l
}

func isOutOfMemory(err error) bool {
	limit, ok := errors.AsType[*LimitError](err)
	return ok && limit.Limit == LimitMemory && limit.RetryAfter > 0
}

// fillMemory creates large clusters with a viewer each, until one is refused.
func fillMemory(t *testing.T, m *Manager) (all []*Session, viewers []*Subscriber) {
	t.Helper()
	for {
		s, err := m.Create(longRun(t))
		if isOutOfMemory(err) && len(all) >= 2 {
			return all, viewers
		} else if err != nil || len(all) > 8 {
			t.Fatalf("after %d clusters: %v", len(all), err)
		}
		all, viewers = append(all, s), append(viewers, subscribe(t, s, nil))
	}
}

func TestClustersAreSuspendedAndThenRefusedWhenMemoryIsShort(t *testing.T) {
	inBubble(t, withMemory(24<<20), func(t *testing.T, m *Manager) {
		all, viewers := fillMemory(t, m)
		ordinary, first := create(t, m, Request{}), all[0]
		mustDo(t, first, `{"do":"crash","server":"S1"}`)
		want := keyframeOf(t, first).State.Hash
		viewers[0].Close()
		<-time.After(justUsed)
		create(t, m, longRun(t))
		if awake(m, first) || !awake(m, all[1]) || !awake(m, ordinary) {
			t.Error("only the large cluster without viewers should be suspended")
		}
		if _, err := first.Keyframe(t.Context()); !isOutOfMemory(err) || !errors.Is(err, ErrEnded) {
			t.Errorf("a request that had found the cluster gets %v", err)
		}

		resumed, err := m.Find(first.ID())
		if err != nil || keyframeOf(t, resumed).State.Hash != want {
			t.Fatalf("the cluster didn't resume as it was: %v", err)
		}
		if closeManager(t, m); m.memory.used.Load() != 0 {
			t.Errorf("%d bytes are still counted", m.memory.used.Load())
		}
	})
}

//racelist:off
func TestLargeClustersStopGrowingBeforeOrdinaryOnesAreRefused(t *testing.T) {
	if testing.Short() {
		t.Skip("fills the memory with busy clusters")
	}
	inBubble(t, withMemory(24<<20), func(t *testing.T, m *Manager) {
		all, viewers := fillMemory(t, m)
		mustDo(t, all[0], `{"do":"workload","clients":9,"rate":200}`)
		mustDo(t, all[0], `{"do":"speed","x":1}`)
		mustDo(t, all[0], `{"do":"play"}`)
		<-time.After(time.Minute)
		wantRefusal(t, do(t, all[0], `{"do":"play"}`), "memory")
		mustDo(t, create(t, m, Request{}), `{"do":"crash","server":"S1"}`)

		viewers[1].Close()
		<-time.After(justUsed + reclaimEvery)
		synctest.Wait()
		mustDo(t, all[0], `{"do":"step"}`)
	})
}

func TestAClusterThatWasSuspendedForMemoryIsNotDeletedForAnother(t *testing.T) {
	limits := withMemory(8 << 20)
	limits.Journals = 2
	inBubble(t, limits, func(t *testing.T, m *Manager) {
		first := create(t, m, longRun(t))
		<-time.After(justUsed)
		create(t, m, longRun(t))
		if _, err := m.Create(Request{}); err == nil || awake(m, first) {
			t.Errorf("got %v, want a refusal, and the first cluster suspended", err)
		}
		_, err := m.Capacity()
		wantLimit(t, err, LimitJournals)
		<-time.After(justUsed)
		if _, err := m.Find(first.ID()); err != nil {
			t.Error(err)
		}
	})
}

func TestViewersShareOneKeyframe(t *testing.T) {
	inBubble(t, DefaultLimits(), func(t *testing.T, m *Manager) {
		s := create(t, m, longRun(t))
		first := next(t, subscribe(t, s, nil))
		if second := next(t, subscribe(t, s, nil)); &second.raw[0] != &first.raw[0] {
			t.Error("two viewers of a paused cluster have separate keyframes")
		}

		mustDo(t, s, `{"do":"speed","x":1}`)
		mustDo(t, s, `{"do":"play"}`)
		first = next(t, subscribe(t, s, nil))
		<-time.After(time.Second)
		late := subscribe(t, s, nil)
		if second := next(t, late); &second.raw[0] != &first.raw[0] || !second.Playing {
			t.Error("two viewers of a playing cluster have separate keyframes")
		}
		seq := first.Seq
		for f := next(t, late); f.Kind == "events"; f = next(t, late) {
			for _, e := range f.Events {
				if seq++; decode[event](t, e).Seq != seq {
					t.Fatalf("got %s, want event %d", e, seq)
				}
			}
		}
		if present := keyframeOf(t, s).Seq; seq != present || seq == first.Seq {
			t.Errorf("the late viewer went from event %d to %d, want %d", first.Seq, seq, present)
		}
	})
}

func TestSlowViewersHoldABoundedNumberOfKeyframes(t *testing.T) {
	inBubble(t, withMemory(24<<20), func(t *testing.T, m *Manager) {
		s := create(t, m, longRun(t))
		var slow []*Subscriber
		for range 10 {
			mustDo(t, s, `{"do":"step"}`)
			sub := subscribe(t, s, nil)
			ctx, cancel := context.WithTimeout(t.Context(), 3*time.Second)
			_, err := sub.Next(ctx)
			if cancel(); err == nil {
				slow = append(slow, sub)
				continue
			}
			nextOf(t, subscribe(t, create(t, m, Request{}), nil), "keyframe") // other clusters aren't held up
			slow[0].Close()
			if got := next(t, sub); got.Kind != "keyframe" || got.Seq != keyframeOf(t, s).Seq {
				t.Errorf("once there is room, the viewer gets a %s at event %d", got.Kind, got.Seq)
			}
			return
		}
		t.Error("ten viewers hold a keyframe each")
	})
}

func TestANewPageGetsItsEventsWhileEveryReplaySlotIsTaken(t *testing.T) {
	limits := DefaultLimits()
	limits.Replays = 0
	inBubble(t, limits, func(t *testing.T, m *Manager) {
		s, count := create(t, m, Request{Seed: ptr[uint64](7)}), uint64(0)
		mustDo(t, s, `{"do":"seek","at":300000}`)
		if err := s.Events(t.Context(), Present, 0, func([]byte) error { count++; return nil }); err != nil || count != keyframeOf(t, s).Seq {
			t.Errorf("%d events, %v", count, err)
		}
	})
}
