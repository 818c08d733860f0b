// Package certificate reads and writes certificates: what a learner takes home from a lesson. A certificate is a file that any
// browser shows. It contains the runs in which the learner reached the lesson's goals, and only replaying these runs proves
// anything; the rest of the file is not trusted.
package certificate

import (
	"context"
	"errors"
	"fmt"
	"time"

	"raftplayground/internal/budget"
	"raftplayground/internal/text/usertext"
	"raftplayground/lesson"
	"raftplayground/raft"
	"raftplayground/raft/sim"
	"raftplayground/web/moment"
)

const (
	// MaxName bounds the name on a certificate, in characters.
	MaxName = 80
	// MaxRuns bounds the number of runs: lessons have a handful of steps.
	MaxRuns = 64
	// MaxData bounds the size of the encoded data, in bytes.
	MaxData = 1 << 20
)

// Certificate is the data in a certificate's file.
type Certificate struct {
	Engine  int       `json:"engine"`            // the latest engine of the program that made it; each run names its own
	Program string    `json:"program,omitempty"` // the playground's version
	Name    string    `json:"name"`              // as the learner typed it
	Lesson  string    `json:"lesson"`
	Made    time.Time `json:"made"`
	Runs    []Run     `json:"runs"`
}

// Run is a run in which the learner worked on a step of the lesson.
type Run struct {
	Step  string      `json:"step"`
	Began raft.Micros `json:"began"`          // when the step began, in the run's time
	Done  int         `json:"done,omitempty"` // how many of the run's actions belong to earlier steps; actions before Began always do
	Of    string      `json:"of"`             // identifies the session: equal for all runs of one session, and only for them
	Run   string      `json:"run"`            // as encoded by package moment
}

// Proof is the result of replaying a certificate's runs.
type Proof struct {
	Lesson *lesson.Lesson
	Steps  []Step
	Worth  []Run // the runs that reach a goal that no earlier run reaches
	Failed []Failure
	// Last is the cluster at the end of the last run that reached a goal; nil if none did.
	Last *sim.Cluster
	// marks identify certificates with the same runs: see Copies.
	marks []string
}

// Step is a step of the lesson, with the goals that learners see.
type Step struct {
	ID    string
	Goals []Goal
}

// Goal is a goal of a step. At is when it was reached, in the time of that run's cluster.
type Goal struct {
	ID      string
	Reached bool
	At      raft.Micros
}

// Failure is a run that proves nothing, and why.
type Failure struct {
	Step string
	Err  error
}

// Errors of Prove.
var (
	ErrNewer    = errors.New("this certificate is from a newer version of the playground; upgrade to verify it")
	ErrNoLesson = errors.New("the lesson is not installed")
	// ErrAltered means that the replayed run differs from the saved one.
	ErrAltered = errors.New("the certificate has been modified")
)

// Lessons looks up lessons.
type Lessons interface {
	// Lesson returns the lesson with this name; nil if there is none.
	Lesson(name string) *lesson.Lesson
}

// Prove replays the runs and checks the lesson's goals.
func (c *Certificate) Prove(lessons Lessons) (*Proof, error) {
	return c.ProveContext(context.Background(), lessons)
}

// ProveContext is like Prove. It also fails when ctx ends or the server's work budget in ctx is used up.
func (c *Certificate) ProveContext(ctx context.Context, lessons Lessons) (*Proof, error) {
	if c.Engine > sim.EngineVersion {
		return nil, fmt.Errorf("%w: %s", ErrNewer, usertext.Line(c.Program, 40))
	}
	l := lessons.Lesson(c.Lesson)
	if l == nil {
		return nil, fmt.Errorf("%w: %s", ErrNoLesson, usertext.Line(c.Lesson, 64))
	}
	p := &Proof{Lesson: l}
	for _, s := range l.Steps {
		step := Step{ID: s.ID}
		for _, g := range s.Goals {
			if !g.Hidden {
				step.Goals = append(step.Goals, Goal{ID: g.ID})
			}
		}
		p.Steps = append(p.Steps, step)
	}
	for i := range p.Steps {
		for _, r := range c.Runs {
			if r.Step == p.Steps[i].ID {
				p.replay(ctx, &p.Steps[i], r)
			}
			if err := budget.From(ctx).Err(); err != nil {
				return nil, err
			}
		}
	}
	for _, r := range c.Runs {
		if l.Step(r.Step) == nil {
			p.Failed = append(p.Failed, Failure{usertext.Line(r.Step, 64), errors.New("the lesson has no such step")})
		}
	}
	return p, nil
}

// replay adds the goals that one run reaches in a step.
func (p *Proof) replay(ctx context.Context, step *Step, r Run) {
	run, err := moment.UnpackContext(ctx, r.Run)
	var result lesson.Replayed
	if err == nil {
		result, err = p.Lesson.ReplayContext(ctx, p.Lesson.Step(step.ID), r.Began, r.Done, run)
	}
	if err != nil {
		if !errors.Is(err, lesson.ErrOtherStart) {
			err = fmt.Errorf("%w (%w)", ErrAltered, err)
		}
		p.Failed = append(p.Failed, Failure{step.ID, err})
		return
	}
	worth := false
	for _, reached := range result.Reached {
		for i := range step.Goals {
			if g := &step.Goals[i]; g.ID == reached.Goal && !g.Reached {
				g.Reached, g.At, worth = true, reached.At, true
			}
		}
	}
	if worth {
		p.Worth, p.Last = append(p.Worth, r), result.Cluster
	}
	p.marks = append(p.marks, marksOf(r, result)...)
}

// Count returns how many goals were reached, and how many there are.
func (p *Proof) Count() (reached, of int) {
	for _, s := range p.Steps {
		for _, g := range s.Goals {
			of++
			if g.Reached {
				reached++
			}
		}
	}
	return reached, of
}
