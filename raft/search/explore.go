package search

import (
	"crypto/sha256"
	"encoding/binary"
	"slices"

	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// Bounds limits an exploration. Within the limits, Explore tries every order of message deliveries, timeouts and
// crashes. Losing a message needs no step: any message that a schedule doesn't deliver is lost.
type Bounds struct {
	Config    sim.Config
	Setup     []Step // done first, and not counted
	Depth     int    // steps
	Terms     raft.Term
	Proposals int
	Beats     int
	Crashes   int // before the last write is done
	Restarts  int // with all writes done
	Doubles   int // how many messages arrive twice
	MaxStates int // 0 means no limit
}

// Explored is the result of an exploration.
type Explored struct {
	States   int   // distinct states
	ByDepth  []int // how many states were first reached at each depth
	Steps    int   // transitions, including those that leave the state unchanged
	Complete bool  // neither Depth nor MaxStates cut the exploration short
	Find     *Find // the shortest violation, nil if there is none
}

// reached is a state, stored as its parent and the step from there. It's replayed when needed, because a cluster
// takes a thousand times as much memory.
type reached struct {
	from int32
	step Step
}

// explorer searches breadth first, so the first violation that it finds is a shortest one.
type explorer struct {
	bounds Bounds
	seen   map[[16]byte]struct{}
	states []reached
	result Explored
}

// Explore tries everything within the bounds.
func Explore(b Bounds) (Explored, error) {
	x := &explorer{bounds: b, seen: map[[16]byte]struct{}{}}
	root, err := x.play(-1)
	if err != nil {
		return Explored{}, err
	}
	x.note(root, -1, Step{})
	x.result.Complete = true
	for start, depth := 0, 0; start < len(x.states) && x.result.Find == nil; depth++ {
		end := len(x.states)
		x.result.ByDepth = append(x.result.ByDepth, end-start)
		if depth == b.Depth {
			x.result.Complete = false
			break
		}
		for at := start; at < end && x.result.Find == nil; at++ {
			if err := x.expand(at); err != nil {
				return x.result, err
			}
		}
		start = end
	}
	x.result.States = len(x.states)
	return x.result, nil
}

// walker is a Player with the history that the safety properties depend on.
type walker struct {
	*Player
	past *past
	path []Step
}

// play takes the steps that lead to a state.
func (x *explorer) play(at int) (*walker, error) {
	past := newPast()
	p, err := NewPlayer(x.bounds.Config, past.observe)
	if err != nil {
		return nil, err
	}
	w := &walker{Player: p, past: past}
	for _, s := range x.bounds.Setup {
		p.Play(s)
	}
	w.path = x.pathTo(at)
	for _, s := range w.path {
		p.Play(s)
	}
	return w, nil
}

func (x *explorer) pathTo(at int) []Step {
	var path []Step
	for ; at > 0; at = int(x.states[at].from) {
		path = append(path, x.states[at].step)
	}
	slices.Reverse(path)
	return path
}

// note records a state if it's new.
func (x *explorer) note(w *walker, from int, s Step) {
	key := x.key(w)
	if _, ok := x.seen[key]; ok {
		return
	}
	x.seen[key] = struct{}{}
	x.states = append(x.states, reached{int32(from), s})
}

// branch returns an independent copy of the walker.
func (w *walker) branch() *walker {
	past := w.past.clone()
	return &walker{w.Clone(past.observe), past, w.path}
}

// expand takes every possible step from a state. A crash happens immediately. Other steps wait for the disk writes
// that the previous step started.
func (x *explorer) expand(at int) error {
	w, err := x.play(at)
	if err != nil {
		return err
	}
	calm := w.branch()
	calm.c.RunUntil(w.c.Now() + pace)
	for _, s := range x.steps(calm) {
		if x.renamed(w, s) {
			continue
		}
		from := calm
		if s.Verb == Crash {
			from = w
		}
		next := from.branch()
		next.path = append(slices.Clip(w.path), s)
		if !next.Play(s) {
			continue
		}
		x.result.Steps++
		if harm := next.Harm(); len(harm) > 0 {
			x.result.Find = &Find{Config: x.bounds.Config, Steps: next.path, Property: harm[0]}
			return nil
		}
		if x.bounds.MaxStates > 0 && len(x.states) >= x.bounds.MaxStates {
			x.result.Complete = false
			return nil
		}
		x.note(next, at, s)
		next.c.RunUntil(next.c.Now() + pace)
		if harm := next.Harm(); len(harm) > 0 {
			x.result.Find = &Find{Config: x.bounds.Config, Steps: next.path, Property: harm[0]}
			return nil
		}
	}
	return nil
}

// renamed reports whether a step differs from another one only in the names of the servers. Servers that no step has
// involved yet are interchangeable, so only the first of them is tried.
func (x *explorer) renamed(w *walker, s Step) bool {
	if len(x.bounds.Setup) > 0 {
		return false
	}
	known := raft.NodeID(0) // the highest server that a step has involved
	for i := range w.path {
		known = max(known, w.path[i].Server, w.path[i].To)
	}
	if s.Server > known+1 {
		return true
	}
	return s.To > max(known, s.Server)+1
}

// steps lists what can happen next, within the bounds.
func (x *explorer) steps(w *walker) []Step {
	used := map[Verb]int{}
	doubled := 0
	for i := range w.path {
		used[w.path[i].Verb]++
		if w.path[i].Keep {
			doubled++
		}
	}
	var steps []Step
	for id := raft.NodeID(1); int(id) <= w.c.Count(); id++ {
		status, ok := w.c.StatusOf(id)
		if !ok {
			continue
		}
		add := func(v Verb, possible bool) {
			if possible {
				steps = append(steps, Step{Verb: v, Server: id})
			}
		}
		leads := status.Role == raft.Leader
		add(Timeout, !leads && status.CurrentTerm < x.bounds.Terms)
		add(Propose, leads && used[Propose] < x.bounds.Proposals)
		add(Beat, leads && used[Beat] < x.bounds.Beats)
		add(Crash, used[Crash] < x.bounds.Crashes)
		add(Restart, used[Restart] < x.bounds.Restarts)
	}
	flights := w.c.InFlight()
	for i := range flights {
		if flights[i].Raft.Kind == 0 || w.doubleOf(i) {
			continue
		}
		s := stepOf(flights, i)
		steps = append(steps, s)
		if doubled < x.bounds.Doubles {
			s.Keep = true
			steps = append(steps, s)
		}
	}
	return steps
}

// doubleOf reports whether the message in flight at an index equals an earlier one.
func (w *walker) doubleOf(at int) bool {
	flights := w.c.InFlight()
	for i := range at {
		a, b := &flights[i].Raft, &flights[at].Raft
		sameHeader := a.Kind == b.Kind && a.From == b.From && a.To == b.To && a.Term == b.Term
		if sameHeader && string(a.AppendUntimedDigest(nil)) == string(b.AppendUntimedDigest(nil)) {
			return true
		}
	}
	return false
}

// key hashes a state: the cluster, the history that the properties depend on, and what is left of the bounds.
// With 128 bits, a collision is very unlikely.
func (x *explorer) key(w *walker) [16]byte {
	b := w.c.AppendUntimedDigest(nil)
	b = w.past.appendDigest(b)
	var used [4]uint64
	for i := range w.path {
		for j, v := range [...]Verb{Propose, Beat, Crash, Restart} {
			if w.path[i].Verb == v {
				used[j]++
			}
		}
		if w.path[i].Keep {
			used[3] += 1 << 32
		}
	}
	for _, u := range used {
		b = binary.AppendUvarint(b, u)
	}
	sum := sha256.Sum256(b)
	return [16]byte(sum[:16])
}
