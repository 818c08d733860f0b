package assignment

import (
	"context"
	"errors"
	"log/slog"
	"strings"

	"raftplayground/internal/homework/learner"
	"raftplayground/lesson"
)

// StartRecheck calls Recheck once, in the background, and logs the result. stop waits until it has ended.
func (s *Store) StartRecheck(log *slog.Logger) (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() {
		defer close(done)
		credited, err := s.Recheck(ctx)
		if credited > 0 {
			log.Info("credited goals that students' stored runs had reached", "goals", credited)
		}
		if err != nil && ctx.Err() == nil {
			log.Warn("rechecking students' stored runs failed, will retry at the next start", "error", err)
		}
	}()
	return func() {
		cancel()
		<-done
	}
}

// Recheck calls learner.Store.Recheck for the students of all assignments, and returns how many goals it credited.
func (s *Store) Recheck(ctx context.Context) (credited int, err error) {
	keys, err := s.records.Keys(ctx, assignmentPrefix)
	errs := []error{err}
	for _, key := range keys {
		if ctx.Err() != nil {
			return credited, ctx.Err()
		}
		n, err := s.recheckOne(ctx, strings.TrimPrefix(key, assignmentPrefix+"."))
		credited += n
		errs = append(errs, err)
	}
	return credited, errors.Join(errs...)
}

func (s *Store) recheckOne(ctx context.Context, id string) (credited int, err error) {
	a, err := s.ByID(ctx, id)
	if errors.Is(err, ErrUnknown) || errors.Is(err, ErrTrashed) {
		return 0, nil
	}
	if err != nil {
		return 0, err
	}
	suspect := make([][]*lesson.Lesson, len(a.Students))
	err = s.eachWork(ctx, a.Students, func(i int, work *learner.Record, err error) {
		if err != nil { // the results page reports such a record
			return
		}
		for _, name := range a.Lessons {
			if l := s.library.Lesson(name); l != nil && work.MayLackCredit(l) {
				suspect[i] = append(suspect[i], l)
			}
		}
	})
	if err != nil {
		return 0, err
	}
	for i, student := range a.Students {
		for _, l := range suspect[i] {
			n, err := s.learners.Recheck(ctx, student.Learner, l)
			if err != nil && !learner.IsLost(err) {
				return credited, err
			}
			credited += n
		}
	}
	return credited, nil
}
