package timeline

import (
	"slices"

	"raftplayground/raft"
	"raftplayground/raft/memory"
	"raftplayground/raft/sim"
)

// checkpointStore decides which checkpoints a timeline keeps, and holds it within its memory limit. The checkpoints
// themselves are stored on their branches.
type checkpointStore struct {
	limits *Limits
	tree   *branchTree
	cur    *cursor // the timeline's present position

	root    *checkpoint // the beginning of the run; never dropped
	near    *nearby     // nil if there is none
	from    raft.Micros // moments before this time were dropped
	spacing uint64      // distance between checkpoints, in events
	lastSeq uint64      // seq of the last checkpoint at or before the present
}

// checkpoint is an immutable clone of the cluster from which a replay can start.
type checkpoint struct {
	at      Position
	seq     uint64
	cluster *sim.Cluster // nil at the beginning of the run, which follows from the configuration
	first   *beginning   // set only at the beginning of the run
	end     bool         // kept because the branch ends here, regardless of the spacing
}

// beginning has what is needed to start the run again.
type beginning struct {
	config   sim.Config
	checkers []sim.Checker // unused copies, which have seen no events
}

// resume returns a cluster that continues from the checkpoint.
func (c *checkpoint) resume(observe func(*sim.Event)) *sim.Cluster {
	if c.first != nil {
		return c.first.cluster(nil).Clone(observe)
	}
	return c.cluster.Clone(observe)
}

// cluster starts the run again. The observer gets the events at its very beginning.
func (b *beginning) cluster(observe func(*sim.Event)) *sim.Cluster {
	cluster, err := sim.New(b.config, observe, cloned(b.checkers)...)
	if err != nil {
		panic(err) // New has accepted the same configuration
	}
	return cluster
}

func cloned(checkers []sim.Checker) []sim.Checker {
	copies := make([]sim.Checker, len(checkers))
	for i, c := range checkers {
		copies[i] = c.Clone()
	}
	return copies
}

// nearby is a moment shortly before the last step back. It is kept because the next command is usually another step
// back.
type nearby struct {
	checkpoint
	branch  *branch
	halfway bool // a move ran out of budget here, and can only finish by continuing from here
}

func (s *checkpointStore) keepNear(c *checkpoint, b *branch, halfway bool) {
	s.near = &nearby{*c, b, halfway}
	c.cluster.Share(s.cur.cluster)
}

// maxSpacing is the largest distance between checkpoints; a move still feels immediate. If that does not save enough
// memory, the oldest past is dropped. keptEvents is how many of the latest events are never dropped.
const (
	maxSpacing = 1 << 16
	keptEvents = 1 << 16
)

// Memory estimates the timeline's memory in bytes: the cluster, the checkpoints, the actions and the marks.
func (t *Timeline) Memory() int { return t.store.memory() }

func (s *checkpointStore) memory() int {
	var l memory.Ledger
	s.cur.cluster.Memory(&l)
	if s.near != nil {
		s.near.cluster.Memory(&l)
	}
	for _, b := range slices.Backward(s.tree.branches) {
		l.Add(memory.SizeOf[branch]())
		memory.AddSlice(&l, b.own.text)
		memory.AddSlice(&l, b.own.ends)
		memory.AddSlice(&l, b.own.times)
		memory.AddSlice(&l, b.goals)
		for _, list := range b.marks {
			memory.AddSlice(&l, list)
		}
		for _, c := range slices.Backward(b.checkpoints) {
			if c.cluster != nil {
				c.cluster.Memory(&l)
			}
		}
	}
	return l.Bytes()
}

// nearest returns the latest checkpoint at or before a position, including the nearby one.
func (s *checkpointStore) nearest(path []*branch, p Position) *checkpoint {
	c := nearest(path, p)
	if n := s.near; n != nil && n.branch == path[len(path)-1] && !p.Before(n.at) && c.at.Before(n.at) {
		return &n.checkpoint
	}
	return c
}

// nearest returns the latest checkpoint at or before a position on a path.
func nearest(path []*branch, p Position) *checkpoint {
	for j := len(path) - 1; ; j-- {
		list := path[j].checkpoints
		i := 0
		for i < len(list) && !p.Before(list[i].at) {
			i++
		}
		if i > 0 {
			return list[i-1] // the root at the latest
		}
		if path[j].fork.Before(p) {
			p = path[j].fork
		}
	}
}

// checkpoint stores the present moment, unless another checkpoint is close to it.
func (s *checkpointStore) checkpoint() {
	now, seq := s.cur.position(), s.cur.cluster.Seq()
	if near := nearest(s.cur.path, now); seq-near.seq < s.spacing {
		s.lastSeq = near.seq
		return
	}
	s.keep(s.cur.owner(), s.cur.clone())
	s.lastSeq = seq
	s.limitMemory()
}

