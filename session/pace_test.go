package session

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"raftplayground/raft"
	"raftplayground/session/journal"
)

// spectator is a viewer of a session that is shown at the pace of what happens. It knows how long things took on the wall.
type spectator struct {
	t        *testing.T
	session  *Session
	sub      *Subscriber
	clocks   []heard
	flights  []flight
	roles    []role
	first    map[string]raft.Micros // when each kind of event first happened
	returned bool                   // a client has its answer
}

type heard struct {
	frame
	wall time.Time
}

type flight struct {
	kind       string
	sent, ends raft.Micros
}

type role struct {
	to any
	at raft.Micros
}

func spectate(t *testing.T, s *Session) *spectator {
	t.Helper()
	return &spectator{t: t, session: s, sub: subscribe(t, s, nil), first: map[string]raft.Micros{}}
}

// watch receives frames until the condition holds. It fails if that takes too long.
func (s *spectator) watch(atMost time.Duration, until func() bool) {
	s.t.Helper()
	for begun := time.Now(); !until(); s.hear(next(s.t, s.sub)) {
		if time.Since(begun) > atMost {
			s.t.Fatalf("still waiting after %v, at %d", atMost, keyframeOf(s.t, s.session).State.Now)
		}
	}
}

func (s *spectator) watchFor(span time.Duration) {
	s.t.Helper()
	begun := time.Now()
	s.watch(span+clockEvery, func() bool { return time.Since(begun) >= span })
}

func (s *spectator) hear(f frame) {
	if f.Kind == "clock" {
		s.clocks = append(s.clocks, heard{f, time.Now()})
	}
	for _, raw := range f.Events {
		e := decode[struct {
			At, Arrives, Dies raft.Micros
			Kind              string
			To, Message       any
		}](s.t, raw)
		if _, ok := s.first[e.Kind]; !ok {
			s.first[e.Kind] = e.At
		}
		switch e.Kind {
		case "role":
			s.roles = append(s.roles, role{e.To, e.At})
		case "return":
			s.returned = true
		case "sent":
			kind := e.Message.(map[string]any)["type"].(string)
			s.flights = append(s.flights, flight{kind, e.At, max(e.Arrives, e.Dies)})
		}
	}
}

// wall returns the wall time at which a cluster time was reached.
func (s *spectator) wall(at raft.Micros) time.Time {
	i := len(s.clocks) - 1
	for i > 0 && s.clocks[i].Now > int64(at) {
		i--
	}
	c := s.clocks[i]
	return c.wall.Add(time.Duration(float64(int64(at)-c.Now) / c.Speed * float64(time.Microsecond)))
}

// became returns a condition: some server has taken on a role since then.
func (s *spectator) became(to string, since raft.Micros) func() bool {
	return func() bool {
		return slices.ContainsFunc(s.roles, func(r role) bool { return r.to == to && r.at >= since })
	}
}

// leader waits until there is a leader, its first entry is committed, and only heartbeats are left. It returns its name.
func (s *spectator) leader() string {
	s.t.Helper()
	s.watch(time.Minute, s.became("leader", 0))
	s.watchFor(5 * time.Second)
	for _, server := range keyframeOf(s.t, s.session).State.Servers {
		if server.Role == "leader" {
			return server.Server
		}
	}
	s.t.Fatal("nobody leads")
	return ""
}

// wantEven checks that the speed never jumps while the session plays.
func (s *spectator) wantEven() {
	s.t.Helper()
	for i := 1; i < len(s.clocks); i++ {
		was, is := s.clocks[i-1], s.clocks[i]
		if change := is.Speed / was.Speed; change > fasterBy*1.001 || change < 1/(slowerBy*1.001) {
			s.t.Errorf("from %v to %v at once, at %d", was.Speed, is.Speed, is.Now)
		}
		if gap := is.wall.Sub(was.wall); is.Speed != was.Speed && gap > 0 && gap < steerEvery {
			s.t.Errorf("another speed after %v, at %d", gap, is.Now)
		}
	}
}

func paced(t *testing.T, seed uint64, test func(*spectator)) {
	t.Helper()
	inBubble(t, DefaultLimits(), func(t *testing.T, m *Manager) {
		s := spectate(t, create(t, m, Request{Seed: &seed, Pace: true}))
		defer s.sub.Close()
		test(s)
		s.wantEven()
	})
}

