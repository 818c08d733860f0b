package session

import (
	"strconv"
	"sync"
	"time"

	"raftplayground/raft/sim"
)

// The simulation is deterministic, so the server knows what a cluster will do next. Viewers that opt in receive one
// forecast every three seconds, with the coming events and speeds, instead of a frame for each event. A command cancels
// the rest of the forecast.
const (
	forecastTime = 4500 * time.Millisecond // how far ahead a forecast reaches
	// forecastMargin is how long before its end a forecast is extended. It covers network and server lag, above all a
	// garbage collection on a full server, which delays ticks by up to a second.
	forecastMargin    = 1500 * time.Millisecond
	maxForecastEvents = 2048                                  // per frame
	minForecastTime   = forecastMargin + 400*time.Millisecond // a forecast that is shorter isn't worth sending
	forecastBackoff   = 5 * time.Second                       // how long to wait after that
	maxCatchUp        = forecastTime / 2                      // how much shorter the forecast of a late tick can be
)

// forecaster sends forecasts to a session's viewers.
type forecaster struct {
	clock      *clock
	viewers    *viewers
	maxEntries int // the cluster pauses when a log has this many

	current *forecast // nil if there is none
	retryAt time.Time // when to try again after a forecast that was too short
}

// forecast is what the viewers know about the future.
type forecast struct {
	scales []timescale // the coming changes of speed, in order
	end    time.Time
	seq    uint64 // the last event sent
	pace   pacer  // its state at the end of the forecast
}

// possible reports whether all viewers accept forecasts, and the last attempt to make one isn't too recent.
func (fc *forecaster) possible() bool {
	return fc.viewers.withoutForecasts == 0 && !time.Now().Before(fc.retryAt)
}

// lastSeq returns the last event that was sent ahead of time, or 0 without a forecast.
func (fc *forecaster) lastSeq() uint64 {
	if fc.current == nil {
		return 0
	}
	return fc.current.seq
}

// nextTick returns when extend should be called, or the zero time if forecasts aren't in use.
func (fc *forecaster) nextTick(predictable bool) time.Time {
	switch {
	case fc.current != nil:
		return fc.current.end.Add(-forecastMargin)
	case predictable && fc.possible():
		return later(fc.clock.lastRead, fc.retryAt)
	}
	return time.Time{}
}

// extend starts or continues the forecast, and reports whether there is one.
func (fc *forecaster) extend(present *sim.Cluster, predictable bool) bool {
	// A late tick gets a shorter forecast, so that the next tick stays on schedule. Otherwise, the clusters that one
	// pause of the server has delayed would keep ticking in a burst, and each further pause would add more clusters to
	// it.
	var late time.Duration
	if fc.current != nil {
		late = min(max(0, time.Since(fc.current.end)+forecastMargin), maxCatchUp)
		if time.Now().After(fc.current.end) {
			fc.current = nil
		}
	}
	if !predictable || !fc.possible() {
		fc.cancel(present)
		return false
	}
	f, now := fc.current, time.Now()
	if f == nil {
		f = &forecast{end: now, seq: present.Seq(), pace: fc.clock.pace}
	}
	events := fc.simulate(present, f, now.Add(forecastTime-late))
	if f.end.Sub(now) < minForecastTime {
		fc.cancel(present)
		fc.retryAt = now.Add(forecastBackoff)
		return false
	}
	fc.current = f
	fc.viewers.broadcast(fc.frame(present, events, f.scales))
	return true
}

// cancel withdraws the part of the forecast that hasn't happened yet.
func (fc *forecaster) cancel(present *sim.Cluster) {
	if fc.current == nil {
		return
	}
	fc.current = nil
	fc.clock.steerNow()
	if !fc.viewers.empty() {
		fc.viewers.broadcast(fc.frame(present, batch{}, nil))
	}
}

// foresights are pooled, because every playing cluster needs one every few seconds.
var foresights = sync.Pool{New: func() any { return new(sim.Foresight) }}

func releaseForesight(f *sim.Foresight) {
	f.Forget()
	foresights.Put(f)
}

// simulate extends a forecast up to a wall time, on a copy of the cluster. It returns the new events.
func (fc *forecaster) simulate(present *sim.Cluster, f *forecast, until time.Time) batch {
	var events batch
	foresight := foresights.Get().(*sim.Foresight)
	defer releaseForesight(foresight)
	c := foresight.Of(present, func(e *sim.Event) {
		if e.Seq > f.seq {
			events.add(e.Seq, e)
			f.pace.hold.observe(e)
		}
	})
	scale := fc.lastScale(f)
	c.RunUntil(scale.clusterTime(f.end))
	for f.end.Before(until) && len(events.ends) < maxForecastEvents && int(c.LastIndex()) < fc.maxEntries {
		at := until
		if next, ok := c.Next(); ok {
			at = earlier(at, later(scale.wallTime(next), f.end))
		}
		if f.pace.on {
			at = earlier(at, later(f.pace.next, f.end))
		}
		c.RunUntil(scale.clusterTime(at))
		f.end = at
		if f.pace.on && f.pace.steer(c, &scale, at) {
			f.scales = append(f.scales, scale)
		}
	}
	if !events.empty() {
		f.seq = events.first + uint64(len(events.ends)) - 1
	}
	return events
}

// lastScale returns the timescale at the end of a forecast.
func (fc *forecaster) lastScale(f *forecast) timescale {
	if last := len(f.scales) - 1; last >= 0 {
		return f.scales[last]
	}
	return fc.clock.scale
}

// repeat returns the rest of the current forecast as one frame, for a viewer that has just joined.
func (fc *forecaster) repeat(present *sim.Cluster) []byte {
	var events batch
	f, scale := fc.current, fc.clock.scale
	foresight := foresights.Get().(*sim.Foresight)
	defer releaseForesight(foresight)
	c := foresight.Of(present, func(e *sim.Event) { events.add(e.Seq, e) })
	for _, next := range f.scales {
		c.RunUntil(next.at)
		scale = next
	}
	c.RunUntil(scale.clusterTime(f.end))
	return fc.frame(present, events, f.scales)
}

// frame encodes future events and changes of speed.
func (fc *forecaster) frame(present *sim.Cluster, events batch, scales []timescale) []byte {
	if events.empty() {
		events.first = present.Seq() + 1
		if fc.current != nil {
			events.first = fc.current.seq + 1
		}
	}
	fields := append(make([]byte, 0, 256), `,"speeds":[`...)
	for i, s := range scales {
		if i > 0 {
			fields = append(fields, ',')
		}
		fields = append(fields, '[')
		fields = appendInt(fields, int64(s.at))
		fields = append(fields, ',')
		fields = strconv.AppendFloat(fields, s.speed, 'f', -1, 64)
		fields = append(fields, ']')
	}
	fields = append(fields, ']')
	if f := fc.current; f != nil {
		fields = appendInt(append(fields, `,"until":`...), int64(fc.lastScale(f).clusterTime(f.end)))
	}
	frame, _ := eventsFrameAnd(fc.viewers.epoch, present.Now(), fields, chunk{events.first, events.data, events.ends})
	events.reset()
	return frame
}
