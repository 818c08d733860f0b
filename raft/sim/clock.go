package sim

import (
	"math"

	"raftplayground/raft"
)

// Clock rates in parts per million of real time.
const (
	trueRate int64 = 1_000_000
	slowest        = trueRate / 2
	fastest        = trueRate * 2
)

// clock is a server's own clock. The server's node sees only this clock; events and states use cluster time. All values
// are integers, so changing the rate never loses precision.
type clock struct {
	rate  int64       // in parts per million
	since raft.Micros // the cluster time at which the rate was set
	shown raft.Micros // the clock's reading at that time
	frac  int64       // the rest of that reading, in millionths of a microsecond
}

// exactClock returns a clock that shows cluster time.
func exactClock() clock { return clock{rate: trueRate} }

// isExact reports whether the clock has always shown cluster time.
func (k *clock) isExact() bool { return k.rate == trueRate && k.since == 0 }

// local returns what the clock shows at a cluster time, which must not be before since.
func (k *clock) local(at raft.Micros) raft.Micros {
	if k.isExact() {
		return at
	}
	shown, _ := k.at(at)
	return shown
}

// at is like local, with the fraction.
func (k *clock) at(at raft.Micros) (shown raft.Micros, frac int64) {
	seconds, rest := int64(at-k.since)/trueRate, int64(at-k.since)%trueRate
	frac = rest*k.rate + k.frac
	return k.shown + raft.Micros(seconds*k.rate+frac/trueRate), frac % trueRate
}

// cluster returns the earliest cluster time at which the clock shows at least local, but not before since.
func (k *clock) cluster(local raft.Micros) raft.Micros {
	switch {
	case local == raft.Never || k.isExact():
		return local
	case local <= k.shown:
		return k.since
	}
	missing := int64(local - k.shown)
	whole := (missing - 1) / k.rate // complete periods, each trueRate long, in which the clock advances by rate
	rest := (missing-whole*k.rate)*trueRate - k.frac
	return k.since + raft.Micros(whole*trueRate+(rest+k.rate-1)/k.rate)
}

// setRate changes the clock's rate at a cluster time.
func (k *clock) setRate(at raft.Micros, rate int64) {
	shown, frac := k.at(at)
	*k = clock{rate: rate, since: at, shown: shown, frac: frac}
}

// rateOf converts a rate from the wire format, where 1 is real time.
func rateOf(share float64) (rate int64, ok bool) {
	rate = int64(math.Round(min(max(share, 0), 10) * float64(trueRate)))
	return rate, rate >= slowest && rate <= fastest
}

// wireRate returns the rate in the wire format.
func (k *clock) wireRate() float64 { return float64(k.rate) / float64(trueRate) }
