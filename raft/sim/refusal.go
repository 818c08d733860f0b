package sim

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"raftplayground/raft"
)

// Refusal explains why a command was refused, as data: Code is the general kind and Cause the exact reason; the other
// fields are its arguments. Codes and causes are stable. Causes lists the English sentences; the catalogs translate
// them.
type Refusal struct {
	Code   string
	Cause  string // empty for a command that can't be parsed
	Reason string // in English; for invalid commands it also names the value and the expected one

	// Arguments of the cause.
	Servers []raft.NodeID
	Count   uint64
	Field   string
	Client  Party
}

func (r *Refusal) Error() string { return r.Reason }

// Codes of refusals.
const (
	CodeBadCommand    = "badCommand"    // invalid at any time
	CodeUnknownServer = "unknownServer" // there is no such server
	CodeImpossible    = "impossible"    // impossible in the current state
)

// Cause is a reason for refusals with its English sentence. {server}, {peer}, {count}, {client} and {key} are
// placeholders for arguments; {count:ms} is a duration.
type Cause struct{ Name, Sentence string }

// Causes returns all causes.
func Causes() []Cause { return slices.Clone(causes) }

var causes = []Cause{
	// The cluster and its clients.
	{"noServer", "There is no {server}. This cluster has S1 to S{count}."},
	{"mostServers", "A cluster can have at most {count} servers, S1 to S{count}."},
	{"workloadClients", "The workload is using all {count} clients. Reduce it to free one up."},
	{"clientsBusy", "All clients are busy and {count} operations are already queued. Wait for one to start."},
	{"noWorkload", "No workload is running."},
	{"raftOnly", "This only works with Raft. The playground's Multi-Paxos has fixed membership and no snapshots."},
	{"idleClient", "{client} isn't waiting for a reply."},

	// Leadership and members.
	{"noLeader", "Only a leader can do this, and there isn't one right now."},
	{"leaderFrozen", "The leader, {server}, is frozen. Thaw it first."},
	{"early", "{server} hasn't committed an entry in its current term yet. Try again once it has."},
	{"changing", "A membership change is still in progress. Wait for it to finish."},
	{"transferring", "{server} is transferring leadership. Wait for it to finish."},
	{"selfTransfer", "{server} is already the leader."},
	{"notVoter", "{server} isn't a voter, so it can't become the leader."},
	{"noVoter", "The cluster needs at least one voter."},
	{"notJoint", "The cluster isn't in a joint configuration."},
	{"nextServer", "Servers are numbered in order, so the next one must be {server}."},
	{"member", "{server} is already a member."},
	{"noLearner", "{server} is not a learner."},
	{"hasNoVote", "{server} isn't a voter, so it can't be demoted."},
	{"noMember", "{server} isn't a member."},

	// Servers and their timers.
	{"crashed", "{server} is down. Restart it first."},
	{"crashedAlready", "{server} has already crashed."},
	{"running", "{server} is still running. Crash it first."},
	{"formerCluster", "{server} still has data from before the cluster was rebuilt. Wipe its disk first."},
	{"mayLose", "Rebuilding from {server} would lose committed entries ({count} in total). " +
		"To go ahead anyway, set \"lose\": true."},
	{"frozen", "{server} is frozen. Thaw it first."},
	{"frozenAlready", "{server} is already frozen."},
	{"notFrozen", "{server} is not frozen."},
	{"diskEmpty", "{server} is down and its disk is already empty."},
	{"leads", "{server} is the leader, so it has no election timer."},
	{"learner", "{server} is a learner, so it can't start an election."},
	{"noBeat", "{server} isn't the leader, so it doesn't send heartbeats."},
	{"nothingApplied", "{server} hasn't applied any entries since its last snapshot."},
	{"fewTimers", "This needs at least two active election timers. Currently active: {count}."},
	{"aligned", "These election timers are already aligned."},
	{"oneTimeout", "The election timeout is fixed at {count:ms}. Set a range first."},

	// The network and its messages.
	{"cutAlready", "The link from {server} to {peer} is already cut."},
	{"notCut", "The link between {server} and {peer} is not cut."},
	{"noCut", "No links are cut."},
	{"partitioned", "The network is already partitioned this way."},
	{"noOwnValues", "The link from {server} to {peer} already uses the network defaults."},
	{"manualOn", "Manual mode is already on."},
	{"manualOff", "Manual mode is already off."},
	{"noMessage", "This message is no longer in flight."},
	{"noDelay", "Messages have no arrival time in manual mode, so they can't be delayed."},

	// Options and rules.
	{"noOwnOptions", "{server} already uses the cluster defaults."},
	{"ruleBroken", "This rule is already broken."},
	{"ruleKept", "This rule is not broken."},

	// Commands that are invalid at any time.
	{"nameless", "The command must specify a server."},
	{"clientless", "The command must specify a client."},
	{"level", "The read level must be linearizable, lease or stale."},
	{"texts", "The key must not be empty, and keys and values must not be too long."},
	{"rateless", "The command must specify a rate."},
	{"range", "The value of {key} is out of range."},
	{"leaseAlone", "Leader leases require CheckQuorum."},
	{"sameServer", "A link must connect two different servers."},
	{"halfLink", "The command must specify both ends of the link."},
	{"emptyGroup", "Every group in a partition needs at least one server."},
	{"noRule", "There is no such rule."},
	{"goalName", "Lesson, step and goal names may only contain lowercase letters, digits and hyphens."},
}

