package lti

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"sync"
	"time"

	"raftplayground/internal/homework/assignment"
	"raftplayground/internal/homework/learner"
	"raftplayground/internal/store/records"
)

const (
	// tick is how often due grades are sent. Changes within one tick are sent together.
	tick = time.Second
	// auditInterval is how often all grades are compared with the gradebooks. That finds those of a replica that has crashed,
	// and those that changed because a lesson did.
	auditInterval = lastRetry
	// maxRunning is how many assignments are handled at a time, so that one slow platform doesn't hold up the others.
	maxRunning = 8
)

// everyone stands for all students of an assignment.
const everyone learner.ID = ""

// A Sender keeps gradebooks up to date. Its schedule is only in memory, because an audit can always rebuild it.
type Sender struct {
	tool *Tool
	log  *slog.Logger

	mu      sync.Mutex
	due     map[string]map[learner.ID]time.Time // by assignment
	urgent  map[string]bool                     // assignments whose failed grades don't wait for their next retry
	running map[string]bool
	workers sync.WaitGroup
}

// NewSender returns a sender that watches the tool's records. It sends nothing until Start is called.
func NewSender(t *Tool, log *slog.Logger) *Sender {
	s := &Sender{tool: t, log: log, due: map[string]map[learner.ID]time.Time{}, urgent: map[string]bool{}, running: map[string]bool{}}
	t.records.Watch(func(ctx context.Context, r records.Record) {
		if ctx.Value(enrolling{}) != nil {
			return
		}
		if id, ok := learner.IDOf(r.Key); ok && r.Group != "" {
			s.schedule(r.Group, id, time.Time{})
		} else if id, ok := assignment.IDOf(r.Key); ok {
			s.schedule(id, everyone, time.Time{})
		}
	})
	return s
}

func (s *Sender) schedule(assignmentID string, id learner.ID, at time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.due[assignmentID] == nil {
		s.due[assignmentID] = map[learner.ID]time.Time{}
	}
	if earlier, ok := s.due[assignmentID][id]; !ok || at.Before(earlier) {
		s.due[assignmentID][id] = at
	}
}

// Retry sends an assignment's missing grades soon, without waiting for their next retry.
func (s *Sender) Retry(assignmentID string) {
	s.mu.Lock()
	s.urgent[assignmentID] = true
	s.mu.Unlock()
	s.schedule(assignmentID, everyone, time.Time{})
}

// Start sends grades in the background until stop is called. It begins with those that were missing when the server last stopped.
func (s *Sender) Start() (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	go func() {
		var nextAudit time.Time
		for ctx.Err() == nil {
			if now := s.tool.now(); !now.Before(nextAudit) {
				nextAudit = now.Add(auditInterval)
				if err := s.audit(ctx); err != nil {
					s.warn(ctx, "listing the assignments of course platforms failed, will retry", "error", err)
					nextAudit = now.Add(firstRetry)
				}
			}
			s.startDue(ctx)
			select {
			case <-time.After(tick):
			case <-ctx.Done():
			}
		}
	}()
	return cancel
}

func (s *Sender) warn(ctx context.Context, message string, args ...any) {
	if ctx.Err() == nil {
		s.log.Warn(message, args...)
	}
}

func (s *Sender) audit(ctx context.Context) error {
	keys, err := s.tool.records.Keys(ctx, linkOfPrefix)
	for _, key := range keys {
		s.Retry(strings.TrimPrefix(key, linkOfPrefix+"."))
	}
	return err
}

// startDue starts a worker for each assignment that has something due.
func (s *Sender) startDue(ctx context.Context) {
	s.mu.Lock()
	defer s.mu.Unlock()
	now := s.tool.now()
	for assignmentID, students := range s.due {
		if s.running[assignmentID] || len(s.running) >= maxRunning {
			continue
		}
		var ids []learner.ID
		all := false
		for id, at := range students {
			if !at.After(now) {
				ids, all = append(ids, id), all || id == everyone
				delete(students, id)
			}
		}
		if len(students) == 0 {
			delete(s.due, assignmentID)
		}
		if len(ids) == 0 {
			continue
		}
		urgent := all && s.urgent[assignmentID]
		if all {
			ids = nil
			delete(s.urgent, assignmentID)
		}
		s.running[assignmentID] = true
		s.workers.Go(func() {
			if err := s.send(ctx, assignmentID, ids, urgent); err != nil {
				s.warn(ctx, "preparing grades for a course platform failed, will retry", "error", err)
				s.schedule(assignmentID, everyone, s.tool.now().Add(firstRetry))
			}
			s.mu.Lock()
			defer s.mu.Unlock()
			delete(s.running, assignmentID)
		})
	}
}

// send delivers the grades of some students, or of all if ids is nil.
func (s *Sender) send(ctx context.Context, assignmentID string, ids []learner.ID, urgent bool) error {
	t := s.tool
	to, err := t.linkOf(ctx, assignmentID)
	if err != nil || to.Platform == "" {
		return err
	}
	stored, err := t.deliveries(ctx, assignmentID, ids)
	if err != nil {
		return err
	}
	a, err := t.assignments.ByID(ctx, assignmentID) // after the deliveries: see deliver
	if errors.Is(err, assignment.ErrUnknown) {
		return t.forgetAssignment(ctx, assignmentID)
	}
	if err != nil {
		return err
	}
	for id, d := range stored {
		if a.Student(id) == nil {
			if err := t.forgetStudent(ctx, a.ID, id, d.User); err != nil {
				return err
			}
		}
	}
	if to.LineItem == "" {
		return nil
	}
	entries, err := t.grade(ctx, a, ids)
	if err != nil {
		return err
	}
	var downUntil time.Time
	for _, e := range entries {
		d, known := stored[e.Learner]
		state, current := d.state(e, to.LineItem)
		switch {
		case !known:
		case e.Doubt == assignment.Unavailable:
			s.schedule(a.ID, e.Learner, t.now().Add(firstRetry))
		case state != Waiting:
		case !downUntil.IsZero():
			s.schedule(a.ID, e.Learner, downUntil)
		case t.now().Before(d.Next) && (!urgent || d.Problem == ""):
			s.schedule(a.ID, e.Learner, d.Next)
		default:
			result, down, err := t.deliver(ctx, to, d.record, d.delivery, e, current)
			if err != nil && !errors.Is(err, records.ErrConflict) {
				return err
			}
			next := t.now()
			if result.Problem != "" {
				next = result.Next
				s.warn(ctx, "sending a grade to a course platform failed, will retry", "platform", originOf(to.LineItem), "error", result.Problem)
			}
			if down {
				downUntil = t.now().Add(firstRetry)
			}
			s.schedule(a.ID, e.Learner, next) // also after a success, because another replica may have changed the grade meanwhile
		}
	}
	return nil
}