func TestEachMessageOfAnElectionCanBeFollowed(t *testing.T) {
	for seed := range uint64(20) {
		paced(t, seed, func(s *spectator) {
			s.leader()
			votes := 0
			for _, f := range s.flights {
				if !strings.HasPrefix(f.kind, "RequestVote") {
					continue
				}
				votes++
				took := s.wall(f.ends).Sub(s.wall(f.sent))
				if took < 700*time.Millisecond || took > 1500*time.Millisecond {
					s.t.Errorf("seed %d: the %s sent at %d takes %v", seed, f.kind, f.sent, took)
				}
			}
			if votes < 8 {
				s.t.Errorf("seed %d: %d messages of an election", seed, votes)
			}
		})
	}
}

// Whoever comes for the first time has a sentence to read at each vote.
func TestAVisitorHasTimeForTheFirstElection(t *testing.T) {
	inBubble(t, DefaultLimits(), func(t *testing.T, m *Manager) {
		s := spectate(t, create(t, m, Request{Visit: true, Pace: true}))
		defer s.sub.Close()
		s.leader()
		for _, f := range s.flights {
			if took := s.wall(f.ends).Sub(s.wall(f.sent)); strings.HasPrefix(f.kind, "RequestVote") && (took < introVoteTime*2/3 || took > 5*time.Second) {
				t.Errorf("the %s sent at %d takes %v", f.kind, f.sent, took)
			}
		}
	})
}

func TestEachMessageOfAnOperationCanBeFollowed(t *testing.T) {
	for _, command := range []string{`{"do":"write","key":"x","value":"1","to":"%s"}`, `{"do":"read","key":"x","to":"%s"}`} {
		paced(t, 7, func(s *spectator) {
			leader := s.leader()
			mustDo(s.t, s.session, fmt.Sprintf(command, leader))
			begun := time.Now()
			s.watch(10*time.Second, func() bool { return s.returned })
			// To the leader, from there to a majority and back, and to the client.
			if took := time.Since(begun); took < 4*700*time.Millisecond {
				s.t.Errorf("%s takes %v", command, took)
			}
		})
	}
}

func TestHeartbeatsAreSeen(t *testing.T) {
	paced(t, 7, func(s *spectator) {
		s.leader()
		s.clocks = s.clocks[len(s.clocks)-1:]
		if speed := s.clocks[0].Speed; speed < 0.03 || speed > 0.06 {
			s.t.Errorf("a speed of %v", speed)
		}
		s.watchFor(20 * time.Second)
		if len(s.clocks) > 1 {
			s.t.Errorf("the speed was told %d times more", len(s.clocks)-1)
		}
	})
}

// The settings of the cluster and the number of clients make no difference.
func TestACrashedLeaderIsSucceededSoon(t *testing.T) {
	for _, settings := range []string{
		`{"do":"network","latency":10000}`, // as it is
		`{"do":"workload","clients":9,"rate":50}`,
		`{"do":"configure","electionTimeout":[1000000,2000000]}`,
		`{"do":"configure","electionTimeout":[10000000,20000000],"heartbeat":1000000}`,
		`{"do":"configure","preVote":true,"checkQuorum":true}`,
		`{"do":"network","latency":1000,"jitter":0}`,
		`{"do":"network","latency":1000,"jitter":50000}`,
		`{"do":"network","loss":0.1}`,
	} {
		t.Run(settings, func(t *testing.T) {
			for seed := range uint64(5) {
				paced(t, seed, func(s *spectator) {
					leader := s.leader()
					mustDo(s.t, s.session, settings)
					s.watchFor(3 * time.Second)
					crashed := raft.Micros(keyframeOf(s.t, s.session).State.Now)
					mustDo(s.t, s.session, `{"do":"crash","server":"`+leader+`"}`)
					s.watch(5*time.Second, s.became("candidate", crashed))
				})
			}
		})
	}
}

