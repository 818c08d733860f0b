package raft

import (
	"errors"
	"fmt"
)

// The errors of the inputs. Each refusal has a value of its own, to be found with errors.Is. Some are kinds of a more
// general one, and errors.Is finds either. A refused input changes nothing.
var (
	// ErrNotLeader means that only the leader can do this. Leader returns the known leader.
	ErrNotLeader = errors.New("raft: this server is not the leader")
	// ErrNoLeader means that a read can't be forwarded because no leader is known.
	ErrNoLeader = errors.New("raft: no leader is known")
	// ErrTransferring means that the leader accepts no commands until a leadership transfer has ended.
	ErrTransferring = errors.New("raft: leadership is being transferred")
	// ErrTarget means that leadership can't be transferred to that server.
	ErrTarget = errors.New("raft: the target of a leadership transfer must be another voter")
	// ErrFull means that the limit of uncommitted entries is reached. Retry when some are committed.
	ErrFull = errors.New("raft: too many uncommitted entries")

	// ErrConf means that the requested configuration is invalid. Its kinds: it has no voter; it contains None; it has
	// a server as both a voter and a learner; a joint configuration is asked for as a target; it is the one in force;
	// there is no joint configuration to leave.
	ErrConf        = errors.New("raft: invalid configuration")
	ErrNoVoter     = kindOf(ErrConf, "it has no voters")
	ErrNoServer    = kindOf(ErrConf, "a server ID is missing")
	ErrTwice       = kindOf(ErrConf, "a server is both a voter and a learner")
	ErrJointTarget = kindOf(ErrConf, "the target configuration must not be joint")
	ErrSameConf    = kindOf(ErrConf, "it is the same as the current configuration")
	ErrNotJoint    = kindOf(ErrConf, "it is not joint")

	// ErrConfChanged means that another configuration is in force than the change starts from.
	ErrConfChanged = errors.New("raft: the change is not based on the current configuration")
	// ErrConfEarly means that the leader has not committed an entry of its own term yet. Retry later.
	ErrConfEarly = errors.New(
		"raft: the leader must commit an entry in its current term before changing the configuration")
	// ErrConfPending means that an earlier change of the configuration is not complete. Retry later.
	ErrConfPending = errors.New("raft: the previous configuration change is still in progress")
	// ErrJoint is the kind that waiting does not help: a committed joint configuration waits for LeaveJoint. ChangeConf
	// says so; the other functions return ErrConfPending itself.
	ErrJoint = kindOf(ErrConfPending, "the cluster must leave the joint configuration first")

	// ErrCompact means that a snapshot is not possible at that index. Its kinds: the entry is not applied; it is in the
	// last snapshot already; this server joined later and does not know the configuration of that time.
	ErrCompact     = errors.New("raft: a snapshot must end at an applied entry after the previous snapshot")
	ErrNotApplied  = kindOf(ErrCompact, "the entry has not been applied")
	ErrCompacted   = kindOf(ErrCompact, "the entry is already in a snapshot")
	ErrConfUnknown = kindOf(ErrCompact, "the configuration at that entry is unknown")

	// ErrMessage means that no correct server of this cluster can have sent the message. It changed nothing. Its kinds:
	// it is not from another server to this one; no server of any cluster sends such a message; it contradicts what
	// this server knows, for example since a disk was lost, or since it is from another cluster.
	ErrMessage      = errors.New("raft: invalid message")
	ErrMisdirected  = kindOf(ErrMessage, "misdirected")
	ErrMalformed    = kindOf(ErrMessage, "malformed")
	ErrContradicted = kindOf(ErrMessage, "it conflicts with this server's state")

	// ErrOptions means that options are invalid, ErrID that a server has no id.
	ErrOptions = errors.New("raft: invalid options")
	ErrID      = errors.New("raft: the server ID must be at least 1")
	// ErrDisk means that a server can't start from what was found on its disk.
	ErrDisk = errors.New("raft: invalid state on disk")
	// ErrConfData means that data is no configuration in the format of log entries.
	ErrConfData = errors.New("raft: malformed configuration entry")
)

// kind is an error that is a case of a more general one.
type kind struct {
	general error
	text    string
}

func kindOf(general error, text string) error { return &kind{general, text} }

func (k *kind) Error() string { return k.general.Error() + ": " + k.text }
func (k *kind) Unwrap() error { return k.general }

// detailed is a kind of error with a text about the single case instead of the kind's own.
type detailed struct {
	kind error
	text string
}

// because returns an error of this kind with the details of the case.
func because(of error, format string, args ...any) error {
	return &detailed{of, errors.Unwrap(of).Error() + ": " + fmt.Sprintf(format, args...)}
}

func (d *detailed) Error() string { return d.text }
func (d *detailed) Unwrap() error { return d.kind }
