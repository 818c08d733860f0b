package session

import (
	"time"

	"raftplayground/raft/sim"
)

// Automatic pacing changes the speed in small steps, so that motion stays smooth. Slowing down takes fewer steps, so
// that viewers can follow the first message too.
const (
	steerEvery     = flushEvery
	fasterBy       = 1.5
	slowerBy       = 3
	minSpeedChange = 1.1 // a smaller change is not made
)

// pacer controls the speed of a session with automatic pacing.
type pacer struct {
	on      bool
	visit   bool      // the viewer is a new visitor
	floor   float64   // the lowest speed, which a lesson's run raises
	changed time.Time // when the speed was changed last
	hold    hold
	next    time.Time // when to check the speed again, unless something happens before
}

// steer moves the speed one step toward the automatic pace, and reports whether it changed. If several clusters are
// shown together, the slowest pace applies.
func (p *pacer) steer(c *sim.Cluster, scale *timescale, now time.Time, others ...*sim.Cluster) bool {
	target, until := paceOf(c, p.visit)
	limit, end := p.hold.limit(c)
	target, until = min(target, limit), min(until, end)
	for _, other := range others {
		speed, end := paceOf(other, p.visit)
		target, until = min(target, speed), min(until, end)
	}
	if target < p.floor { // the floor sinks as the run goes on
		target, until = p.floor, c.Now()
	}
	speed := min(max(target, scale.speed/slowerBy), scale.speed*fasterBy)
	switch {
	case speed < scale.speed*minSpeedChange && speed > scale.speed/minSpeedChange:
		p.next = later(scale.wallTime(until), now.Add(steerEvery))
	case now.Before(p.changed.Add(steerEvery)):
		p.next = p.changed.Add(steerEvery)
	default:
		p.changed, p.next = now, now.Add(steerEvery)
		*scale = timescale{speed: speed, wall: scale.wallTime(c.Now()), at: c.Now()}
		return true
	}
	return false
}
