package timeline

import (
	"context"
	"math"

	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// shortRun is how many events outside its range an excerpt replays anyway, because observers know more about a run that
// they have seen in full.
const shortRun = 200_000

// Range selects a part of a run.
type Range struct {
	// From and To are inclusive. A negative From counts back from To. A To of 0 means the end of the run.
	From, To raft.Micros
	// MaxEvents, unless it is 0, drops the start of a range that has more events than this.
	MaxEvents uint64
}

// Excerpt is a time range of a branch. It can be replayed independently of the timeline, also on another goroutine.
type Excerpt struct {
	part       *Moment
	end        *Moment // the end of the run; nil if part goes that far
	skipsStart bool
}

// Excerpt prepares the replay of a range of the run that ends at `at`, as in Moment. The replay covers at least that
// range. In a long run it starts at a checkpoint, so its cost depends on the range and not on the length of the run.
func (t *Timeline) Excerpt(id ID, at raft.Micros, r Range) (*Excerpt, error) {
	b, end, err := t.player.target(id, at)
	if err != nil {
		return nil, err
	}
	if r.To == 0 || r.To > end.At {
		r.To = end.At
	}
	if r.From < 0 {
		r.From += r.To
	}
	path := b.path()
	to := end
	e := &Excerpt{}
	if last := nearest(path, end); r.To < end.At && last.seq > shortRun {
		to, e.end = Position{r.To, math.MaxInt}, t.player.moment(b, last, end)
	}
	base := nearest(path, Position{max(0, min(r.From, r.To)-1), 0})
	if base.seq <= shortRun {
		base = t.store.root
	}
	if last := nearest(path, to); r.MaxEvents > 0 && last.seq-base.seq > r.MaxEvents {
		for earlier := last; last.seq-earlier.seq <= r.MaxEvents; earlier = nearest(path, justBefore(base.at)) {
			base = earlier
		}
	}
	e.part = t.player.moment(b, base, to)
	e.skipsStart = base != t.store.root
	return e, nil
}

// StartConfig returns the configuration at the beginning of the run.
func (e *Excerpt) StartConfig() sim.Config { return e.part.config }

// Start returns the cluster from which the replay starts, or nil if it starts at the beginning of the run. The cluster
// must not be changed, and is valid until Replay is called.
func (e *Excerpt) Start() *sim.Cluster {
	if !e.skipsStart {
		return nil
	}
	return e.part.cur.cluster
}

// Replay calls see, unless it is nil, for each event, and returns the cluster after the last one. It may be called
// once.
func (e *Excerpt) Replay(ctx context.Context, see func(*sim.Event)) (*sim.Cluster, error) {
	return e.part.Cluster(ctx, see)
}

// End returns the cluster at the end of the run, and all actions that lead there. Call it once, after Replay.
func (e *Excerpt) End(ctx context.Context) (*sim.Cluster, []sim.Action, error) {
	end := e.part
	if e.end != nil {
		end = e.end
		if _, err := end.Cluster(ctx, nil); err != nil {
			return nil, nil, err
		}
	}
	actions, err := end.cur.actions(end.cur.applied)
	return end.cur.cluster, actions, err
}

// Skipped returns the actions before the cluster that Start returns. Call it before Replay.
func (e *Excerpt) Skipped() ([]sim.Action, error) { return e.part.cur.actions(e.part.cur.applied) }
