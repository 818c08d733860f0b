package session

import "time"

const (
	// keepHistory is how long recent events are kept after the last viewer has left. A viewer that reconnects within
	// this time receives only the events it missed.
	keepHistory = time.Minute
	// keepUnseen is the idle expiry of a visit that nobody has watched yet: the time a browser has to open the stream.
	keepUnseen = 2 * time.Minute
	// freeSimulatorAfter is how long a paused session keeps its simulator after the last call. The simulator takes most
	// of a session's memory, and is quick to rebuild from the timeline.
	freeSimulatorAfter = time.Second
)

// lifetime decides how long a session and its memory are kept.
type lifetime struct {
	idleExpiry time.Duration
	lastCall   time.Time
	abandoned  bool // evict the session as soon as it has no viewers
	ended      bool // evict the session now
	idle       bool // the simulator is freed until the lock is acquired again
}

// demand is what lifetime needs to know about a session.
type demand struct {
	watched    bool
	unseen     bool // it is a visit that nobody has watched, such as a crawler's
	hasHistory bool // it holds recent events for viewers that reconnect
	simulating bool // something needs the cluster before the next call
}

func (l *lifetime) touch() { l.lastCall = time.Now() }

// abandon marks the session for eviction. retain undoes that.
func (l *lifetime) abandon() { l.abandoned = true }
func (l *lifetime) retain()  { l.abandoned = false }

// end makes the session end even if it has viewers.
func (l *lifetime) end() { l.ended = true }

// shouldUnload reports whether the session must be unloaded when the current call returns.
func (l *lifetime) shouldUnload(watched bool) bool { return l.ended || l.abandoned && !watched }

func (l *lifetime) expired(d demand) bool {
	return !d.watched && time.Since(l.lastCall) >= l.expiry(d)
}

// expiry is how long the session stays in memory without viewers.
func (l *lifetime) expiry(d demand) time.Duration {
	if d.unseen {
		return min(l.idleExpiry, keepUnseen)
	}
	return l.idleExpiry
}

// nextCheck returns when the session expires or has memory to free, or the zero time if neither is coming up.
func (l *lifetime) nextCheck(d demand) (at time.Time) {
	if !d.watched {
		wait := l.expiry(d)
		if d.hasHistory {
			wait = min(wait, keepHistory)
		}
		at = l.lastCall.Add(wait)
	}
	if !l.idle && !d.simulating {
		at = soonest(at, l.lastCall.Add(freeSimulatorAfter))
	}
	return at
}

// checkIdle decides whether the simulator can be freed, and reports whether the recent events can be too.
func (l *lifetime) checkIdle(d demand) (dropHistory bool) {
	unused := time.Since(l.lastCall)
	l.idle = !d.simulating && unused >= freeSimulatorAfter
	return !d.watched && unused >= keepHistory
}

// wake reports whether the simulator was freed and must be restored.
func (l *lifetime) wake() (wasIdle bool) {
	wasIdle, l.idle = l.idle, false
	return wasIdle
}