// keepEnd stores the end of a branch. It takes over the cursor's cluster, which must not change any more.
func (s *checkpointStore) keepEnd(b *branch, c *cursor) {
	b.checkpoints = slices.DeleteFunc(b.checkpoints, func(k *checkpoint) bool { return k.end })
	if now := c.position(); b.fork.Before(now) && nearest(c.path, now).at != now {
		s.keep(b, &checkpoint{at: now, seq: c.cluster.Seq(), cluster: c.cluster, end: true})
		s.limitMemory()
	}
}

// keep inserts a checkpoint and makes the clusters on its path share equal data.
func (s *checkpointStore) keep(b *branch, c *checkpoint) {
	i := 0
	for i < len(b.checkpoints) && b.checkpoints[i].at.Before(c.at) {
		i++
	}
	b.checkpoints = slices.Insert(b.checkpoints, i, c)
	c.cluster.Share(c.cluster)
	for ; b != nil; b = b.parent {
		for _, other := range b.checkpoints {
			if other != c && other.cluster != nil && !c.at.Before(other.at) {
				other.cluster.Share(c.cluster)
			}
		}
	}
}

// limitMemory drops checkpoints until the timeline is below its memory limit, if possible: first those that only save
// time, then the oldest past.
func (s *checkpointStore) limitMemory() {
	for s.memory() > s.limits.Memory {
		if !s.dropEnds() && !s.thinOut() && !s.dropOldest() {
			return
		}
	}
}

// dropEnds drops the checkpoints that are only kept for the ends of branches. It reports whether there were any.
func (s *checkpointStore) dropEnds() bool {
	s.near = nil
	return s.drop(func(c *checkpoint) bool { return c.end })
}

// thinOut doubles the distance between checkpoints, up to maxSpacing. It reports whether that was possible.
func (s *checkpointStore) thinOut() bool {
	if s.spacing >= maxSpacing {
		return false
	}
	s.spacing *= 2
	s.spread(s.spacing, nil)
	s.lastSeq = nearest(s.cur.path, s.cur.position()).seq
	return true
}

// Thin frees memory by leaving one checkpoint in about this many events. Every moment stays reachable, but moves take
// longer. Playing and moving add checkpoints as usual afterward.
func (t *Timeline) Thin(spacing uint64) {
	s := &t.store
	if s.near != nil && !s.near.halfway {
		s.near = nil
	}
	s.spread(spacing, s.peak())
}

// peak returns the largest checkpoint, if it is much larger than the present cluster. A move can return there at any
// time, so its memory must not look free.
func (s *checkpointStore) peak() (largest *checkpoint) {
	most := 2 * bytesOf(s.cur.cluster)
	for _, b := range s.tree.branches {
		for _, c := range b.checkpoints {
			if size := bytesOf(c.cluster); size > most {
				largest, most = c, size
			}
		}
	}
	return largest
}

func bytesOf(c *sim.Cluster) int {
	var l memory.Ledger
	if c != nil {
		c.Memory(&l)
	}
	return l.Bytes()
}

// spread drops the checkpoints that are less than spacing events after the previous one. except may be nil.
func (s *checkpointStore) spread(spacing uint64, except *checkpoint) {
	for _, b := range s.tree.branches {
		var last uint64
		if b.parent != nil {
			last = nearest(b.parent.path(), b.fork).seq
		}
		b.checkpoints = slices.DeleteFunc(b.checkpoints, func(c *checkpoint) bool {
			if c == s.root || c.seq-last >= spacing {
				last = c.seq
				return false
			}
			return c != except
		})
	}
}

// dropOldest makes the next checkpoint the oldest moment that can be reached. It drops earlier ones that no branch
// needs, and reports whether that was possible.
func (s *checkpointStore) dropOldest() bool {
	now, seq := s.cur.position(), s.cur.cluster.Seq()
	from := raft.Never
	for _, b := range s.cur.path {
		for _, c := range b.checkpoints {
			if c.at.At > s.from && !now.Before(c.at) && c.seq+keptEvents <= seq {
				from = min(from, c.at.At)
			}
		}
	}
	if from == raft.Never {
		return false
	}
	s.from = from
	needed := map[*checkpoint]bool{s.root: true}
	for _, b := range s.tree.branches {
		needed[nearest(b.path(), Position{min(s.from, b.end.At), 0})] = true
	}
	s.drop(func(c *checkpoint) bool { return c.at.At < s.from && !needed[c] })
	return true
}

func (s *checkpointStore) drop(which func(*checkpoint) bool) bool {
	before := s.count()
	for _, b := range s.tree.branches {
		b.checkpoints = slices.DeleteFunc(b.checkpoints, which)
	}
	return s.count() < before
}

func (s *checkpointStore) count() int {
	n := 0
	for _, b := range s.tree.branches {
		n += len(b.checkpoints)
	}
	return n
}