// impossible refuses a command that is impossible now. about are the arguments of the cause: servers, a number or a
// client.
func impossible(cause string, about ...any) *Refusal { return refuse(CodeImpossible, cause, about...) }

// unknown refuses a command for servers that do not exist.
func unknown(cause string, about ...any) *Refusal { return refuse(CodeUnknownServer, cause, about...) }

func refuse(code, cause string, about ...any) *Refusal {
	r := &Refusal{Code: code, Cause: cause}
	for _, one := range about {
		switch one := one.(type) {
		case raft.NodeID:
			r.Servers = append(r.Servers, one)
		case int:
			r.Count = uint64(one)
		case uint64:
			r.Count = one
		case raft.Micros:
			r.Count = uint64(one)
		case Party:
			r.Client = one
		}
	}
	r.Reason = r.sentence()
	return r
}

// sentence returns the cause's sentence with its arguments.
func (r *Refusal) sentence() string {
	i := slices.IndexFunc(causes, func(c Cause) bool { return c.Name == r.Cause })
	holes := []string{
		"{count:ms}", fmt.Sprintf("%v ms", float64(r.Count)/1000),
		"{count}", fmt.Sprint(r.Count),
		"{client}", r.Client.String(),
	}
	for i, name := range []string{"{server}", "{peer}"} {
		if i < len(r.Servers) {
			holes = append(holes, name, r.Servers[i].String())
		}
	}
	// Searches try many commands that are refused, and building a strings.Replacer for each would cost more than the
	// command.
	sentence := causes[i].Sentence
	for hole := range slices.Chunk(holes, 2) {
		sentence = strings.ReplaceAll(sentence, hole[0], hole[1])
	}
	return sentence
}

// bad refuses an invalid command. The formatted text explains the error to the command's author.
func bad(cause, format string, args ...any) *Refusal {
	r := malformed(format, args...)
	r.Cause = cause
	return r
}

// malformed refuses a command that can't be parsed.
func malformed(format string, args ...any) *Refusal {
	return &Refusal{Code: CodeBadCommand, Reason: fmt.Sprintf(format, args...)}
}

// outOfRange refuses a value that failed a check.
func outOfRange(do string, err error) *Refusal {
	r := bad("range", "%s: %v", do, err)
	var value *valueError
	if errors.As(err, &value) {
		r.Field = value.field
	}
	return r
}

// valueError describes an invalid value of a field and what is expected.
type valueError struct{ field, want string }

func (e *valueError) Error() string { return e.field + ": " + e.want }

func wrong(field, format string, args ...any) error {
	return &valueError{field, fmt.Sprintf(format, args...)}
}