func TestWithoutAMajorityTimeGoesOn(t *testing.T) {
	paced(t, 7, func(s *spectator) {
		s.leader()
		for _, server := range []string{"S1", "S2", "S3"} {
			mustDo(s.t, s.session, `{"do":"crash","server":"`+server+`"}`)
		}
		s.watchFor(3 * time.Second)
		s.clocks = s.clocks[len(s.clocks)-1:]
		mustDo(s.t, s.session, `{"do":"write","key":"x","value":"1"}`)
		s.watchFor(20 * time.Second)
		for _, c := range s.clocks {
			if c.Speed < 0.04 {
				s.t.Errorf("a speed of %v at %d", c.Speed, c.Now)
			}
		}
	})
}

// clockNow returns the next clock frame, and whether it says that the speed follows what happens.
func clockNow(t *testing.T, sub *Subscriber) (f frame, pace bool) {
	t.Helper()
	f = nextOf(t, sub, "clock")
	return f, strings.Contains(string(f.raw), `"pace":true`)
}

func TestOneSpeedEndsThePace(t *testing.T) {
	inBubble(t, DefaultLimits(), func(t *testing.T, m *Manager) {
		s := create(t, m, Request{})
		sub := subscribe(t, s, nil)
		defer sub.Close()
		if f, pace := clockNow(t, sub); pace || f.Speed != defaultSpeed {
			t.Errorf("a new session has %s", f.raw)
		}
		mustDo(t, s, `{"do":"pace"}`)
		if f, pace := clockNow(t, sub); !pace {
			t.Errorf("told to follow what happens: %s", f.raw)
		}
		go drainFrames(t, sub)
		time.Sleep(time.Second)
		if f := keyframeOf(t, s); f.Speed == defaultSpeed {
			t.Errorf("after a second the speed is still %v", f.Speed)
		}
		mustDo(t, s, `{"do":"speed","x":0.5}`)
		before := keyframeOf(t, s).State.Now
		time.Sleep(10 * time.Second)
		f := keyframeOf(t, s)
		if passed := f.State.Now - before; passed < 4_999_999 || passed > 5_000_001 || f.Speed != 0.5 {
			t.Errorf("%d µs in 10 s, at a speed of %v", passed, f.Speed)
		}
	})
}

func TestPausedOrUnwatchedThePaceCostsNothing(t *testing.T) {
	inBubble(t, DefaultLimits(), func(t *testing.T, m *Manager) {
		s := create(t, m, Request{Pace: true})
		wakes := func() (at time.Time, ok bool) {
			t.Helper()
			if err := s.live.read(t.Context(), func(a *actor) error { at = soonest(a.nextTick(), expiry(a)); ok = !at.IsZero(); return nil }); err != nil {
				t.Fatal(err)
			}
			return at, ok
		}
		sub := subscribe(t, s, nil)
		time.Sleep(100 * time.Millisecond)
		mustDo(t, s, `{"do":"pause"}`)
		if at, ok := wakes(); ok {
			t.Errorf("paused, it wakes at %v", at)
		}
		mustDo(t, s, `{"do":"play"}`)
		time.Sleep(100 * time.Millisecond)
		sub.Close()
		if at, _ := wakes(); time.Until(at) < keepHistory {
			t.Errorf("unwatched, it wakes in %v", time.Until(at))
		}
	})
}

// The pace is stored like a speed. Of a visit nothing is stored, but its id contains the pace.
func TestThePaceOutlivesTheProcess(t *testing.T) {
	for _, r := range []Request{{Pace: true}, {Pace: true, Visit: true}, {}, {Visit: true}} {
		var j journal.Memory
		inBubbleWithJournal(t, &j, DefaultLimits(), func(t *testing.T, m *Manager) {
			s := create(t, m, r)
			lookOn(t, s, time.Second)
			suspendAll(t, m)
			other := newStoringManager(t, &j, DefaultLimits())
			defer closeManager(t, other)
			sub := subscribe(t, find(t, other, s.ID()), nil)
			defer sub.Close()
			if f, pace := clockNow(t, sub); pace != r.Pace {
				t.Errorf("%+v comes back as %s", r, f.raw)
			}
		})
	}
}

func TestALessonsSpeedComesBeforeThePace(t *testing.T) {
	inLesson(t, "", func(t *testing.T, s *Session) {
		s = create(t, s.live.manager, Request{Lesson: "first", Pace: true})
		sub := subscribe(t, s, nil)
		defer sub.Close()
		if f, pace := clockNow(t, sub); pace || f.Speed != 0.1 {
			t.Errorf("it begins with %s", f.raw)
		}
	})
}
