package repeat

import (
	"raftplayground/internal/budget"
	"raftplayground/raft"
	"raftplayground/raft/quorum"
	"raftplayground/raft/sim"
)

// leaders tracks who leads, and for how long nobody did. A copy can follow a copy of the cluster.
type leaders struct {
	term  perServer[raft.Term]   // 0 unless the server thinks it's the leader
	since perServer[raft.Micros] // when it was elected
	// reaches says which running servers can exchange messages, and hasQuorum which of them reach a majority.
	reaches   perServer[perServer[bool]]
	hasQuorum perServer[bool]

	hadOne     bool
	first      raft.Micros // when the first working leader appeared
	down       bool        // an outage is in progress
	downSince  raft.Micros
	longest    raft.Micros // of the outages that are over
	longestEnd raft.Micros
}

// working returns the newest leader that can reach a majority, or raft.None.
func (l *leaders) working() (leader raft.NodeID) {
	for id, term := range l.term {
		if l.hasQuorum[id] && term > l.term[leader] {
			leader = raft.NodeID(id)
		}
	}
	return leader
}

func (l *leaders) observe(e *sim.Event) {
	if e.Kind != sim.RoleChanged {
		return
	}
	l.term[e.Server] = 0
	if e.Fact.Role == raft.Leader {
		l.term[e.Server], l.since[e.Server] = e.Fact.Term, e.At
	}
	l.update(e.At)
}

// refresh must be called after each action and each change of membership.
func (l *leaders) refresh(c *sim.Cluster, meter *budget.Meter) {
	for id := raft.NodeID(1); int(id) <= c.Count(); id++ {
		for peer := raft.NodeID(1); int(peer) <= c.Count(); peer++ {
			_, cutThere := c.LinkOf(id, peer)
			_, cutBack := c.LinkOf(peer, id)
			l.reaches[id][peer] = !cutThere && !cutBack && isRunning(c, id) && isRunning(c, peer)
		}
		status, up := statusOf(c, meter, id)
		if !up || status.Role != raft.Leader {
			l.term[id] = 0
		}
		conf := &status.Conf
		l.hasQuorum[id] = l.reachesMajority(id, conf.Voters) && (!conf.Joint() || l.reachesMajority(id, conf.Outgoing))
	}
	l.update(c.Now())
}

func (l *leaders) reachesMajority(id raft.NodeID, voters []raft.NodeID) bool {
	reached := 0
	for _, voter := range voters {
		if l.reaches[id][voter] {
			reached++
		}
	}
	return reached >= quorum.Majority(len(voters))
}

func (l *leaders) update(now raft.Micros) {
	switch led := l.working() != raft.None; {
	case led && !l.hadOne:
		l.hadOne, l.first = true, now
	case led && l.down:
		l.longest, l.longestEnd = l.longestOutage(now)
		l.down = false
	case !led && l.hadOne && !l.down:
		l.down, l.downSince = true, now
	}
}

// longestOutage returns the longest time without a working leader since the first one, and when that time ended.
func (l *leaders) longestOutage(now raft.Micros) (length, end raft.Micros) {
	if l.down && now-l.downSince > l.longest {
		return now - l.downSince, now
	}
	return l.longest, l.longestEnd
}

// outcome describes the current leadership.
func (l *leaders) outcome() Outcome {
	claims := 0
	for _, term := range l.term {
		if term > 0 {
			claims++
		}
	}
	switch {
	case claims == 0:
		return NoLeader
	case l.working() == raft.None:
		return NoQuorum
	case claims > 1:
		return SeveralLeaders
	}
	return OneLeader
}
