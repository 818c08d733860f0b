package lti

import (
	"context"
	"errors"
	"time"

	"raftplayground/internal/homework/assignment"
	"raftplayground/internal/homework/learner"
	"raftplayground/internal/store/records"
)

// user is a platform's user as a student of one assignment. The code is stored so that every launch opens the same work.
type user struct {
	Learner learner.ID   `json:"learner"`
	Code    learner.Code `json:"code"`
}

func usersPrefix(assignmentID string) string { return "lti.user." + assignmentID }
func userKey(assignmentID, subject string) string {
	return usersPrefix(assignmentID) + "." + digest(subject)
}

// enrolling marks the context of writes that can't change anyone's grade.
type enrolling struct{}

// enroll returns the personal code of the user who has launched an assignment, and adds them to it if they are new or were removed.
func (t *Tool) enroll(ctx context.Context, assignmentID string, l *Launch) (learner.Code, error) {
	// A reload in the middle of this must not leave a second entry behind.
	ctx, cancel := context.WithTimeout(context.WithValue(context.WithoutCancel(ctx), enrolling{}, true), time.Minute)
	defer cancel()
	key := userKey(assignmentID, l.claims.Subject)
	old, err := load[user](ctx, t.records, key)
	if err != nil {
		return "", err
	}
	a, err := t.assignments.ByID(ctx, assignmentID) // after the user, or it might not list them yet
	if err != nil {
		return "", err
	}
	next := old
	// Lost work is an error. Starting again would send a lower grade, so the teacher has to allow it.
	switch _, err = t.assignments.Work(ctx, a, old.Learner); {
	case errors.Is(err, assignment.ErrNoStudent):
		a, next, err = t.join(ctx, assignmentID, l)
	case err == nil:
		if _, _, err = t.assignments.ByCode(ctx, a, old.Code); errors.Is(err, assignment.ErrNoStudent) { // the teacher has revoked it
			next.Code, err = t.assignments.Reissue(ctx, a, old.Learner)
		}
	}
	if err == nil {
		err = t.prepareDelivery(ctx, deliveryKey(assignmentID, next.Learner), l.claims.Subject)
	}
	if err != nil || next == old {
		return old.Code, err
	}
	current, err := update(ctx, t.records, key, time.Time{}, func(stored *user) error {
		if *stored == old || *stored == (user{}) {
			*stored = next
		}
		return nil
	})
	if err == nil && current.Learner != next.Learner { // the user has launched twice at once
		err = errors.Join(t.assignments.Remove(ctx, a, next.Learner), t.records.Delete(ctx, deliveryKey(a.ID, next.Learner)))
	}
	return current.Code, err
}

// join adds a student, and returns the assignment that lists them.
func (t *Tool) join(ctx context.Context, assignmentID string, l *Launch) (*assignment.Assignment, user, error) {
	name, identifier := l.person()
	code, err := t.assignments.Join(ctx, assignmentID, name, identifier)
	if err != nil {
		return nil, user{}, err
	}
	a, err := t.assignments.ByID(ctx, assignmentID)
	if err != nil {
		return nil, user{}, err
	}
	joined, _, err := t.assignments.ByCode(ctx, a, code)
	if err != nil {
		return nil, user{}, err
	}
	return a, user{joined.Learner, code}, nil
}

// prepareDelivery stores whose grade a delivery is, unless it already says so.
func (t *Tool) prepareDelivery(ctx context.Context, key, subject string) error {
	if _, err := load[delivery](ctx, t.records, key); errors.Is(err, records.ErrDamaged) {
		if err := t.records.Delete(ctx, key); err != nil {
			return err
		}
	}
	_, err := update(ctx, t.records, key, time.Time{}, func(d *delivery) error {
		d.User = subject
		return nil
	})
	return err
}

var errRejoined = errors.New("the user has joined again")

// forgetStudent deletes what is stored about a student whom the teacher has removed.
func (t *Tool) forgetStudent(ctx context.Context, assignmentID string, id learner.ID, subject string) error {
	// Deleting isn't conditional, so the record is emptied and left to expire.
	_, err := update(ctx, t.records, userKey(assignmentID, subject), t.now(), func(stored *user) error {
		if stored.Learner != id {
			return errRejoined
		}
		*stored = user{}
		return nil
	})
	if err != nil && !errors.Is(err, errRejoined) {
		return err
	}
	return t.records.Delete(ctx, deliveryKey(assignmentID, id))
}

// forgetAssignment deletes what is stored about a deleted assignment's students. Its link stays, so that a student's launch
// doesn't create the assignment again.
func (t *Tool) forgetAssignment(ctx context.Context, id string) error {
	for _, prefix := range []string{usersPrefix(id), deliveriesPrefix(id)} {
		keys, err := t.records.Keys(ctx, prefix)
		if err != nil {
			return err
		}
		for _, key := range keys {
			if err := t.records.Delete(ctx, key); err != nil {
				return err
			}
		}
	}
	return t.records.Delete(ctx, linkOfKey(id))
}
