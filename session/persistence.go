package session

import (
	"slices"
	"time"

	"raftplayground/raft/sim"
	"raftplayground/session/persist"
	"raftplayground/session/timeline"
)

// CodeNotSaved refuses a command that could not be stored.
const CodeNotSaved = "notSaved"

// persistence writes a session to its journal. The actor decides when (see saving.go).
type persistence struct {
	journal persist.Session // nil while the session is being created
	lost    error           // why the journal can't be written anymore, which ends the session
	hasWork bool            // as of the last call of actor.hasWork
}

// savepoint is the state before a command. The session returns to it if the command can't be stored.
type savepoint struct {
	persist.Mark
	timeline     *timeline.Savepoint
	playing      bool
	branches     int
	unsavedGoals int
}

// changes returns the records of what has happened to a timeline since the savepoint: its new branches, the action if
// there was one, and the goals, in the order in which they were found.
func (was savepoint) changes(t *timeline.Timeline, action *sim.Action, goals []persist.Record) []persist.Record {
	records := slices.Clone(goals[:was.unsavedGoals])
	if now := t.Current(); t.Count() > was.branches {
		records = append(records, persist.Leave(was.Branch, was.End, 0), persist.Fork(t.Tip()))
	} else if now != was.Branch {
		records = append(records, persist.Leave(was.Branch, was.End, now))
	}
	if action != nil {
		records = append(records, persist.Action(t.Current(), *action))
	}
	return append(records, goals[was.unsavedGoals:]...)
}

// commit stores records durably, or returns the refusal of the command that they belong to.
func (p *persistence) commit(records ...persist.Record) *sim.Refusal {
	return p.refusal(p.journal.Commit(records...))
}

// commitMove is like commit, for a command that only moves to another moment.
func (p *persistence) commitMove(to persist.Mark) *sim.Refusal {
	return p.refusal(p.journal.CommitMove(to))
}

func (p *persistence) refusal(err error) *sim.Refusal {
	switch {
	case err == nil:
		return nil
	case persist.Lost(err):
		p.lose(err)
		return &sim.Refusal{Code: CodeGone, Reason: "this session has moved to another server; reload the page"}
	}
	return &sim.Refusal{
		Code:   CodeNotSaved,
		Reason: "the server can't save commands right now, so this command did not take effect; try again",
	}
}

// note stores a position and goals without waiting for the disk, and reports whether that succeeded.
func (p *persistence) note(at persist.Mark, goals []persist.Record) bool {
	err := p.journal.Note(at, goals...)
	if persist.Lost(err) {
		p.lose(err)
	}
	return err == nil
}

// lose records that the journal can't be written anymore, for example because another replica owns it.
func (p *persistence) lose(reason error) { p.lost = reason }

// stored reports whether the journal exists. A visit has none until a user does something in it.
func (p *persistence) stored() bool { return p.journal.Stored() }

// nextKeyframe returns when the next keyframe is due, or the zero time if nothing has changed since the last one.
func (p *persistence) nextKeyframe(at persist.Mark) time.Time {
	if when, due := p.journal.SaveAt(at); due {
		return when
	}
	return time.Time{}
}
