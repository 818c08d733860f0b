package sim

import (
	"math/big"
	"testing"

	"raftplayground/raft"
	"raftplayground/raft/random"
)

// The clock matches exact arithmetic, rounded down, however often its rate changes. It never goes backwards, and cluster returns
// the first instant at which it shows a time.
func TestClockMatchesExactArithmetic(t *testing.T) {
	for seed := range uint64(50) {
		r := random.Source(seed)
		k, now := exactClock(), raft.Micros(0)
		shown := new(big.Rat) // in microseconds
		span := []int64{3, 1_000, 1_000_000, 40 * 24 * 3600 * 1_000_000}[seed%4]
		for range 200 {
			before, passed := k.local(now), raft.Micros(r.Between(0, span))
			now += passed
			shown.Add(shown, new(big.Rat).Mul(big.NewRat(k.rate, trueRate), new(big.Rat).SetInt64(int64(passed))))
			want := new(big.Int).Quo(shown.Num(), shown.Denom())
			got := k.local(now)
			if want.Cmp(big.NewInt(int64(got))) != 0 || got < before {
				t.Fatalf("seed %d: %+v shows %d at %d, want %v; it showed %d before", seed, k, got, now, want, before)
			}
			later := got + raft.Micros(r.Between(0, span))
			if at := k.cluster(later); k.local(at) < later || at > k.since && k.local(at-1) >= later {
				t.Fatalf("seed %d: %+v shows %d first at %d, where it shows %d, and %d before", seed, k, later, at, k.local(at), k.local(at-1))
			}
			if r.Happens(0.5) {
				k.setRate(now, r.Between(slowest, fastest))
				if k.local(now) != got {
					t.Fatalf("seed %d: %+v jumps from %d to %d", seed, k, got, k.local(now))
				}
			}
		}
	}
}

func TestClockRates(t *testing.T) {
	for share, want := range map[float64]int64{0.5: 500_000, 1: 1_000_000, 1.1: 1_100_000, 1.0000014: 1_000_001, 2: 2_000_000} {
		if rate, ok := rateOf(share); !ok || rate != want {
			t.Errorf("rateOf(%v) = %d, %v", share, rate, ok)
		}
	}
	for _, share := range []float64{0, -1, 0.49, 2.01, 1e300} {
		if _, ok := rateOf(share); ok {
			t.Errorf("rate %v is accepted", share)
		}
	}
	if k := (clock{rate: 1_100_000}); k.wireRate() != 1.1 {
		t.Errorf("share() = %v", k.wireRate())
	}
}

func TestClockKeepsNever(t *testing.T) {
	k := exactClock()
	k.setRate(5, 700_000)
	if k.cluster(raft.Never) != raft.Never {
		t.Error(k.cluster(raft.Never))
	}
}
