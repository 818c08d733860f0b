package lti

import (
	"context"
	"errors"
	"strings"
	"time"

	"raftplayground/internal/homework/assignment"
	"raftplayground/internal/homework/learner"
)

// link connects an activity on a platform, which LTI calls a resource link, to its assignment. A copy of an activity is another link.
type link struct {
	Platform string `json:"platform"`
	LineItem string `json:"lineItem,omitempty"`
	// Choice is the last value of choiceParameter that has been dealt with.
	Choice string `json:"choice,omitempty"`
	// Key is stored so that every teacher of the course can open the results.
	Key assignment.Key `json:"key,omitempty"`
	// Copied means that the assignment began as a copy, without the original's deadline.
	Copied bool `json:"copied,omitempty"`
	// Ignored means that Choice couldn't be applied, because it would have changed the kind of grading after students had joined.
	Ignored bool `json:"ignored,omitempty"`
}

func linkKey(id string) string { return "lti.link." + id }

// linkOfKey holds the ID of an assignment's link.
func linkOfKey(assignmentID string) string { return linkOfPrefix + "." + assignmentID }

const linkOfPrefix = "lti.assignment"

// activityExpiry is about four years from now. It changes only once a month, so that most launches write nothing.
func (t *Tool) activityExpiry() time.Time {
	const month = 30 * 24 * time.Hour
	return t.now().Truncate(month).Add(50 * month)
}

func (l *Launch) course() string { return l.scoped(l.claims.Context.ID) }

// Destination is where a launch leads. One of Ticket, Key and Code is set.
type Destination struct {
	Ticket     string         // opens the form in which a teacher chooses the content; see Tool.Setup
	Key        assignment.Key // opens the results
	Code       learner.Code   // opens a student's own page
	Assignment string
}

// Open decides where a launch leads. It creates the assignment and enrolls the student if that is needed.
func (t *Tool) Open(ctx context.Context, l *Launch) (Destination, error) {
	role := l.role()
	if l.claims.Type == deepLinkMessage {
		if role < designer && len(l.claims.Roles) > 0 { // the roles are optional here: the platform decides who may add content
			return Destination{}, refuse(NoRole, "only teachers can choose content, but the roles are %.500q", strings.Join(l.claims.Roles, " "))
		}
		return t.startSetup(ctx, l, "")
	}
	if role != student && role != teacher {
		return Destination{}, refuse(NoRole, "the roles are %.500q", strings.Join(l.claims.Roles, " "))
	}
	id := l.scoped(l.claims.Context.ID, l.claims.Link.ID)
	current, a, err := t.resolve(ctx, l, id)
	switch {
	case err != nil:
		return Destination{}, err
	case a == nil && role == teacher:
		return t.startSetup(ctx, l, id)
	case a == nil:
		return Destination{}, refuse(NotReady, "the activity has no assignment, or its assignment has been deleted")
	case role == teacher:
		return Destination{Key: current.Key, Assignment: a.ID}, nil
	}
	code, err := t.enroll(ctx, a.ID, l)
	return Destination{Code: code, Assignment: a.ID}, err
}

// linked returns a link and its assignment. The assignment is nil if there is none.
func (t *Tool) linked(ctx context.Context, id string) (link, *assignment.Assignment, error) {
	current, err := load[link](ctx, t.records, linkKey(id))
	if err != nil || current.Key == "" {
		return current, nil, err
	}
	a, err := t.assignments.ByKey(ctx, current.Key)
	if errors.Is(err, assignment.ErrUnknown) {
		err = nil
	}
	return current, a, err
}

// resolve brings a link up to date with a launch, and returns it with its assignment, if there is one.
func (t *Tool) resolve(ctx context.Context, l *Launch, id string) (link, *assignment.Assignment, error) {
	current, err := update(ctx, t.records, linkKey(id), t.activityExpiry(), func(stored *link) error {
		if stored.Platform = l.platform.id(); l.lineItem() != "" {
			stored.LineItem = l.lineItem()
		}
		return nil
	})
	if err != nil {
		return current, nil, err
	}
	if chosen := l.custom(choiceParameter); chosen != "" && chosen != current.Choice {
		if err := t.applyChoice(ctx, l, id, chosen); err != nil {
			return current, nil, err
		}
	}
	return t.linked(ctx, id)
}

