// Package check checks a run for Raft's safety properties (Figure 3 of the paper) and for further invariants of correct runs. A run of
// Multi-Paxos has properties of its own.
// Each property has its own file and is checked on every event as it happens. A violated property is reported once.
package check

import (
	"maps"
	"slices"

	"raftplayground/raft"
	"raftplayground/raft/memory"
	"raftplayground/raft/sim"
)

// Property is the name of a safety property on the wire.
type Property string

const (
	// Figure 3.
	ElectionSafety     Property = "electionSafety"     // at most one leader per term
	LeaderAppendOnly   Property = "leaderAppendOnly"   // a leader never removes or changes its entries
	LogMatching        Property = "logMatching"        // entries with the same index and term are equal, and so are all entries before them
	LeaderCompleteness Property = "leaderCompleteness" // later leaders have all committed entries
	StateMachineSafety Property = "stateMachineSafety" // no two servers apply different entries at the same index

	// Properties of a single server.
	CommittedStays     Property = "committedStays"     // a server never removes an entry that it knows to be committed
	CommitWithinLog    Property = "commitWithinLog"    // commitIndex is within the log, and only committed entries are applied, in order
	TermsInOrder       Property = "termsInOrder"       // terms never decrease along a log, and never exceed currentTerm
	TermNeverFalls     Property = "termNeverFalls"     // currentTerm never decreases, in memory and on disk
	VoteOnce           Property = "voteOnce"           // one vote per term, even across restarts
	DurableBeforeReply Property = "durableBeforeReply" // what a message promises is on disk before the message is sent
	DiskSurvives       Property = "diskSurvives"       // after a crash the disk contains exactly what was written

	// Properties of the whole cluster.
	ConfigurationSafety Property = "configurationSafety" // one change at a time, and never two disjoint majorities
	Linearizability     Property = "linearizability"     // clients see a single copy of the data

	// Multi-Paxos alone.
	OneValueASlot     Property = "oneValueASlot"     // one value is chosen for a slot, for ever
	PromiseNeverFalls Property = "promiseNeverFalls" // the promised ballot never decreases, in memory and on disk
)

// Properties returns the properties of a cluster that runs Raft.
func Properties() []Property {
	return []Property{ElectionSafety, LeaderAppendOnly, LogMatching, LeaderCompleteness, StateMachineSafety,
		CommittedStays, CommitWithinLog, TermsInOrder, TermNeverFalls, VoteOnce, DurableBeforeReply, DiskSurvives,
		ConfigurationSafety, Linearizability}
}

// PropertiesOf returns the properties of a cluster that runs an algorithm.
func PropertiesOf(a sim.Algorithm) []Property {
	if a == sim.MultiPaxos {
		return []Property{OneValueASlot, StateMachineSafety, PromiseNeverFalls, DurableBeforeReply, DiskSurvives, Linearizability}
	}
	return Properties()
}

// check checks an event against the state before it. It returns a violation or nil.
type check func(*watcher, *sim.Event) *sim.Violation

// checks lists the checks for each kind of event. Most events need none.
type checks [256][]check

var raftChecks = checks{
	sim.RoleChanged:   {(*watcher).electionSafety, (*watcher).leaderHoldsAll, (*watcher).ownVoteDurable},
	sim.TermChanged:   {(*watcher).termNeverFalls},
	sim.Appended:      {(*watcher).logMatching, (*watcher).termsInOrder, (*watcher).configurationSafety},
	sim.Truncated:     {(*watcher).leaderAppendOnly, (*watcher).committedStays},
	sim.Committed:     {(*watcher).committedStays, (*watcher).commitWithinLog, (*watcher).laterLeadersHold, (*watcher).ownCopyDurable},
	sim.Applied:       {(*watcher).stateMachineSafety, (*watcher).appliedInOrder},
	sim.Installed:     {(*watcher).snapshotIsCommitted, (*watcher).suffixMatches, (*watcher).committedStays},
	sim.SnapshotTaken: {(*watcher).snapshotIsCommitted},
	sim.Persisted:     {(*watcher).diskTermNeverFalls},
	sim.Sent:          {(*watcher).voteOnce, (*watcher).durableBeforeReply},
	sim.Crashed:       {(*watcher).diskSurvives},
	sim.Restarted:     {(*watcher).diskSurvives},
	sim.Wiped:         {(*watcher).diskSurvives},
	sim.Forced:        {(*watcher).beginsAgain},
	sim.Loaded:        {(*watcher).regains},
	sim.Invoked:       {(*watcher).invoked},
	sim.Returned:      {(*watcher).returned},
}

