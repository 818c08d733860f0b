package session

import (
	"log/slog"
	"sync"
	"time"

	"raftplayground/internal/process/stats"
)

// The server is overloaded if too many ticks of playing clusters run late. It then refuses new sessions. The threshold
// is below what viewers notice, because those that receive forecasts already know what comes next.
const (
	maxLag     = 200 * time.Millisecond // a tick with more lag is late
	lateRatio  = 50                     // more than 1 late tick in this many means overload
	lagWindow  = 2 * time.Second        // ticks are counted over this period
	minSamples = 100                    // fewer ticks prove nothing: a machine that has slept isn't overloaded
	retryBusy  = 10 * time.Second
)

// overloadDetector tracks whether the server keeps up with its clusters.
type overloadDetector struct {
	log  *slog.Logger
	lags stats.Times

	mu          sync.Mutex
	windowStart time.Time
	ticks, late int
	behind      bool // the result of the last window
}

// record counts one tick, and logs when the server enters or leaves the overloaded state.
func (d *overloadDetector) record(lag time.Duration) {
	d.lags.Add(lag)
	switch changed := d.count(lag); {
	case !changed:
	case d.overloaded():
		d.log.Warn("clusters are lagging; rejecting new clusters until the server catches up", "cure", "give the server more CPUs, or add a server")
	default:
		d.log.Info("clusters are no longer lagging")
	}
}

func (d *overloadDetector) count(lag time.Duration) (changed bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if time.Since(d.windowStart) >= lagWindow {
		behind := d.ticks >= minSamples && d.late*lateRatio > d.ticks
		changed = behind != d.behind
		d.windowStart, d.ticks, d.late, d.behind = time.Now(), 0, 0, behind
	}
	d.ticks++
	if lag > maxLag {
		d.late++
	}
	return changed
}

// overloaded reports the result of the last window. An old result doesn't count, because the clusters have stopped since.
func (d *overloadDetector) overloaded() bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.behind && time.Since(d.windowStart) < 3*lagWindow
}
