package persist

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"

	"raftplayground/session/journal"
	"raftplayground/session/timeline"
)

// Run is a session's run, replayed from its journal.
type Run struct {
	Timeline      *timeline.Timeline
	Speed         float64     // speed of the clock; 0 if unknown
	Pace          bool        // as in Mark
	Fresh         bool        // as in Mark
	RestartReason string      // why the run was restarted; empty if it was not
	Restarted     bool        // the restart happened in this replay, so the run is not the one that was saved
	Lesson        *LessonStep // nil if there is no lesson
}

// Replay implements Session.
func (k *session) Replay(ctx context.Context, rebuild func(timeline.Tree) (*timeline.Timeline, error)) (Run, error) {
	past := k.past
	k.past = nil
	r, err := k.replay(past, rebuild)
	switch {
	case err == nil:
		return r, nil
	case Lost(err):
	case ctx.Err() != nil:
		err = ctx.Err()
	case errors.Is(err, errLater):
		err = &DamagedError{err.Error(), true}
	default:
		return r, k.setAside(err)
	}
	k.Release()
	return r, err
}

func (k *session) replay(c *journal.Contents, rebuild func(timeline.Tree) (*timeline.Timeline, error)) (r Run, err error) {
	defer func() { // a panic is caused by this journal, and is handled like other errors in it
		if fault := recover(); fault != nil {
			k.store.options.Log.Error("panic while replaying a session", "session", journal.Short(k.name), "fault", fault, "stack", string(debug.Stack()))
			err = fmt.Errorf("panic during the replay: %v", fault)
		}
	}()
	h, err := historyOf(c.Header, c.Records)
	if err != nil {
		return r, err
	}
	r.Fresh = c.Reached() == 0 && c.Mark == nil
	if at := markIn(c); at != nil {
		h.applyMark(*at)
		k.marked, r.Fresh = *at, at.Fresh
		r.Speed, r.Pace = at.clock()
	} else if before := lastMark(c); before != nil { // its position is outdated, and its clock may go on
		r.Fresh = before.Fresh
		r.Speed, r.Pace = before.clock()
	}
	kept := keyframeIn(c)
	if r.Timeline, err = rebuild(h.tree); err == nil && kept != nil && c.Keyframe.At == c.Reached() && kept.mark == k.marked {
		if kept.Shown != nil {
			k.saved, k.savedCard = kept.mark, kept.Shown.Lesson.card()
		}
		if kept.Hash != r.Timeline.Cluster().Hash() {
			r.Restarted = true
			r.Timeline, err = k.restart(&h, kept, rebuild)
		}
	}
	r.RestartReason, r.Lesson = h.why, h.lesson
	return r, err
}

// restart continues the session from its last stored state, because its records lead to another state now. The old records stay in the journal and are ignored from now on.
func (k *session) restart(h *history, kept *keyframe, rebuild func(timeline.Tree) (*timeline.Timeline, error)) (*timeline.Timeline, error) {
	reached := h.reached()
	if kept.Shown != nil && kept.Shown.Lesson != nil {
		reached = merged(reached, kept.Shown.Lesson.Reached)
	}
	err := h.begin(kept.Next)
	var run *timeline.Timeline
	if err == nil {
		run, err = rebuild(h.tree)
	}
	if err != nil {
		return nil, fmt.Errorf("restarting the run: %w", err)
	}
	h.why = restartHash
	records := restartRecords(h.beginning)
	if h.lesson != nil {
		h.lesson = h.lesson.restarted(reached)
		records = append(records, Lesson(*h.lesson))
	}
	k.store.options.Log.Warn("run restarted from its last stored state", "session", journal.Short(k.name), "why", h.why)
	return run, k.append(records...)
}
