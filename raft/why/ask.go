package why

import (
	"errors"
	"fmt"

	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// Query is a question and its subject. docs/reference/why.md lists the fields that each question needs.
type Query struct {
	Question  Question
	Server    raft.NodeID
	Index     raft.Index
	Term      raft.Term
	Event     uint64
	Operation uint64
	Action    sim.Action

	// Limit lowers the work that the answer may take from MaxWork. An answer that runs out of work says less.
	Limit int
	// Spend, if set, is called every few thousand events with the work done since the last call. If it returns an
	// error, Ask stops and returns that error.
	Spend func(work int) error
}

// ErrNoSubject means that the server, event or operation in a query doesn't exist.
var ErrNoSubject = errors.New("why: the subject of the question doesn't exist")

// Ask answers a question about the cluster's present moment, and leaves the cluster unchanged. h must have observed
// the whole run. If h is nil, the answer says nothing about the past.
func Ask(c *sim.Cluster, h *History, q Query) (Answer, error) {
	needsServer := q.Question == Timeout || q.Question == Gone || q.Question == Behind
	if int(q.Server) > c.Count() || needsServer && q.Server == raft.None {
		return Answer{}, ErrNoSubject
	}
	v := look(c)
	if v.onSpend = q.Spend; q.Limit > 0 {
		v.limit = min(q.Limit, MaxWork)
	}
	if h != nil {
		v.history, v.recorded = h, true
	}
	a := Answer{Question: q.Question, Algorithm: v.cfg.Algorithm}
	var symptom *symptom
	exists := true
	switch q.Question {
	case Leader:
		v.leader(&a)
	case Commit:
		v.commit(&a, q.Index, q.Server)
	case Timeout:
		v.timeout(&a, v.server(q.Server))
	case Vote:
		exists = v.vote(&a, q.Event)
	case Gone:
		v.gone(&a, v.server(q.Server), q.Index, q.Term)
	case Read, Write:
		o := v.history.operations[q.Operation]
		if exists = o != nil && o.isRead() == (q.Question == Read); exists {
			v.operation(&a, o)
		}
	case Changes:
		v.changes(&a)
	case Change:
		v.lastChange(&a)
	case Progress:
		v.progress(&a)
	case Behind:
		v.behind(&a, v.server(q.Server), q.Index)
	case Action:
		v.action(&a, q.Action)
	case Slow:
		symptom, exists = v.slow(&a, &q)
	default:
		return Answer{}, fmt.Errorf("why: unknown question %.40q", string(q.Question))
	}
	if exists {
		if q.Question != Slow {
			symptom = v.symptomOf(&a, &q)
		}
		v.summarize(&a, symptom)
	}
	switch v.report(); {
	case !exists:
		return Answer{}, ErrNoSubject
	case v.err != nil:
		return Answer{}, v.err
	}
	return a, nil
}

func ask(c *sim.Cluster, h *History, q Query) (Answer, bool) {
	a, err := Ask(c, h, q)
	return a, err == nil
}

func only(a Answer, _ bool) Answer { return a }

// NoLeader explains why there is no leader.
func NoLeader(c *sim.Cluster) Answer { return only(ask(c, nil, Query{Question: Leader})) }

// Uncommitted explains why an entry in a server's log isn't committed. If at is None, the entry is the leader's, or
// else the newest one at that index. Ask also knows about commits that every server has forgotten.
func Uncommitted(c *sim.Cluster, index raft.Index, at raft.NodeID) Answer {
	return only(ask(c, nil, Query{Question: Commit, Index: index, Server: at}))
}

// NoTimeout explains why a server doesn't start an election.
func NoTimeout(c *sim.Cluster, id raft.NodeID) Answer {
	return only(ask(c, nil, Query{Question: Timeout, Server: id}))
}

// VoteRefused explains the vote in the event with this sequence number. ok is false if that event isn't a vote.
func VoteRefused(c *sim.Cluster, h *History, event uint64) (a Answer, ok bool) {
	return ask(c, h, Query{Question: Vote, Event: event})
}

// EntryGone explains why an entry is no longer in a server's log. Term 0 means the last entry lost at that index.
func EntryGone(c *sim.Cluster, h *History, at raft.NodeID, index raft.Index, term raft.Term) Answer {
	return only(ask(c, h, Query{Question: Gone, Server: at, Index: index, Term: term}))
}

// ReadAnswered explains what happened to a read. ok is false if there is no such read.
func ReadAnswered(c *sim.Cluster, h *History, id uint64) (a Answer, ok bool) {
	return ask(c, h, Query{Question: Read, Operation: id})
}

// WriteAnswered explains what happened to a write. ok is false if there is no such write.
func WriteAnswered(c *sim.Cluster, h *History, id uint64) (a Answer, ok bool) {
	return ask(c, h, Query{Question: Write, Operation: id})
}

// LeaderChanges explains why the leader keeps changing.
func LeaderChanges(c *sim.Cluster, h *History) Answer {
	return only(ask(c, h, Query{Question: Changes}))
}

// NoProgress explains why nothing is being committed.
func NoProgress(c *sim.Cluster, h *History) Answer { return only(ask(c, h, Query{Question: Progress})) }

// Impossible explains why a command is refused, and what would make it possible.
func Impossible(c *sim.Cluster, wanted sim.Action) Answer {
	return only(ask(c, nil, Query{Question: Action, Action: wanted}))
}
