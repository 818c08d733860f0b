package why

import (
	"cmp"
	"slices"
	"sort"

	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// runHistory has what it takes to replay a run: its commands, and copies of the cluster along the way.
type runHistory struct {
	commands    []command
	checkpoints []checkpoint
	times       []raft.Micros // of every timeEvery-th event
	violations  []uint64      // the events that a replay lacks, because it runs without checkers
}

type command struct {
	sim.Action
	event Citation // the first one that it caused
}

// checkpoint is a cluster that has been given the commands before next. It's only ever copied.
type checkpoint struct {
	c    *sim.Cluster
	next int
}

const (
	timeEvery       = 1 << 8
	checkpointEvery = 1 << 13 // events
	maxCheckpoints  = 32
)

func (h *runHistory) observe(e *sim.Event) {
	if e.Action != nil {
		a := *e.Action
		a.At = e.At
		h.commands = append(h.commands, command{a, Citation{Seq: e.Seq, At: e.At, What: a.Do, Server: cmp.Or(a.Server, a.To)}})
	}
	if len(h.commands) > 0 && (e.Kind == sim.Wiped || e.Kind == sim.Forced) { // these commands crash servers first
		h.commands[len(h.commands)-1].event.Seq = e.Seq
	}
	if e.Seq%timeEvery == 0 {
		h.times = append(h.times, e.At)
	}
	if e.Kind == sim.ViolationFound {
		h.violations = append(h.violations, e.Seq)
	}
}

func (h *runHistory) clone() runHistory {
	return runHistory{slices.Clone(h.commands), slices.Clone(h.checkpoints), slices.Clip(h.times), slices.Clip(h.violations)}
}

// Checkpoint lets answers about a long run replay it from here instead of from the beginning. Call it as often as you
// like between two steps of the cluster that h observes, but never from an observer.
func (h *History) Checkpoint(c *sim.Cluster) {
	all := h.checkpoints
	if n := len(all); c.Seq() < checkpointEvery || n > 0 && c.Seq() < all[n-1].c.Seq()+checkpointEvery {
		return
	}
	if len(all) == maxCheckpoints {
		// Most questions are about the recent past, so drop the one that leaves the smallest gap for its age.
		gap := func(i int) float64 {
			return float64(all[i+1].c.Seq()-all[i-1].c.Seq()) / float64(c.Seq()-all[i].c.Seq())
		}
		least := 1
		for i := 2; i < len(all)-1; i++ {
			if gap(i) < gap(least) {
				least = i
			}
		}
		all = slices.Delete(all, least, least+1)
	}
	h.checkpoints = append(all, checkpoint{new(sim.Foresight).Of(c, nil), len(h.commands)})
}

// eventsBefore returns the time that lies about this many events before another.
func (h *runHistory) eventsBefore(at raft.Micros, events int) raft.Micros {
	if i := sort.Search(len(h.times), func(i int) bool { return h.times[i] > at }) - events/timeEvery; i > 0 {
		return h.times[i-1]
	}
	return 0
}

// rewinder replays the run of a view, as it was or with changes.
type rewinder struct {
	v       *view
	moments map[raft.Micros]checkpoint // before the commands at these times
	allowed int                        // the answer's work at which replays must stop

	untested   *Claim // says which suspects were too old for the replays, or nil
	unfinished bool   // the work ran out during an inquiry
}

// before returns the latest known cluster from which the run can be changed at a time. Its cluster is nil at the
// beginning of the run.
func (w *rewinder) before(at raft.Micros) checkpoint {
	var best checkpoint
	for _, known := range w.v.history.checkpoints {
		if known.c.Now() < at {
			best = known
		}
	}
	for time, known := range w.moments {
		if time <= at && (best.c == nil || time > best.c.Now()) {
			best = known
		}
	}
	return best
}

// moment returns the real run just before the commands at a time. ok is false if the work ran out.
func (w *rewinder) moment(at raft.Micros) (checkpoint, bool) {
	if known, ok := w.moments[at]; ok {
		return known, true
	}
	r := w.start(new(sim.Foresight), w.before(at), at-1)
	if r.advance(at, nil); r.cutShort {
		return checkpoint{}, false
	}
	w.moments[at] = checkpoint{r.c, r.next}
	return w.moments[at], true
}

// rerun is a replay in progress.
type rerun struct {
	*rewinder
	memory   *sim.Foresight
	c        *sim.Cluster
	next     int         // the next of the run's commands
	last     raft.Micros // later commands aren't given
	see      func(*sim.Event)
	events   int // not charged yet
	cutShort bool

	// At the fork, the replay leaves out the suspects and draws other random numbers.
	fork    raft.Micros
	without []*suspect
	variant int
	forked  bool
	given   []sim.Action // since the fork

	// amend may change a command before it's given.
	amend func(position int, a *sim.Action)
}

// start begins a replay of the real run.
func (w *rewinder) start(memory *sim.Foresight, from checkpoint, last raft.Micros) *rerun {
	r := &rerun{rewinder: w, memory: memory, next: from.next, last: last, fork: raft.Never}
	if from.c == nil {
		from.c = newCluster(w.v.c.Config())
	}
	w.v.spend(w.v.copyCost(from.c))
	r.c = memory.Of(from.c, r.observe)
	return r
}

func newCluster(cfg sim.Config) *sim.Cluster {
	c, err := sim.New(cfg, nil)
	if err != nil {
		panic(err) // the real cluster has started with it
	}
	return c
}

func (r *rerun) observe(e *sim.Event) {
	r.events += r.v.eventCost(e)
	if r.see != nil {
		r.see(e)
	}
}

// advance runs up to and including a time, or until done returns true after a step. It reports whether done did.
func (r *rerun) advance(to raft.Micros, done func() bool) bool {
	commands := r.v.history.commands
	for !r.cutShort {
		if done != nil && done() {
			return true
		}
		due := raft.Never
		if r.next < len(commands) && commands[r.next].At <= r.last {
			due = commands[r.next].At
		}
		if !r.forked {
			due = min(due, r.fork)
		}
		switch next, _ := r.c.Next(); {
		case next <= min(due, to):
			r.c.RunUntil(next)
		case due > to:
			r.c.RunUntil(to)
			return done != nil && done()
		case !r.forked && due == r.fork:
			r.c.RunUntil(due)
			r.branch()
		default:
			r.next++
			r.repeat(r.next - 1)
		}
		r.cutShort = !r.v.spend(stepCost(r.c, r.events)) || r.v.work > r.allowed
		r.events = 0
	}
	return false
}

// branch ends the suspects that began before the fork.
func (r *rerun) branch() {
	r.forked = true
	for _, s := range r.without {
		if s.command < r.next {
			for _, undo := range s.undo {
				undo.At = r.fork
				r.give(undo)
			}
		}
	}
	r.memory.VaryTimers(r.variant)
}

// repeat gives one of the run's commands, less the suspects in it.
func (r *rerun) repeat(position int) {
	a := r.v.history.commands[position].Action
	for _, s := range r.without {
		if s.command != position {
			continue
		}
		if s.setting != nil {
			s.setting.move(&a, &sim.Action{})
		}
		if !slices.ContainsFunc(settings, func(other *setting) bool { return other.in(&a) }) {
			return
		}
	}
	if r.amend != nil {
		r.amend(position, &a)
	}
	r.give(a)
}

// give skips a command that has become impossible, such as the restart of a server that didn't crash.
func (r *rerun) give(a sim.Action) {
	if r.c.Do(a) == nil && r.forked && r.variant == 0 && a.Do != sim.DoGoal {
		r.given = append(r.given, a)
	}
}

// review shows the real run's events from one time to another, with their real numbers. watch gets the
// cluster at the first time, and returns their observer.
func (w *rewinder) review(from, to raft.Micros, watch func(*sim.Cluster) func(*sim.Event)) bool {
	r := w.start(&w.v.copy, (&rewinder{v: w.v}).before(from), to)
	defer w.v.copy.Forget()
	var see func(*sim.Event)
	seq, violations := r.c.Seq(), w.v.history.violations
	r.see = func(e *sim.Event) {
		for seq++; len(violations) > 0 && violations[0] <= seq; violations = violations[1:] {
			if violations[0] == seq && e.Kind != sim.ViolationFound {
				seq++
			}
		}
		if e.Seq = seq; see != nil {
			see(e)
		}
	}
	r.advance(from-1, nil)
	see = watch(r.c)
	r.advance(to, nil)
	return !r.cutShort
}
