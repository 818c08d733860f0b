package session

import (
	"slices"
	"testing"
	"time"
)

// foretold is a viewer that takes forecasts, with all that it was told and that was not taken back.
type foretold struct {
	*Subscriber
	first  uint64 // the last event before those
	events []string
	frames int
	early  int // events that were told before they happened
}

func watchAhead(t *testing.T, s *Session, from Position) *foretold {
	t.Helper()
	from.Foretold = true
	return &foretold{Subscriber: subscribe(t, s, &from), first: from.After}
}

// read takes the frames that have come.
func (v *foretold) read(t *testing.T) {
	t.Helper()
	for !v.empty() {
		f := next(t, v.Subscriber)
		v.frames++
		switch f.Kind {
		case "keyframe":
			v.first, v.events = f.Seq, nil
		case "events":
			if f.Seq <= v.first || f.Seq > v.first+uint64(len(v.events))+1 {
				t.Fatalf("events from %d, after %d of them from %d", f.Seq, len(v.events), v.first+1)
			}
			v.events = v.events[:f.Seq-v.first-1]
			for _, raw := range f.Events {
				v.events = append(v.events, string(raw))
				if decode[event](t, raw).At > f.Now {
					v.early++
				}
			}
		}
	}
}

// check compares what the viewer knows with what has happened.
func (v *foretold) check(t *testing.T, s *Session, when string) {
	t.Helper()
	v.read(t)
	happened := collect(t, s, v.first) // which tells the viewers of what has happened by now
	v.read(t)
	if len(happened) > len(v.events) || !slices.Equal(happened, v.events[:len(happened)]) {
		t.Errorf("%s: %d events have happened since %d, and the viewer was told %d, or others", when, len(happened), v.first, len(v.events))
	}
}

func TestForecastsComeTrue(t *testing.T) {
	if testing.Short() {
		t.Skip("plays for minutes")
	}
	inBubble(t, DefaultLimits(), func(t *testing.T, m *Manager) {
		s := create(t, m, Request{Visit: true, Pace: true})
		v := watchAhead(t, s, Position{})
		defer v.Close()
		steady := subscribe(t, create(t, m, Request{Visit: true, Pace: true}), nil)
		defer steady.Close()
		time.Sleep(20 * time.Second)
		v.check(t, s, "left alone")
		if v.early < len(v.events)/2 || v.frames > 25 {
			t.Errorf("%d of %d events were foretold, in %d frames", v.early, len(v.events), v.frames)
		}
		for _, command := range []string{
			`{"do":"write","key":"x","value":"1"}`, `{"do":"crash","server":"S1"}`, `{"do":"crash","server":"S2"}`, `{"do":"restart","server":"S1"}`,
			`{"do":"speed","x":1}`, `{"do":"workload","clients":2,"rate":20}`, `{"do":"pause"}`, `{"do":"timeout","server":"S1"}`, `{"do":"step"}`, `{"do":"play"}`,
			`{"do":"pace"}`, `{"do":"speed","x":50}`, `{"do":"speed","x":0.05}`, `{"do":"break","rule":"voteOncePerTerm"}`,
		} {
			do(t, s, command) // S1 or S2 may lead already
			v.check(t, s, "right after "+command)
			time.Sleep(3700 * time.Millisecond)
			v.check(t, s, "after "+command)
		}
	})
}

func TestLateForecastsKeepTheirSchedule(t *testing.T) {
	const period = forecastTime - forecastMargin
	for _, late := range []time.Duration{forecastMargin / 2, (forecastMargin + maxCatchUp) / 2} {
		inBubble(t, DefaultLimits(), func(t *testing.T, m *Manager) {
			s := create(t, m, Request{Visit: true, Pace: true})
			v := watchAhead(t, s, Position{})
			defer v.Close()
			time.Sleep(5 * time.Second)
			var due, next time.Time
			s.live.run(func(a *actor) {
				due = a.nextTick()
				time.Sleep(time.Until(due) + late) // the tick waits for the lock
			})
			time.Sleep(time.Millisecond)
			s.live.run(func(a *actor) { next = a.nextTick() })
			if got := next.Sub(due); got != period {
				t.Errorf("after a tick that was %v late, the next one is due %v after it, want %v", late, got, period)
			}
			time.Sleep(2 * period)
			v.check(t, s, "after a late tick")
		})
	}
}

func TestViewersOfBothKinds(t *testing.T) {
	inBubble(t, DefaultLimits(), func(t *testing.T, m *Manager) {
		s := create(t, m, Request{Visit: true, Pace: true})
		v := watchAhead(t, s, Position{})
		defer v.Close()
		time.Sleep(5 * time.Second)
		later := watchAhead(t, s, Position{})
		defer later.Close()
		time.Sleep(3 * time.Second)
		later.check(t, s, "one that came later")

		ordinary := subscribe(t, s, nil)
		position := Position{After: next(t, ordinary).Seq}
		first := position.After
		time.Sleep(5 * time.Second)
		var told []string
		for !ordinary.empty() {
			f := next(t, ordinary)
			for _, raw := range f.Events {
				if decode[event](t, raw).At > f.Now {
					t.Fatalf("foretold to a viewer that has not asked for it: %s", raw)
				}
			}
			told = append(told, eventsOf(t, f, &position)...)
		}
		if len(told) < 10 || !slices.Equal(told, collect(t, s, first)[:len(told)]) {
			t.Errorf("the ordinary viewer was told %d events, or others than happened", len(told))
		}
		v.check(t, s, "beside an ordinary viewer")
		ordinary.Close()
		v.early = 0
		time.Sleep(5 * time.Second)
		v.check(t, s, "after it has left")
		if v.early == 0 {
			t.Error("nothing is foretold once the ordinary viewer has left")
		}

		now := keyframeOf(t, s)
		v.Close()
		time.Sleep(time.Second)
		back := watchAhead(t, s, Position{Epoch: now.Epoch, After: now.Seq})
		defer back.Close()
		time.Sleep(time.Second)
		if back.check(t, s, "one that comes back"); back.first != now.Seq {
			t.Errorf("it came back after %d, and got a keyframe of %d", now.Seq, back.first)
		}
	})
}

// The page's clock runs up to a forecast's end without another frame, so the next one must arrive before that, and add nothing to it.
func TestAForecastSaysHowFarItReaches(t *testing.T) {
	inBubble(t, DefaultLimits(), func(t *testing.T, m *Manager) {
		v := watchAhead(t, create(t, m, Request{Visit: true, Pace: true}), Position{})
		defer v.Close()
		time.Sleep(time.Minute)
		var last frame
		for !v.empty() {
			f := next(t, v.Subscriber)
			if f.Kind != "events" || last.Until == 0 && f.Until == 0 {
				continue
			}
			if last.Until != 0 && f.Now >= last.Until || f.Until <= last.Until {
				t.Errorf("at %d, a forecast until %d follows one until %d", f.Now, f.Until, last.Until)
			}
			for _, raw := range f.Events {
				if at := decode[event](t, raw).At; at <= last.Until || at > f.Until {
					t.Errorf("the forecast from %d until %d has an event at %d", last.Until, f.Until, at)
				}
			}
			last = f
		}
		if last.Until == 0 {
			t.Error("there was no forecast")
		}
	})
}
