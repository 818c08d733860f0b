package progress

import (
	"context"
	"errors"
	"time"

	"raftplayground/internal/homework/assignment"
	"raftplayground/internal/homework/learner"
	"raftplayground/lesson"
)

type assignmentReply struct {
	Title   string   `json:"title"`
	Lessons []string `json:"lessons"`
}

// standingReply says where a student stands in an assigned lesson.
type standingReply struct {
	// Next is the step that the student continues with.
	Next      string               `json:"next"`
	Shortfall assignment.Shortfall `json:"shortfall,omitempty"`
}

// addAssignment describes an enrolled learner's assignment in a reply, unless the assignment is gone.
func (h *Handlers) addAssignment(ctx context.Context, out *reply, record *learner.Record) error {
	a, err := h.Assignments.ByID(ctx, record.Group)
	if errors.Is(err, assignment.ErrUnknown) || errors.Is(err, assignment.ErrTrashed) {
		return nil
	}
	if err != nil {
		return err
	}
	out.Assignment = &assignmentReply{a.Title, a.Lessons}
	if student := a.Student(record.ID); student != nil {
		out.Standing = h.standingIn(a, *student, record)
	}
	return nil
}

func (h *Handlers) standingIn(a *assignment.Assignment, student assignment.Student, record *learner.Record) map[string]standingReply {
	var lessons []*lesson.Lesson
	for _, name := range a.Lessons {
		if l := h.Course.Lesson(name); l != nil {
			lessons = append(lessons, l)
		}
	}
	entry := a.Grade(student, record, lessons)
	standing := map[string]standingReply{}
	for i, r := range a.Rubrics {
		if l := assignment.Find(lessons, r.Lesson); l != nil {
			standing[l.Name] = standingReply{Next: record.NextStep(l).ID, Shortfall: a.Shortfall(entry, i, time.Now())}
		}
	}
	return standing
}
