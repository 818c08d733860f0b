package why

import (
	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// MaxWork bounds the work of one answer. Work is counted in simulated events, so that an answer is the same on every
// machine. Copying the cluster and handling long queues count as the number of events that take about as long.
const MaxWork = 3_000_000

// One experiment may use this fraction of an answer's work. Query.Spend hears of the work in steps of reportEvery.
const trialShare, reportEvery = 4, 1 << 13

// spend charges work, and reports whether the answer may go on.
func (v *view) spend(work int) bool {
	if v.work += work; v.work-v.reported >= reportEvery {
		v.report()
	}
	return !v.exhausted()
}

func (v *view) report() {
	if v.onSpend != nil && v.err == nil {
		v.err = v.onSpend(v.work - v.reported)
	}
	v.reported = v.work
}

func (v *view) exhausted() bool { return v.err != nil || v.work > v.limit }

// logCost is the work of going through one server's log, which only Multi-Paxos does to copy or describe a server.
func (v *view) logCost() int {
	if !v.paxos {
		return 0
	}
	longest := 0
	for i := range v.servers {
		longest = max(longest, len(v.servers[i].Log))
	}
	return longest / 8
}

// snapshotCost is the work of writing or loading a snapshot of the largest state machine.
func (v *view) snapshotCost() int {
	keys := 0
	for i := range v.servers {
		keys = max(keys, len(v.servers[i].shown.Machine))
	}
	return keys / 4
}

func (v *view) eventCost(e *sim.Event) int {
	if e.Kind == sim.SnapshotTaken || e.Kind == sim.Loaded {
		return 1 + v.snapshotCost()
	}
	return 1
}

// stepCost is the work of a step with these events. Long queues make each of them slower.
func stepCost(c *sim.Cluster, events int) int {
	return 1 + events + events*(len(c.InFlight())+c.PendingWrites())/256
}

func (v *view) copyCost(c *sim.Cluster) int {
	return c.Count()*(8+v.logCost()) + len(c.InFlight()) + len(c.Violations()) + c.PendingWrites()
}

func (v *view) statusOf(c *sim.Cluster, id raft.NodeID) (raft.Status, bool) {
	v.spend(1 + v.logCost())
	return c.StatusOf(id)
}

// attempt gives commands to a copy of c and returns the first refusal.
func (v *view) attempt(c *sim.Cluster, commands ...sim.Action) error {
	v.spend(v.copyCost(c))
	probe := v.probe.Of(c, nil)
	defer v.probe.Forget()
	for _, command := range commands {
		command.At = probe.Now()
		if err := probe.Do(command); err != nil {
			return err
		}
	}
	return nil
}

// promptly is how long a goal may take before the answer looks for a cause.
func (v *view) promptly(g *Goal) raft.Micros { return second + 3*v.cfg.ElectionTimeout[1] + g.Span }

// horizon is how far ahead a copy runs at most.
func (v *view) horizon(g *Goal) raft.Micros { return 2*second + 10*v.cfg.ElectionTimeout[1] + g.Span }

// trial is one experiment: give the commands to a copy, and run it until it decides the goal or the time is up.
type trial struct {
	goal     *Goal
	commands []sim.Action
	limit    raft.Micros // from the last command
	variant  int
	delay    raft.Micros // before the first command; the others follow at an eighth of that
	notes    *notes      // optional
}

type outcome struct {
	status   status
	took     raft.Micros // how far the copy ran after the last command
	by       raft.NodeID
	reign    reign // of a leader that reached the goal
	served   bool  // see watcher
	repeats  bool  // see watcher
	cutShort bool  // the work ran out first, so the outcome proves nothing beyond took
}

// runner is a trial in progress.
type runner struct {
	trial
	watcher
	c       *sim.Cluster
	events  int  // not charged yet
	capture bool // the last command is being given
	allowed int  // the answer's work at which the trial must stop
}

func (v *view) run(t trial) outcome {
	if v.exhausted() || !v.spend(v.copyCost(v.c)) {
		return outcome{cutShort: true}
	}
	r := &runner{trial: t, watcher: watcher{Goal: t.goal, v: v}, allowed: v.work + v.limit/trialShare}
	r.c = v.copy.Of(v.c, r.observe)
	defer v.copy.Forget()
	v.copy.Vary(t.variant)
	for i, command := range t.commands {
		command.At = v.now + t.delay + raft.Micros(i)*t.delay/8
		for r.c.Now() < command.At {
			if !r.step(command.At) {
				return outcome{cutShort: true}
			}
		}
		r.capture = i == len(t.commands)-1
		if r.c.Do(command) != nil {
			return outcome{status: missed}
		}
	}
	r.capture = false
	return r.finish()
}

func (r *runner) observe(e *sim.Event) {
	r.events += r.v.eventCost(e)
	if r.capture && (e.Kind == sim.Invoked || e.Kind == sim.Waiting) {
		r.started, r.capture = e.Operation.ID, false
	}
	undecided := r.status == pending
	r.watcher.observe(e)
	if r.notes != nil {
		r.notes.observe(e, undecided && r.status == reached)
	}
}

// step runs the next instant, but not past a time. It returns false if there is no work left for that.
func (r *runner) step(until raft.Micros) bool {
	if !r.v.spend(stepCost(r.c, r.events)) || r.v.work > r.allowed {
		return false
	}
	if r.events = 0; r.notes != nil {
		r.notes.current = nil
	}
	next, _ := r.c.Next()
	r.c.RunUntil(min(next, until))
	return true
}

func (r *runner) finish() outcome {
	start := r.c.Now()
	r.begin(r.c)
	for deadline := start + r.limit; ; {
		wake := r.check(r.c, deadline)
		if r.status == reached && r.notes != nil && !r.notes.decided {
			r.notes.decisive = r.notes.current // a goal about the state has no event of its own
		}
		if r.status != pending || r.c.Now() >= deadline {
			return outcome{status: r.status, took: r.c.Now() - start, by: r.by, reign: r.reigns[r.by], served: r.served, repeats: r.repeats}
		}
		if !r.step(min(wake, deadline)) {
			return outcome{took: r.c.Now() - start, served: r.served, cutShort: true}
		}
	}
}
