package session

import (
	"time"

	"raftplayground/raft/sim"
	"raftplayground/session/persist"
	"raftplayground/session/timeline"
)

// A session saves three things:
//
//   - Every command, durably and before any viewer sees its events (commit).
//   - The playback position, whenever it changes, without waiting for the disk (savePosition).
//   - A keyframe, once a minute and when the session is suspended (saveKeyframe).

func (a *actor) savepoint() savepoint {
	return savepoint{
		Mark:         a.position(),
		timeline:     timeline.NewSavepoint(a.timeline),
		playing:      a.clock.playing,
		branches:     a.timeline.Count(),
		unsavedGoals: len(a.progress.unsavedGoals()),
	}
}

// commit stores the effect of a command: its action, if it has one, and its changes to the tree of branches. A command
// that only moves to another moment is stored as a position. If storing fails, the command is rolled back and refused.
func (a *actor) commit(was savepoint, action *sim.Action) *sim.Refusal {
	goals := a.progress.unsavedGoals()
	records := was.changes(a.timeline, action, goals)
	refusal := a.persistence.commit(records...)
	if refusal == nil {
		a.progress.markSaved()
		if len(records) == len(goals) {
			refusal = a.persistence.commitMove(a.resumePosition())
		}
	}
	switch {
	case refusal == nil:
	case a.persistence.lost != nil:
		a.viewers.discardPending()
	default:
		a.rollBack(was, action)
	}
	return refusal
}

// commitStep stores the move to another step of the lesson.
func (a *actor) commitStep(step persist.LessonStep) *sim.Refusal {
	a.savePosition()
	refusal := a.persistence.commit(persist.Lesson(step))
	if refusal != nil && a.persistence.lost != nil {
		a.viewers.discardPending()
	}
	return refusal
}

// rollBack restores the timeline of a savepoint.
func (a *actor) rollBack(was savepoint, action *sim.Action) {
	must(was.timeline.Restore())
	if action != nil {
		a.progress.truncateUnsaved(was.unsavedGoals)
	}
	a.progress.attach(a.timeline)
	a.clock.restore(was.Fresh, was.playing)
	a.viewers.discardPending()
	a.showNewEpoch()
}

// position returns the session's current branch, time and speed.
func (a *actor) position() persist.Mark {
	t, c := a.timeline, &a.clock
	return persist.Mark{
		Branch:   t.Current(),
		Position: t.Position(),
		End:      t.End(),
		Speed:    c.scale.speed,
		Pace:     c.pace.on,
		Fresh:    c.autoplay,
	}
}

// resumePosition returns the position to store. If another replica takes over a playing cluster, its clock should start
// again as soon as a viewer is back.
func (a *actor) resumePosition() persist.Mark {
	mark := a.position()
	if a.manager.owners != nil && a.clock.playing && (!a.viewers.empty() || a.manager.Draining()) {
		mark.Fresh = true
	}
	return mark
}

// savePosition stores the position and any new goals. Goals that can't be stored are retried with the next write. If
// the server is killed before that, the replay finds them again.
func (a *actor) savePosition() {
	if a.snapshot != nil { // nothing has moved, and the replay is using the journal
		return
	}
	if a.persistence.journal != nil && a.persistence.note(a.resumePosition(), a.progress.unsavedGoals()) {
		a.progress.markSaved()
	}
}

// ensureStored creates the journal of a visit, because a user has done something in it.
func (a *actor) ensureStored() {
	if !a.persistence.stored() {
		a.persistence.journal.Start(a.resumePosition())
	}
}

// nextSave returns when the next keyframe is due, or the zero time if none is.
func (a *actor) nextSave() time.Time {
	if a.snapshot != nil {
		return time.Time{}
	}
	return a.persistence.nextKeyframe(a.resumePosition())
}

func (a *actor) saveIfDue() {
	if a.persistence.lost != nil {
		return
	}
	if at := a.nextSave(); !at.IsZero() && !time.Now().Before(at) {
		a.flush()
		a.savePosition()
		a.saveKeyframe()
	}
}

func (a *actor) saveKeyframe() {
	shown := a.playback()
	view := persist.View{
		From:          shown.from,
		Branches:      shown.branches,
		RestartReason: shown.restartReason,
		Lesson:        shown.lesson,
	}
	a.persistence.journal.Save(a.resumePosition(), a.timeline.Cluster(), view)
}

// suspend stores everything that is needed to resume the session, and releases its journal.
func (a *actor) suspend() {
	if a.snapshot == nil {
		a.savePosition()
		a.saveKeyframe()
	}
	a.releaseJournal()
}

// releaseJournal lets another instance open the journal. It may be called repeatedly.
func (a *actor) releaseJournal() {
	a.loading.stop() // the replay uses the journal
	a.persistence.journal.Release()
}
