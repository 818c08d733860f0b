package sim

import (
	"cmp"
	"slices"
	"testing"

	"raftplayground/raft"
	"raftplayground/raft/random"
)

// Occurrences at the same time keep the order in which they were scheduled, even if push and pop are mixed.
func TestQueueOrder(t *testing.T) {
	for seed := range uint64(200) {
		chance := random.Source(seed)
		var q queue
		var naive []occurrence
		now := raft.Micros(0)
		for who := range uint64(500) {
			if len(naive) == 0 || chance.Happens([]float64{0.52, 0.85}[seed%2]) { // a long queue inserts in other ways
				o := occurrence{at: now + raft.Micros(chance.Between(0, 20)), id: who}
				q.push(o)
				naive = append(naive, o)
				slices.SortStableFunc(naive, func(a, b occurrence) int { return cmp.Compare(a.at, b.at) })
			} else {
				now = q.at()
				if o := *q.pop(); o != naive[0] || now != naive[0].at {
					t.Fatalf("seed %d: %+v came at %d, want %+v", seed, o, now, naive[0])
				}
				naive = naive[1:]
			}
			if who%100 == 0 {
				q = q.clone()
			}
			if !slices.Equal(q.pending(), naive) {
				t.Fatalf("seed %d: %+v is to come, want %+v", seed, q.pending(), naive)
			}
		}
		if len(naive) == 0 != (q.at() == raft.Never) {
			t.Errorf("seed %d: %d are to come, the next at %d", seed, len(naive), q.at())
		}
	}
}

// At any time, soonest is the first of the servers whose timers expire earliest.
func TestSoonestTimer(t *testing.T) {
	c, err := New(DefaultConfig(), nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, a := range []Action{{Do: "freeze", Server: 2}, {Do: "crash", Server: 1}, {Do: "align"}, {Do: "thaw", Server: 2}, {Do: "restart", Server: 1}, {Do: "addServer", Server: 6, Learner: true}} {
		for range 200 {
			c.RunUntil(c.Now() + 5_000)
			first := slices.MinFunc(c.servers, func(a, b *server) int { return cmp.Compare(a.wake, b.wake) })
			if soonest := c.servers[c.soonest]; soonest.wake != first.wake || first.wake != raft.Never && soonest != first {
				t.Fatalf("at %d: %v at %d is first, not %v at %d", c.Now(), first.id, first.wake, soonest.id, soonest.wake)
			}
		}
		a.At = c.Now()
		if err := c.Do(a); err != nil {
			if _, refused := err.(*Refusal); !refused {
				t.Fatal(err)
			}
		}
		c = c.Clone(nil)
	}
}

func TestQueueMovesItsShorterSide(t *testing.T) {
	var q queue
	q.push(occurrence{})
	for range 10_000 {
		q.push(occurrence{at: maxSpan})
	}
	for now := range raft.Micros(1000) {
		q.pop()
		q.push(occurrence{at: now})
	}
	if q.steps > 0 {
		t.Errorf("occurrences in the far future cost %d steps", q.steps)
	}
}
