package session

import (
	"math"
	"time"

	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// Automatic pacing shows votes and entries slowly enough to follow each message, and the time between them quickly. How
// long things take in cluster time depends on the cluster's settings. These constants are how long they should take in
// wall time.
const (
	messageTime    = time.Second             // a typical message that changes something
	maxMessageTime = 1500 * time.Millisecond // the slowest such message
	heartbeatTime  = 350 * time.Millisecond  // a typical heartbeat
	idleTime       = 1200 * time.Millisecond // the longest interval between heartbeats
	waitTime       = 1200 * time.Millisecond // the longest election timeout, except for its end
	leaderlessTime = 4 * time.Second         // the same, while clients are looking for a leader
	brakeTime      = 250 * time.Millisecond  // the time constant for slowing down before a predicted event

	// These apply to a new visitor, who also has captions to read.
	introMessageTime   = 2000 * time.Millisecond // a message that changes something
	introRequestTime   = 2500 * time.Millisecond // a client's request
	introVoteTime      = 900 * time.Millisecond  // a vote
	introHeartbeatTime = 900 * time.Millisecond  // a heartbeat
	introVoteGapTime   = 600 * time.Millisecond  // from one vote's arrival to the next
)

// timeoutEnd is the last part of an election timeout, in multiples of a typical message's latency. It takes as much
// wall time as one message, so that viewers see the timer run out.
const timeoutEnd = 1.75

// introTimeoutEnd slows that part further for a new visitor, who has a lot to read before the first election.
const introTimeoutEnd = timeoutEnd / 3

// minVoteGap is the shortest time between two votes that is still stretched to introVoteGapTime. This is the only case
// in which paceOf returns less than MinSpeed.
const minVoteGap raft.Micros = 200

// paceTargets are the wall times that each kind of message should take.
type paceTargets struct {
	message, vote, heartbeat time.Duration
	timeoutEnd               float64 // the speed at the end of an election timeout, relative to a message's
}

var (
	usualPace = paceTargets{message: messageTime, vote: messageTime, heartbeat: heartbeatTime, timeoutEnd: timeoutEnd}
	introPace = paceTargets{
		message:    introMessageTime,
		vote:       introVoteTime,
		heartbeat:  introHeartbeatTime,
		timeoutEnd: introTimeoutEnd,
	}
)

// paceOf returns the speed that suits what is happening in a cluster. It applies until the returned time, or until the
// next event. For a new visitor, everything up to the first committed write is slower.
func paceOf(c *sim.Cluster, visit bool) (speed float64, until raft.Micros) {
	o := newOutlook(c)
	defer o.release()
	intro := visit && !o.hasCommittedWrite()
	target := usualPace
	if intro {
		target = introPace
	}
	latency := typicalLatency(&o.cfg.Network, 0)
	timeout := float64(o.cfg.ElectionTimeout[1])
	messageSpeed := speedFor(latency, target.message)
	heartbeatSpeed := speedFor(latency, target.heartbeat)
	if c.IsManual() {
		return clampSpeed(heartbeatSpeed), raft.Never
	}

	nextTimeout, nextHeartbeat := o.deadlines()
	beforeTimeout := slowdown{at: nextTimeout - raft.Micros(timeoutEnd*latency), to: target.timeoutEnd * messageSpeed}
	expected := append(make([]slowdown, 0, 3), beforeTimeout)
	speed = heartbeatSpeed
	minMessageSpeed := heartbeatSpeed // without a leader, clients' retries must not slow the wait too much
	switch {
	case o.hasLeader:
		speed = max(heartbeatSpeed, speedFor(float64(o.cfg.Heartbeat), idleTime))
		minMessageSpeed = 0
		expected = append(expected, slowdown{nextHeartbeat, heartbeatSpeed}, slowdown{c.NextRequest(), messageSpeed})
	case nextTimeout != raft.Never:
		speed = max(heartbeatSpeed, speedFor(timeout, waitTime))
		minMessageSpeed = speedFor(timeout, leaderlessTime)
	}
	for _, s := range expected {
		speed = min(speed, s.limit(c.Now()))
	}

	for _, m := range c.InFlight() {
		flight := o.typicalLatencyOf(m)
		switch o.weigh(m) {
		case weightRoutine:
			speed = min(speed, speedFor(flight, target.heartbeat))
		case weightData:
			if _, fromServer := m.From.Node(); intro && !fromServer {
				speed = min(speed, speedFor(flight, introRequestTime))
			}
			speed = min(speed, max(minMessageSpeed, speedFor(flight, target.message)))
		case weightElection:
			speed = min(speed, speedFor(flight, target.vote))
		}
	}
	if write := o.remainingWriteTime(); write > 0 { // a message follows
		speed = min(speed, speedFor(max(latency, float64(write)), target.message))
	}
	speed = clampSpeed(speed)
	if next := o.nextVote(); intro && next != raft.Never { // otherwise the deciding votes arrive too fast to see
		speed = min(speed, speedFor(float64(max(next-c.Now(), minVoteGap)), introVoteGapTime))
	}

	until = raft.Never
	for _, s := range expected {
		until = min(until, s.begins(speed))
	}
	return speed, until
}

// speedFor returns the speed at which a span of cluster time, in µs, takes the given wall time.
func speedFor(micros float64, wall time.Duration) float64 {
	return micros * float64(time.Microsecond) / float64(wall)
}

func clampSpeed(speed float64) float64 { return min(max(speed, MinSpeed), MaxSpeed) }

// slowdown is a time by which the speed must have fallen to a value. It falls evenly: by the same factor in each step.
type slowdown struct {
	at raft.Micros
	to float64
}

// limit returns the highest speed now.
func (s slowdown) limit(now raft.Micros) float64 {
	return s.to + speedFor(float64(max(0, s.at-now)), brakeTime)
}

// begins returns when a speed becomes too high.
func (s slowdown) begins(speed float64) raft.Micros {
	if speed <= s.to {
		return raft.Never
	}
	return s.at - raft.Micros((speed-s.to)*float64(brakeTime/time.Microsecond))
}

// typicalLatency returns the geometric mean of a link's shortest and longest latency. The result is raised if the
// slowest message would otherwise take more than maxMessageTime. own is the latency of one particular message, which
// may exceed the link's, or 0.
func typicalLatency(link *sim.Network, own raft.Micros) float64 {
	shortest, longest := float64(link.Latency), float64(link.Latency+link.Jitter)
	return max(math.Sqrt(shortest*longest), max(longest, float64(own))*float64(messageTime)/float64(maxMessageTime))
}