var paxosChecks = checks{
	sim.TermChanged: {(*watcher).promiseNeverFalls},
	sim.RoleChanged: {(*watcher).ownPromiseDurable},
	sim.Chosen:      {(*watcher).oneValueASlot, (*watcher).ownAcceptanceDurable},
	sim.Applied:     {(*watcher).sameValuesInOrder},
	sim.Persisted:   {(*watcher).diskPromiseNeverFalls},
	sim.Sent:        {(*watcher).paxosDurableBeforeReply},
	sim.Crashed:     {(*watcher).diskSurvives},
	sim.Restarted:   {(*watcher).diskSurvives},
	sim.Wiped:       {(*watcher).diskSurvives},
	sim.Invoked:     {(*watcher).invoked},
	sim.Returned:    {(*watcher).returned},
}

// All returns a checker of all properties for sim.New. Use it for a single run.
func All() sim.Checker {
	return &watcher{checks: &raftChecks, fallen: map[Property]bool{}, entries: seenEntries{other: map[position]known{}},
		votes: map[ballot]vote{}, objects: map[string]*object{}}
}

// watcher contains the state that the properties refer to: each server's log, role and disk, reconstructed from events only, and
// the decisions of the run so far.
type watcher struct {
	checks   *checks // those of the algorithm that the run has
	fallen   map[Property]bool
	servers  []shadow    // by id - 1
	diskLost bool        // whether any server has lost its disk
	forced   raft.NodeID // the server from which the latest new cluster was forced

	leaders   []elected // by term
	entries   seenEntries
	committed ledger[commitment]
	applied   ledger[application]
	votes     map[ballot]vote
	confs     []loggedConf
	objects   map[string]*object // by key
	steps     uint64             // of the searches for linearizability

	chosen ledger[choice] // of Multi-Paxos, by slot
}

// Clone returns an independent copy.
func (w *watcher) Clone() sim.Checker {
	c := *w
	c.fallen = maps.Clone(w.fallen)
	c.leaders = slices.Clone(w.leaders)
	c.votes = maps.Clone(w.votes)
	c.servers = slices.Clone(w.servers)
	c.entries = w.entries.clone()
	c.committed = w.committed.clone()
	c.applied = w.applied.clone()
	c.chosen = w.chosen.clone()
	c.confs = slices.Clip(w.confs)
	for i := range c.servers {
		c.servers[i].log = c.servers[i].log.clipped()
		c.servers[i].disk.log = c.servers[i].disk.log.clipped()
	}
	c.objects = make(map[string]*object, len(w.objects))
	for key, o := range w.objects {
		c.objects[key] = o.clone()
	}
	return &c
}

// Steps returns the work done for linearizability. Unlike the other checks, it varies widely between events.
func (w *watcher) Steps() uint64 { return w.steps }

// Memory adds the memory of the watcher that grows with the run.
func (w *watcher) Memory(l *memory.Ledger) {
	l.Add(memory.SizeOf[watcher]() + len(w.votes)*memory.SizeOf[ballot]()*2)
	memory.AddSlice(l, w.leaders)
	memory.AddSlice(l, w.servers)
	w.entries.memory(l)
	w.committed.memory(l)
	w.applied.memory(l)
	w.chosen.memory(l)
	for _, o := range w.objects {
		l.Add(memory.SizeOf[object]() + cap(o.pending)*memory.SizeOf[pendingOp]() + cap(o.worlds)*memory.SizeOf[world]())
	}
}

// Matters reports whether a kind of event is relevant for any property.
func (w *watcher) Matters(k sim.Kind) bool { return w.checks[k] != nil }

// Check first checks the properties with the state before the event, and then updates the state.
func (w *watcher) Check(e *sim.Event) *sim.Violation {
	if e.Kind == sim.Sent && !promises(e.Message) {
		return nil
	}
	var found *sim.Violation
	for _, check := range w.checks[e.Kind] {
		if v := check(w, e); v != nil && found == nil && !w.fallen[Property(v.Property)] {
			w.fallen[Property(v.Property)] = true
			found = v
		}
	}
	w.follow(e)
	return found
}

// violation returns a violation with the servers, the entry and the term concerned. earlier is the earlier of the two events that
// contradict each other; 0 if it happened before the run, or if the later event is impossible by itself.
func violation(p Property, earlier uint64, index raft.Index, term raft.Term, servers ...raft.NodeID) *sim.Violation {
	slices.Sort(servers)
	return &sim.Violation{Property: string(p), Servers: slices.Compact(servers), Index: index, Term: term, Earlier: earlier}
}