// maxUses bounds choice.Uses.
const maxUses = 1000

// applyChoice creates an activity's assignment or, if the teacher has chosen again, changes its settings.
func (t *Tool) applyChoice(ctx context.Context, l *Launch, id, chosen string) error {
	t.creating.Lock()
	defer t.creating.Unlock()
	old, a, err := t.linked(ctx, id)
	if err != nil || old.Choice == chosen {
		return err
	}
	c, err := load[choice](ctx, t.records, choiceKey(chosen))
	if err != nil || c.Course == "" { // the course comes from another server, so a teacher must choose again
		return err
	}
	next := old
	next.Choice, next.Ignored = chosen, false
	if a == nil {
		settings, err := t.settingsFor(ctx, l, c)
		if err != nil {
			return err
		}
		// With the deadline of last semester's course, or of last week's activity, all work would be late.
		duplicate := c.Uses[l.course()] != ""
		if next.Copied = l.course() != c.Course || duplicate && settings.Due.Before(t.now()); next.Copied {
			settings.Due = time.Time{}
		}
		if _, a, err = t.attach(ctx, id, old, next, settings); err != nil || a == nil {
			return err
		}
	} else {
		err := t.assignments.Change(ctx, a.ID, c.Settings)
		if next.Ignored = errors.Is(err, assignment.ErrGradingFixed); err != nil && !next.Ignored {
			return err
		}
		next.Copied = next.Copied && next.Ignored
		if _, err := t.swapLink(ctx, id, old, next); err != nil {
			return err
		}
	}
	_, err = update(ctx, t.records, choiceKey(chosen), t.activityExpiry(), func(c *choice) error {
		if c.Uses == nil {
			c.Uses = map[string]string{}
		}
		if c.Uses[l.course()] == "" && len(c.Uses) < maxUses {
			c.Uses[l.course()] = a.ID
		}
		return nil
	})
	return err
}

// settingsFor returns the settings of a new assignment. A copy gets the current settings of the nearest original that still exists.
func (t *Tool) settingsFor(ctx context.Context, l *Launch, c choice) (assignment.Settings, error) {
	courses := []string{l.course()}
	for earlier := range strings.SplitSeq(l.custom(historyParameter), ",") {
		courses = append(courses, l.scoped(strings.TrimSpace(earlier)))
	}
	for _, course := range append(courses, c.Course) {
		if c.Uses[course] == "" {
			continue
		}
		switch original, err := t.assignments.ByID(ctx, c.Uses[course]); {
		case err == nil:
			return original.Settings, nil
		case !errors.Is(err, assignment.ErrUnknown):
			return c.Settings, err
		}
	}
	return c.Settings, nil
}

// attach creates an assignment and stores it in a link. If another replica was faster, it returns that replica's link and no assignment.
func (t *Tool) attach(ctx context.Context, id string, old, next link, settings assignment.Settings) (_ link, a *assignment.Assignment, err error) {
	settings.Platform = true
	if next.Key, err = t.assignments.Create(ctx, settings); err != nil {
		return old, nil, err
	}
	if a, err = t.assignments.ByKey(ctx, next.Key); err != nil {
		return old, nil, err
	}
	_, err = update(ctx, t.records, linkOfKey(a.ID), time.Time{}, func(stored *string) error {
		*stored = id
		return nil
	})
	if err != nil {
		return old, nil, err
	}
	current, err := t.swapLink(ctx, id, old, next)
	if err == nil && current.Key != next.Key {
		return current, nil, t.assignments.Delete(ctx, a.ID)
	}
	return current, a, err
}

// swapLink replaces a link unless it has got another assignment since old was read, and returns what is stored.
func (t *Tool) swapLink(ctx context.Context, id string, old, next link) (link, error) {
	return update(ctx, t.records, linkKey(id), t.activityExpiry(), func(stored *link) error {
		if stored.Key == old.Key {
			next.LineItem = stored.LineItem
			*stored = next
		}
		return nil
	})
}

// linkOf returns an assignment's link, or the zero value if it has none.
func (t *Tool) linkOf(ctx context.Context, assignmentID string) (link, error) {
	id, err := load[string](ctx, t.records, linkOfKey(assignmentID))
	if err != nil || id == "" {
		return link{}, err
	}
	return load[link](ctx, t.records, linkKey(id))
}
