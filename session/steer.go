package session

import (
	"time"

	"raftplayground/raft/sim"
)

// The speed of a session that is shown at the pace of what happens changes in small steps, so that the movement stays
// even. Slowing down takes fewer steps, because the first message must be seen as well.
const (
	steerEvery  = flushEvery
	fasterBy    = 1.5
	slowerBy    = 3
	unnoticedBy = 1.1 // a smaller change is not made
)

// pacer controls the speed of a session that is shown at the pace of what happens.
type pacer struct {
	on      bool
	visit   bool      // the viewer is a new visitor
	floor   float64   // the lowest speed, which a lesson's run raises
	changed time.Time // when the speed was changed last
	hold    hold
	next    time.Time // when to check the speed again, unless something happens before
}

// steer takes the speed of a cluster's clock one step towards the pace of what happens, and reports whether it has changed. Of several
// clusters that are shown together, the one in which most happens counts.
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
	case speed < scale.speed*unnoticedBy && speed > scale.speed/unnoticedBy:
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
