package assignment

import (
	"context"
	"errors"
	"slices"
	"time"

	"raftplayground/internal/homework/gradebook"
	"raftplayground/internal/homework/learner"
	"raftplayground/internal/store/records"
)

// CheckIdentifier returns ErrNotOnRoster or ErrTaken if a student who joins with this identifier is probably making a mistake.
func (s *Store) CheckIdentifier(ctx context.Context, a *Assignment, identifier string) error {
	roster, err := s.Roster(ctx, a.ID)
	if err != nil {
		return err
	}
	aliases := []string{identifier}
	if len(roster) > 0 {
		i, listed := roster.index()[gradebook.MatchKey(identifier)]
		if !listed {
			return ErrNotOnRoster
		}
		aliases = roster[i].Identifiers()
	}
	for _, alias := range aliases {
		key := gradebook.MatchKey(alias)
		if slices.ContainsFunc(a.Students, func(s Student) bool { return gradebook.MatchKey(s.Identifier) == key }) {
			return ErrTaken
		}
	}
	return nil
}

// Join adds a student with no work, and returns their personal code.
func (s *Store) Join(ctx context.Context, id, name, identifier string) (learner.Code, error) {
	enrolled, code, err := s.learners.Enroll(ctx, id)
	if err != nil {
		return "", err
	}
	err = s.update(ctx, id, func(a *storedAssignment) error {
		if a.Student(enrolled) != nil {
			return nil
		}
		if len(a.Students) >= MaxStudents {
			return ErrFull
		}
		a.Students = append(a.Students, Student{enrolled, name, identifier, time.Now().Truncate(time.Second)})
		return nil
	})
	if errors.Is(err, records.ErrTooLarge) {
		err = ErrFull
	}
	if err != nil { // nobody has seen the code, and an enrolled learner never expires
		return "", errors.Join(err, s.learners.Delete(context.WithoutCancel(ctx), enrolled))
	}
	return code, nil
}

// ByCode returns the student who has this personal code, with their work.
func (s *Store) ByCode(ctx context.Context, a *Assignment, code learner.Code) (*Student, *learner.Record, error) {
	work, err := s.learners.ByCode(ctx, code)
	if errors.Is(err, learner.ErrUnknown) {
		return nil, nil, ErrNoStudent
	}
	if err != nil {
		return nil, nil, err
	}
	student := a.Student(work.ID)
	if student == nil {
		return nil, nil, ErrNoStudent
	}
	return student, work, nil
}

// Work returns a student's work.
func (s *Store) Work(ctx context.Context, a *Assignment, id learner.ID) (*learner.Record, error) {
	if a.Student(id) == nil {
		return nil, ErrNoStudent
	}
	work, err := s.learners.Get(ctx, id)
	if errors.Is(err, learner.ErrUnknown) || err == nil && work.ID != id { // a removal or a merge was interrupted
		return nil, ErrNoStudent
	}
	return work, err
}

// Rename corrects a student's name and identifier.
func (s *Store) Rename(ctx context.Context, a *Assignment, id learner.ID, name, identifier string) error {
	return s.update(ctx, a.ID, func(a *storedAssignment) error {
		student := a.Student(id)
		if student == nil {
			return ErrNoStudent
		}
		student.Name, student.Identifier = name, identifier
		return nil
	})
}

// Reissue gives a student a new personal code. Their previous codes stop working.
func (s *Store) Reissue(ctx context.Context, a *Assignment, id learner.ID) (learner.Code, error) {
	if _, err := s.Work(ctx, a, id); err != nil {
		return "", err
	}
	return s.learners.Reissue(ctx, id)
}

// Merge adds the work of from to into, and removes from. The codes of both then lead to into.
func (s *Store) Merge(ctx context.Context, a *Assignment, into, from learner.ID) error {
	if into == from || a.Student(into) == nil || a.Student(from) == nil {
		return ErrNoStudent
	}
	if err := s.learners.Merge(ctx, into, from); err != nil {
		return err
	}
	return s.unlist(ctx, a.ID, from)
}

// Remove deletes a student and their work.
func (s *Store) Remove(ctx context.Context, a *Assignment, id learner.ID) error {
	if _, err := s.Work(ctx, a, id); err != nil {
		return err
	}
	if err := s.learners.Delete(ctx, id); err != nil {
		return err
	}
	return s.unlist(ctx, a.ID, id)
}

func (s *Store) unlist(ctx context.Context, id string, student learner.ID) error {
	return s.update(ctx, id, func(a *storedAssignment) error {
		a.Students = slices.DeleteFunc(a.Students, func(s Student) bool { return s.Learner == student })
		return nil
	})
}

// allWork returns the work of each student, or nil for one whose removal or merge was interrupted.
func (s *Store) allWork(ctx context.Context, a *Assignment) ([]*learner.Record, error) {
	ids := make([]learner.ID, len(a.Students))
	for i, student := range a.Students {
		ids[i] = student.Learner
	}
	all, err := s.learners.GetAll(ctx, ids)
	for i, work := range all {
		if work != nil && work.ID != ids[i] {
			all[i] = nil
		}
	}
	return all, err
}
