package assignment

import (
	"context"
	"slices"
	"time"

	"raftplayground/internal/homework/rubric"
	"raftplayground/lesson"
)

// Library looks up the lessons as they are now.
type Library interface {
	// Lesson returns the lesson with this name, or nil.
	Lesson(name string) *lesson.Lesson
}

// Rubric returns the rubric of one of the assignment's lessons, or nil.
func (a *Assignment) Rubric(lesson string) *rubric.Rubric {
	if i := slices.IndexFunc(a.Rubrics, func(r rubric.Rubric) bool { return r.Lesson == lesson }); i >= 0 {
		return &a.Rubrics[i]
	}
	return nil
}

// resolve gives the assignment one rubric for each lesson, and adds the lessons that assigned steps have moved to. It
// reports whether it had to take a rubric from a lesson as it is now. That rubric must be stored before the lesson
// changes.
func (s *Store) resolve(a *Assignment) (taken bool) {
	var all []rubric.Rubric
	for _, name := range a.Lessons {
		r := rubric.Rubric{Lesson: name, Assumed: true}
		if stored := a.Rubric(name); stored != nil && (len(stored.Steps) > 0 || !stored.Assumed) {
			r = *stored
		} else if earlier := rubric.Earlier(name, ""); earlier != nil && !a.Grading.Correctness { // format 1 has no rubrics
			r = earlier[0]
		} else if l := s.library.Lesson(name); l != nil {
			r.Steps, r.Assumed, taken = a.RubricOf(l).Steps, !a.Grading.Correctness, true
		}
		for i, part := range r.Split() {
			if i == 0 || !slices.Contains(a.Lessons, part.Lesson) {
				all = append(all, part)
			}
		}
	}
	a.Rubrics, a.Lessons = all, nil
	for _, r := range all {
		a.Lessons = append(a.Lessons, r.Lesson)
	}
	return taken
}

// assign replaces the settings. Lessons that stay keep their rubrics, and added ones are assigned as they are now.
func (s *Store) assign(a *Assignment, settings Settings) {
	var all []rubric.Rubric
	for _, name := range settings.Lessons {
		if kept := a.Rubric(name); kept != nil {
			all = append(all, *kept)
		} else if l := s.library.Lesson(name); l != nil {
			all = append(all, settings.RubricOf(l))
		}
	}
	a.Settings, a.Rubrics = settings, all
	s.assignExercises(a)
}

// edit makes a change that the teacher has asked for.
func (s *Store) edit(ctx context.Context, id string, change func(*Assignment) error) error {
	return s.update(ctx, id, func(a *storedAssignment) error {
		s.resolve(&a.Assignment)
		a.Edited = time.Now()
		return change(&a.Assignment)
	})
}

// Excuse stops requiring those of a lesson's goals that can no longer be reached. Students who have them keep them.
func (s *Store) Excuse(ctx context.Context, id, name string) error {
	return s.edit(ctx, id, func(a *Assignment) error {
		r := a.Rubric(name)
		if r == nil || len(r.Steps) == 0 {
			return ErrNoLesson
		}
		*r = r.Excuse(s.library.Lesson(name))
		return nil
	})
}

// Reassign grades a lesson as it is now. That can lower grades.
func (s *Store) Reassign(ctx context.Context, id, name string) error {
	return s.edit(ctx, id, func(a *Assignment) error {
		r, l := a.Rubric(name), s.library.Lesson(name)
		if r == nil || l == nil {
			return ErrNoLesson
		}
		*r = a.RubricOf(l)
		return nil
	})
}

// Find returns the lesson with this name, or nil.
func Find(lessons []*lesson.Lesson, name string) *lesson.Lesson {
	if i := slices.IndexFunc(lessons, func(l *lesson.Lesson) bool { return l.Name == name }); i >= 0 {
		return lessons[i]
	}
	return nil
}
