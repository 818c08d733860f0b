package why

import (
	"raftplayground/raft"
	"raftplayground/raft/kv"
	"raftplayground/raft/sim"
)

// Goal is the thing that a question wants to happen. Its meaning is the same for both algorithms.
type Goal struct {
	Code string `json:"code"`
	Facts
	Command *Remedy `json:"command,omitempty"`

	client  sim.Party
	serial  uint64
	givesUp raft.Micros // when the client stops waiting, or 0
	unaided raft.Micros // how long it takes without advice, or 0 if it may never be reached
	routine bool        // a healthy cluster is in the way too, so faults are only blamed if no command helps
}

const (
	goalLeader   = "leader"   // a server leads for Span, commits what it had at the start, and can commit more
	goalCommit   = "commit"   // a server commits and applies the entry
	goalCatchUp  = "catchUp"  // Server's commitIndex reaches Index
	goalStore    = "store"    // Server receives an entry for Index
	goalSettle   = "settle"   // Server drops its entry at Index, or learns what was committed there
	goalAnswer   = "answer"   // Client gets a reply to Operation
	goalEffect   = "effect"   // a server applies the command of Operation
	goalRetry    = "retry"    // the operation that the last remedy starts gets a reply
	goalCampaign = "campaign" // Server starts an election
	goalVoter    = "voter"    // Server is running and may start elections
	goalVote     = "vote"     // Server votes for Peer
	goalLease    = "lease"    // a running leader holds a lease
	goalPossible = "possible" // Command is accepted
)

// status is how far a copy has come toward a goal.
type status uint8

const (
	pending status = iota
	reached
	missed // the goal can't be reached any more
)

// watcher decides from a copy's events whether it has reached a goal.
type watcher struct {
	*Goal
	v      *view
	status status
	by     raft.NodeID // the server whose event decided the status

	started uint64 // the operation that the last command started
	changed bool   // something has happened that a goal about the state depends on
	served  bool   // a leader has lasted and committed something, even if it can't keep that up
	repeats bool   // a retry is missed because the original write took effect
	reigns  [sim.MaxServers + 1]reign
}

// reign is a server's time as leader on a copy.
type reign struct {
	active     bool
	elected    bool // on the copy, not before
	term       raft.Term
	since      raft.Micros
	conf       *raft.Conf // nil until the instant of the election is over
	last, done raft.Index // the last index at the start of the reign, and commitIndex
	checked    bool
	commits    bool // it has committed something on the copy
}

func (w *watcher) decide(s status, by raft.NodeID) {
	if w.status == pending {
		w.status, w.by = s, by
	}
}

func (w *watcher) observe(e *sim.Event) {
	own, got := e.Server == w.Server, false
	switch w.Code {
	case goalLeader:
		w.observeReigns(e)
	case goalCommit:
		if e.Kind == sim.Applied && e.Entry.Index == w.Index {
			if got = same(w.v.paxos, e.Entry, &raft.Entry{Index: w.Index, Term: w.LogTerm, Data: w.Data}); !got {
				w.decide(missed, e.Server)
			}
		}
	case goalCatchUp:
		got = own && learns(e, w.Index)
	case goalStore:
		got = own && (learns(e, w.Index) || stores(e, w.Index))
	case goalSettle:
		got = own && (learns(e, w.Index) || e.Kind == sim.Truncated && e.Fact.Index <= w.Index ||
			e.Kind == sim.Installed && e.Fact.OwnIndex < w.Index || e.Kind == sim.Crashed && e.LastIndex < w.Index)
	case goalAnswer, goalRetry:
		if w.observeClient(e); w.applies(e) && e.Reason == "" { // a retry would repeat the write
			w.repeats = w.repeats || w.status == pending
			w.decide(missed, raft.None)
		}
	case goalEffect:
		got = w.applies(e)
	case goalCampaign:
		got = own && e.Kind == sim.RoleChanged && (e.Fact.Role == raft.Candidate || e.Fact.Role == raft.PreCandidate)
	case goalVote:
		got = own && (e.Kind == sim.Promised && e.Paxos.OK && e.Paxos.Peer == w.Peer ||
			e.Kind == sim.VoteDecided && e.Fact.Granted && e.Fact.Peer == w.Peer && e.Fact.Message == raft.RequestVote)
	case goalLease:
		w.changed = w.changed || e.Kind == sim.Delivered
	case goalVoter, goalPossible:
		switch e.Kind {
		case sim.RoleChanged, sim.Committed, sim.ConfigChanged, sim.Transferring:
			w.changed = true
		}
	}
	if got {
		w.decide(reached, e.Server)
	}
}

// applies reports whether the event applies the command that the goal identifies, if it does.
func (g *Goal) applies(e *sim.Event) bool {
	if e.Kind != sim.Applied || g.client == 0 {
		return false
	}
	c, ok := commandOf(e.Entry)
	return ok && c.Op != kv.Register && c.Serial == g.serial && clientOf(c) == g.client
}

