package session

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"raftplayground/internal/budget"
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

// Starting a cluster costs as much CPU time as playing one for about 15 seconds, so a rush of visitors can overload a
// server that has room for all of them. New sessions therefore wait while the playing ones begin to lag.
const (
	earlyLag         = maxLag / 8      // a tick with more lag holds back new sessions
	admissionDelay   = maxLag / 2      // for this long
	maxAdmissionWait = 5 * time.Second // the longest that a new session waits
)

// overloadDetector tracks whether the server keeps up with its clusters.
type overloadDetector struct {
	log   *slog.Logger
	lags  stats.Times
	queue budget.Slots // a single slot, so that new sessions wait in the order of their arrival

	mu          sync.Mutex
	windowStart time.Time
	ticks, late int
	behind      bool      // the result of the last window
	admitAt     time.Time // new sessions wait until then
}

// record counts one tick, and logs when the server enters or leaves the overloaded state.
func (d *overloadDetector) record(lag time.Duration) {
	d.lags.Add(lag)
	switch changed := d.count(lag); {
	case !changed:
	case d.overloaded():
		d.log.Warn("clusters are lagging; rejecting new clusters until the server catches up", "cure", hints[LimitBusy])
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
		d.windowStart = time.Now()
		d.ticks = 0
		d.late = 0
		d.behind = behind
	}
	d.ticks++
	if lag > earlyLag {
		d.admitAt = time.Now().Add(admissionDelay)
	}
	if lag > maxLag {
		d.late++
	}
	return changed
}

// overloaded reports the result of the last window. An old result doesn't count, because the clusters have stopped
// since.
func (d *overloadDetector) overloaded() bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.behind && time.Since(d.windowStart) < 3*lagWindow
}

// awaitTurn delays a new session until the playing ones are on time. It returns early if the server is overloaded, so
// that admission can refuse the session at once.
func (d *overloadDetector) awaitTurn(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, maxAdmissionWait)
	defer cancel()
	if d.queue.Acquire(ctx) != nil {
		return
	}
	defer d.queue.Release()
	for wait := d.untilAdmission(); wait > 0 && !d.overloaded() && ctx.Err() == nil; wait = d.untilAdmission() {
		time.Sleep(wait)
	}
}

func (d *overloadDetector) untilAdmission() time.Duration {
	d.mu.Lock()
	defer d.mu.Unlock()
	return time.Until(d.admitAt)
}
