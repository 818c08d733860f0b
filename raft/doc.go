// Package raft implements the Raft consensus algorithm as a state machine. A Node is a single server. It never
// blocks, starts no goroutines, reads no clock and does no I/O. Equal configurations and inputs produce equal
// outputs, byte for byte.
//
// # Driving a Node
//
// A host runs a Node in a loop. It passes in what has happened, each time with the current time: Step for a
// message, Propose for a client's command, Tick when Deadline is reached, Persisted when a write is on disk.
// Then it calls Ready and does the work that this returns:
//
//   - write Save atomically, and call Persisted when it is synced. The host may continue meanwhile, because the
//     Node holds back every message that must wait for the write (votes wait only for term and vote, if the host
//     reports these earlier by PersistedHardState);
//   - send Messages. They may be lost, duplicated or reordered, but not modified;
//   - replace the state of the state machine by Install, then apply Committed in order;
//   - answer Reads from the state machine.
//
// An idle Node needs no calls until its Deadline. After a crash, the host passes the content of the disk to New,
// and the commands after the last snapshot are applied again. The package's example does all this for three
// servers, and is short.
//
// A leader also accepts changes of the cluster's members (ChangeConf) and can transfer its leadership
// (TransferLeader). Every server supports reads without a log entry (Read) and snapshots (Compact, or
// CompactKeeping to leave entries for followers that lack a few). An input that is refused changes nothing, and
// returns an error that errors.Is can tell from the others.
//
// Options contains the choices that the paper leaves open; Configure changes them at any time. Clone copies a Node,
// for example to try out what would happen.
//
// The host provides the state machine. Package raft/kv is one, with client sessions that make commands take
// effect exactly once (§8). Package raft/sim is a whole cluster in virtual time.
//
// # Reading it
//
// The paper is "In Search of an Understandable Consensus Algorithm", extended version. Its sections are cited as
// §5.2. The dissertation, "Consensus: Bridging Theory and Practice", contains what the paper omits, and is cited
// as D §4.2.1 or by name. The files follow them:
//
//	node.go          a server: its state (Figure 2), inputs, timers and roles
//	types.go         terms, indexes, entries and other basic types
//	message.go       the RPCs and their replies
//	log.go           the log, and which of two is more up-to-date (§5.4.1)
//
//	election.go      followers, candidates and votes (§5.2, §5.4.1)
//	prevote.go       pre-votes (D §9.6)
//	checkquorum.go   leaders that step down, and followers that ignore candidates (D §6.2, §4.2.3)
//	transfer.go      leadership transfer (D §3.10)
//
//	replication.go   AppendEntries, on the leader and on the follower (§5.3)
//	noop.go          proposing an entry without a command
//	commit.go        committing entries (§5.3, §5.4.2)
//	persistence.go   what must be on disk before a message is sent (Figure 2)
//	ready.go         the work for the host
//
//	conf.go          configurations
//	membership.go    membership changes: single servers, or joint consensus (§6, D chapter 4)
//	snapshot.go      log compaction and InstallSnapshot (§7, Figure 13)
//	reading.go       linearizable reads: by heartbeats, by a lease, on followers (§8, D §6.4)
//
//	config.go        configuration and options
//	errors.go        why an input was refused
//	rule.go          the rules of the algorithm
//	rule_table.go    for each rule its text, its section, and what it prevents
//	rule_prevents.go which violations each rule prevents
//	trace.go         reporting what a server does
//	trace_election.go  the facts reported about timers, terms, roles and votes
//	trace_log.go     the facts reported about entries, commits and snapshots
//	status.go        the visible state of a server
//	digest.go        the state as bytes, for hashes
//	digest_untimed.go  the same without time and randomness, for exploration
//	share.go         sharing memory between clones
//	source.go        these source files, for showing them on the page
//
// The arithmetic of majorities is in raft/quorum, the random source in raft/random.
//
// # Rules
//
// Each clause of the algorithm is a Rule with a name, its section, what it demands and what goes wrong without it.
// In the code, Node.permits checks a rule that can prevent a step, and Node.applies one that triggers an action. A
// Tracer observes both, and their consequences. Without a Tracer a rule costs one branch. For teaching, rules
// can be broken by configuration: Options.Broken. Node.violates and Node.omits are true only then, so skip their
// branches to read the paper's algorithm. The transcripts in testdata/transcripts show small clusters with the
// rules that decided, including broken ones.
package raft