// learns reports whether the event raises a server's commitIndex to at least this index.
func learns(e *sim.Event, index raft.Index) bool {
	return e.Kind == sim.Committed && e.Fact.Index >= index || e.Kind == sim.Loaded && e.Snapshot.Index >= index
}

// stores reports whether the event puts an entry into a server's log at this index.
func stores(e *sim.Event, index raft.Index) bool {
	if e.Kind == sim.Appended {
		first := e.Fact.Entries[0].Index
		return first <= index && index < first+raft.Index(len(e.Fact.Entries))
	}
	return (e.Kind == sim.Chosen || e.Kind == sim.Accepted && e.Paxos.OK) && raft.Index(e.Paxos.Slot) == index
}

func (w *watcher) observeClient(e *sim.Event) {
	id := w.Operation
	if w.Code == goalRetry {
		id = w.started
	}
	switch {
	case e.Kind != sim.Returned || e.Operation.ID != id:
	case e.Reason == sim.OutcomeUnknown, e.Reason == sim.OutcomeExpired && w.Code == goalRetry:
		w.decide(missed, raft.None)
	default:
		w.decide(reached, e.To)
	}
}

func (w *watcher) observeReigns(e *sim.Event) {
	switch e.Kind {
	case sim.RoleChanged:
		w.reigns[e.Server] = reign{active: e.Fact.Role == raft.Leader, elected: true, term: e.Fact.Term, since: e.At}
	case sim.Committed:
		r := &w.reigns[e.Server]
		r.done, r.commits, w.changed = e.Fact.Index, true, true
	case sim.Persisted, sim.ConfigChanged:
		w.changed = true
	}
}

// begin starts watching a copy after its commands have been given.
func (w *watcher) begin(c *sim.Cluster) {
	w.changed = true
	for id := raft.NodeID(1); int(id) <= c.Count(); id++ {
		role, term, up := c.RoleOf(id)
		w.reigns[id] = reign{active: up && role == raft.Leader, term: term, since: c.Now()}
	}
}

// check evaluates the goals that depend on the state. It returns the time by which it must be called again, even if
// nothing happens until then.
func (w *watcher) check(c *sim.Cluster, deadline raft.Micros) raft.Micros {
	changed := w.changed
	w.changed = false
	switch {
	case w.Code == goalLeader:
		return w.checkReigns(c, changed, deadline)
	case !changed:
	case w.Code == goalVoter:
		if s, _ := w.v.statusOf(c, w.Server); running(c, w.Server) && s.Campaigns {
			w.decide(reached, w.Server)
		}
	case w.Code == goalLease:
		for id := raft.NodeID(1); int(id) <= c.Count(); id++ {
			s, _ := w.v.statusOf(c, id)
			if clock, _ := c.ClockOf(id); running(c, id) && s.Role == raft.Leader && !s.Lease.Void && s.Lease.Until > clock {
				w.decide(reached, id)
			}
		}
	case w.Code == goalPossible:
		if w.v.attempt(c, w.Command.Action) == nil {
			w.decide(reached, raft.None)
		}
	}
	return raft.Never
}

// worksOffQueue reports whether a majority follows the leader with disks that are busy, but not hung. A leader that has
// just committed its entries with them is slow, not stuck.
func (w *watcher) worksOffQueue(c *sim.Cluster, leader raft.NodeID, conf *raft.Conf) bool {
	return majority(conf, func(id raft.NodeID) bool {
		return follows(c, id, leader) && c.DiskWriteOf(id) <= w.v.horizon(w.Goal) && writeTime(c, id) < 60*second
	}).Reached
}

func (w *watcher) checkReigns(c *sim.Cluster, changed bool, deadline raft.Micros) raft.Micros {
	next, hope := raft.Never, c.Now()+w.Span <= deadline
	for id := raft.NodeID(1); int(id) <= c.Count(); id++ {
		r := &w.reigns[id]
		if !r.active {
			continue
		}
		if r.conf == nil {
			status, _ := w.v.statusOf(c, id)
			r.conf, r.last, r.done = &status.Conf, (&server{Status: status}).lastIndex(), status.CommitIndex
		}
		due := r.since + w.Span
		hope, w.served = hope || due <= deadline, w.served || r.commits && c.Now() >= due
		switch {
		case c.Now() < due:
			next = min(next, due)
		case r.done >= r.last && (changed || !r.checked):
			if r.checked = true; !w.v.paxos {
				status, _ := w.v.statusOf(c, id)
				r.conf = &status.Conf
			}
			if running(c, id) && (canCommit(c, id, r.conf, w.v.horizon(w.Goal)) || r.commits && w.worksOffQueue(c, id, r.conf)) {
				w.decide(reached, id)
			}
		}
	}
	if !hope {
		w.decide(missed, raft.None)
	}
	return next
}
