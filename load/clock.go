package load

import (
	"time"

	"raftplayground/raft"
)

// clock computes when an event should reach a viewer. The server announces its speed and the cluster time from which it applies, which determines the wall time of every later event. The smallest delay seen so far counts as network latency, not as lag.
type clock struct {
	playing bool
	way     []stretch // in order; never empty while playing
	best    time.Duration
}

// stretch is a period with a constant speed.
type stretch struct {
	at    raft.Micros
	wall  time.Time // when the cluster reaches at
	speed float64
}

// hear applies a clock frame that was received at a wall time.
func (c *clock) hear(playing bool, speed float64, at raft.Micros, wall time.Time) {
	if c.playing && playing && at >= c.way[0].at {
		wall = c.due(at)
	} else {
		c.best = 0
	}
	c.playing = playing && speed > 0
	c.way = append(c.way[:0], stretch{at, wall, speed})
}

// foretell replaces the speed changes after now with those of a forecast.
func (c *clock) foretell(now raft.Micros, speeds []stretch) {
	if !c.playing {
		return
	}
	for len(c.way) > 1 && c.way[1].at <= now {
		c.way = c.way[1:]
	}
	c.way = c.way[:1]
	for _, next := range speeds {
		next.wall = c.due(next.at)
		c.way = append(c.way, next)
	}
}

// due returns the wall time at which the cluster should reach a cluster time. The clock must be playing.
func (c *clock) due(at raft.Micros) time.Time {
	current := c.way[0]
	for _, next := range c.way[1:] {
		if next.at <= at {
			current = next
		}
	}
	return current.wall.Add(time.Duration(float64(at-current.at) / current.speed * float64(time.Microsecond)))
}

// late returns how late an event arrived. at is the event's cluster time, now is the cluster time at which its frame was sent, and wall is when the frame arrived. ok is false while the clock is paused.
func (c *clock) late(at, now raft.Micros, wall time.Time) (lag time.Duration, ok bool) {
	if !c.playing {
		return 0, false
	}
	c.best = min(c.best, wall.Sub(c.due(now)))
	return max(0, wall.Sub(c.due(at))-c.best), true
}
