package raft

import (
	"fmt"
	"slices"
	"testing"

	"raftplayground/raft/random"
)

// farm runs servers as a demanding host would: term and vote have a file of their own and are reported before the log, snapshots
// leave entries behind, members change, and everything happens in any order, crashes included.
type farm struct {
	t        *testing.T
	random   random.Source
	now      Micros
	nodes    []*Node
	disks    []slowDisk
	inFlight []Message
	leaders  map[Term]NodeID
	agreed   map[Index]Entry // what any server has applied
}

// slowDisk completes writes of the log late, but in order.
type slowDisk struct {
	log    Restored
	hard   HardState
	voted  Seq // the write that hard is from
	writes []Save
}

const farmFounders, farmServers = 3, 5

func newFarm(t *testing.T, seed uint64) *farm {
	f := &farm{t: t, random: random.Source(seed), nodes: make([]*Node, farmServers), disks: make([]slowDisk, farmServers),
		leaders: map[Term]NodeID{}, agreed: map[Index]Entry{}}
	for id := range NodeID(farmServers) {
		f.start(id + 1)
	}
	return f
}

func (f *farm) below(n int) int { return int(f.random.Between(0, int64(n-1))) }

func (f *farm) start(id NodeID) {
	f.t.Helper()
	d := &f.disks[id-1]
	found := d.log
	found.HardState = d.hard
	c := testConfig(id, farmFounders)
	c.Seed = uint64(f.random.Between(1, 1<<40))
	c.PreVote, c.CheckQuorum = id%2 == 0, id%3 == 0
	if id > farmFounders {
		c.Bootstrap = Conf{}
	}
	node, err := New(c, found, f.now)
	if err != nil {
		f.t.Fatalf("%v does not start from its own disk: %v", id, err)
	}
	d.writes, d.voted = nil, 0
	f.nodes[id-1] = node
	f.collect(id)
}

func (f *farm) collect(id NodeID) {
	f.t.Helper()
	n, d := f.nodes[id-1], &f.disks[id-1]
	for rd, ok := n.Ready(); ok; rd, ok = n.Ready() {
		if rd.Save != nil {
			d.writes = append(d.writes, *rd.Save)
		}
		f.inFlight = append(f.inFlight, rd.Messages...)
		for _, e := range rd.Committed {
			if known, ok := f.agreed[e.Index]; ok && !known.Same(&e) {
				f.t.Fatalf("%v applies %+v, and another server applied %+v", id, e, known)
			}
			f.agreed[e.Index] = e
		}
	}
	if n.Role() == Leader {
		if other, ok := f.leaders[n.Term()]; ok && other != id {
			f.t.Fatalf("%v and %v lead term %d", other, id, n.Term())
		}
		f.leaders[n.Term()] = id
	}
}

// step does one thing to a server.
func (f *farm) step() {
	f.t.Helper()
	id := NodeID(f.below(farmServers) + 1)
	n, d := f.nodes[id-1], &f.disks[id-1]
	switch what := f.below(100); {
	case what < 55 && len(f.inFlight) > 0:
		i := f.below(min(len(f.inFlight), 8))
		m := f.inFlight[i]
		if f.below(20) > 0 { // otherwise it will arrive again
			f.inFlight = slices.Delete(f.inFlight, i, i+1)
		}
		id, n = m.To, f.nodes[m.To-1]
		if f.below(20) > 0 {
			if err := n.Step(f.now, &m); err != nil {
				f.t.Fatalf("%+v: %v", m, err)
			}
		}
	case what < 62:
		f.now += Micros(f.below(30_000))
		n.Tick(f.now)
	case what < 72 && n.Role() == Leader:
		n.Propose(f.now, fmt.Append(nil, id, f.now))
	case what < 82 && len(d.writes) > 0: // term and vote of a write, perhaps long before its turn
		w := &d.writes[f.below(len(d.writes))]
		if w.Seq > d.voted {
			d.hard, d.voted = w.HardState, w.Seq
			n.PersistedHardState(f.now, w.Seq)
		}
	case what < 93 && len(d.writes) > 0:
		w := d.writes[0]
		d.writes = d.writes[1:]
		if w.Seq > d.voted {
			d.hard, d.voted = w.HardState, w.Seq
		}
		d.log = w.onto(d.log)
		n.Persisted(f.now, w.Seq)
	case what < 95 && n.Status().LastApplied > n.SnapshotIndex():
		n.CompactKeeping(f.now, n.Status().LastApplied, nil, f.below(6))
	case what < 97 && n.Role() == Leader:
		f.change(n)
	case what == 97:
		f.start(id)
		return
	}
	f.collect(id)
}

// change asks for random members, or ends a joint configuration.
func (f *farm) change(n *Node) {
	from := n.Status().Conf
	if from.Joint() {
		n.LeaveJoint(f.now)
		return
	}
	c := ConfChange{From: &from, Joint: f.below(3) == 0, ManualLeave: f.below(3) == 0}
	for id := range NodeID(farmServers) {
		switch f.below(4) {
		case 0:
			c.Target.Learners = append(c.Target.Learners, id+1)
		default:
			c.Target.Voters = append(c.Target.Voters, id+1)
		}
	}
	n.ChangeConf(f.now, c)
}

// Whatever the disks and the network do, there is one leader a term, and all servers apply the same entries.
func TestServersAgreeOnSlowDisks(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a large sample")
	}
	applied := 0
	for seed := range uint64(150) {
		f := newFarm(t, seed)
		for range 4_000 {
			f.step()
		}
		applied += len(f.agreed)
	}
	t.Logf("%d entries applied", applied)
	if applied < 1_000 {
		t.Errorf("only %d entries were applied: this tests little", applied)
	}
}
