package session

import (
	"math"
	"time"

	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// VisitSpeeds returns how fast a new visitor's session plays a run with automatic pacing, if it pauses for each action. Each pair is
// a cluster time and the speed from then on, as in a stream's forecast. It takes no wall time, so an export can record the tour's pace.
func VisitSpeeds(run sim.Scenario) ([][2]float64, error) {
	pace := &pacer{on: true, visit: true}
	c, err := sim.New(run.Begin(), pace.hold.observe)
	if err != nil {
		return nil, err
	}
	var speeds [][2]float64
	for _, action := range run.Actions {
		speeds = append(speeds, pace.playUntil(c, action.At)...)
		if err := c.Do(action); err != nil {
			return nil, err
		}
	}
	return append(speeds, pace.playUntil(c, run.Until)...), nil
}

// playUntil plays a paused cluster in simulated wall time, and returns the speeds that it chose.
func (p *pacer) playUntil(c *sim.Cluster, end raft.Micros) (speeds [][2]float64) {
	var wall time.Time
	scale := timescale{at: c.Now()}
	scale.speed, _ = paceOf(c, p.visit)
	p.changed, p.next = wall, wall.Add(steerEvery)
	note := func() {
		rounded := math.Round(scale.speed*1e6) / 1e6 // more digits would only add to the download
		speeds = append(speeds, [2]float64{float64(scale.at), rounded})
	}
	note()
	for c.Now() < end {
		due := p.next
		if next, ok := c.Next(); ok {
			due = earlier(due, scale.wallTime(next))
		}
		wall = later(due, wall.Add(time.Millisecond))
		c.RunUntil(min(scale.clusterTime(wall), end))
		if p.steer(c, &scale, wall) {
			note()
		}
	}
	return speeds
}
