package session

import (
	"sync/atomic"

	"raftplayground/internal/process/stats"
)

// Figures tell an operator how a server is doing: its present load, and what has happened since it started.
type Figures struct {
	Playing, Paused, Unwatched int // clusters in memory: only those with viewers can play
	Resuming                   int // clusters in memory whose stored run is still being replayed
	Resting                    int // clusters that are stored and not in memory
	Viewers                    int
	Limits                     []Shortage // what is used of each limit; of a limit for each of many, by the one that uses most
	Newcomers                  bool       // whether a new cluster can be created now

	Commands uint64            // executed
	Refused  map[string]uint64 // commands refused, by code
	Streams  map[string]uint64 // streams begun, by one of the names below
	Panics   uint64            // clusters that a fault of the simulation has ended
	Lateness stats.Spread      // how long after its time a playing cluster was advanced

	RefusedResumes uint64 // attempts to resume a cluster that a limit has refused
}

// How a viewer's stream can begin.
const (
	StreamNew     = "new"     // the viewer had nothing yet
	StreamResumed = "resumed" // the viewer gets the events that it missed
	StreamAnew    = "anew"    // the events that it missed are gone, so it gets the whole state
	StreamBehind  = "behind"  // it read too slowly for the events, so it gets the whole state
)

// counters are the part of the figures that sessions count themselves.
type counters struct {
	commands atomic.Uint64
	refused  stats.Names
	streams  stats.Names
	panics   atomic.Uint64

	refusedResumes atomic.Uint64
}

// reply counts the result of a command, and returns it.
func (c *counters) reply(r Reply) Reply {
	if r.Refusal != nil {
		c.refused.Add(r.Refusal.Code)
	} else {
		c.commands.Add(1)
	}
	return r
}

// Figures returns the present figures.
func (m *Manager) Figures() Figures {
	_, full := m.Capacity()
	f := Figures{
		Newcomers: full == nil,
		Commands:  m.counts.commands.Load(), Refused: m.counts.refused.Read(), Streams: m.counts.streams.Read(),
		Panics: m.counts.panics.Load(), Lateness: m.overload.lags.Read(), RefusedResumes: m.counts.refusedResumes.Load(),
	}
	f.Resting = m.store.Count()
	f.Viewers, f.Limits = m.admission.viewerCount(), append(m.admission.usage(f.Resting), m.memory.shortage())
	for s := range m.registry.all {
		if s.activity.stored.Load() {
			f.Resting--
		}
		switch {
		case s.activity.resuming.Load():
			f.Resuming++
		case !s.activity.watched.Load():
			f.Unwatched++
		case s.activity.playing.Load():
			f.Playing++
		default:
			f.Paused++
		}
	}
	return f
}
