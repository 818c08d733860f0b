package lti

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"net/url"
	"strings"
	"time"

	"raftplayground/internal/homework/assignment"
	"raftplayground/internal/homework/gradebook"
	"raftplayground/internal/homework/learner"
	"raftplayground/internal/store/records"
	"raftplayground/lesson"
)

// There is no queue of grades that could be lost. A grade is unsent for as long as the student's work gives a different score
// than the platform has confirmed, and both are in the record store.

// score is what a gradebook shows for a student.
type score struct {
	Grade    int    `json:"grade"`
	Done     bool   `json:"done,omitempty"`
	LineItem string `json:"lineItem"` // a digest
}

// delivery is the state of one student's grade on the platform.
type delivery struct {
	User string `json:"user"`
	// Sent is the last score that the platform has confirmed.
	Sent *score `json:"sent,omitempty"`
	// Stamp is the timestamp of the last attempt. Platforms ignore older ones, so a delayed request can't undo a newer grade.
	Stamp time.Time `json:"stamp,omitzero"`
	// Attempts counts the attempts since the last success. While it isn't 0, the platform may have any of their scores.
	Attempts int `json:"attempts,omitempty"`
	// Next is the earliest time for another attempt. It also keeps other replicas from sending at the same time.
	Next time.Time `json:"next,omitzero"`
	// Problem says why the last attempt failed. It is empty while an attempt is in flight.
	Problem string `json:"problem,omitempty"`
}

func deliveriesPrefix(assignmentID string) string { return "lti.grade." + assignmentID }
func deliveryKey(assignmentID string, id learner.ID) string {
	return deliveriesPrefix(assignmentID) + "." + string(id)
}

type storedDelivery struct {
	delivery
	record records.Record
}

// deliveries reads the deliveries of some students, or of all if ids is nil. It leaves out damaged ones, which a launch replaces.
func (t *Tool) deliveries(ctx context.Context, assignmentID string, ids []learner.ID) (_ map[learner.ID]storedDelivery, err error) {
	prefix := deliveriesPrefix(assignmentID)
	var keys []string
	if ids == nil {
		if keys, err = t.records.Keys(ctx, prefix); err != nil {
			return nil, err
		}
	}
	for _, id := range ids {
		keys = append(keys, deliveryKey(assignmentID, id))
	}
	found := map[learner.ID]storedDelivery{}
	for _, key := range keys {
		var d delivery
		r, err := t.records.Get(ctx, key)
		if err == nil {
			d, err = decode[delivery](r)
		}
		if err == nil {
			found[learner.ID(strings.TrimPrefix(key, prefix+"."))] = storedDelivery{d, r}
		} else if !errors.Is(err, records.ErrNotFound) && !errors.Is(err, records.ErrDamaged) {
			return nil, err
		}
	}
	return found, nil
}

// State says whether a student's grade is in the gradebook.
type State int

// The states of a grade.
const (
	NotStarted State = iota // there is no grade yet, which isn't the same as 0
	Delivered
	Waiting
	// Withheld means that the grade is unknown, or that it comes from a restored copy and is lower than the one in the gradebook.
	Withheld
)

func (d delivery) state(e assignment.Entry, lineItem string) (State, score) {
	s := score{e.Score.Grade(), e.Score.Done(), digest(lineItem)}
	switch {
	case e.Readable() && !e.Started:
		return NotStarted, s
	case e.Doubt != assignment.Known, e.Restored && d.Sent != nil && s.Grade < d.Sent.Grade:
		return Withheld, s
	case d.Attempts == 0 && d.Sent != nil && *d.Sent == s:
		return Delivered, s
	}
	return Waiting, s
}

// Status is what a teacher needs to know about an assignment's connection to the gradebook.
type Status struct {
	// Ungraded means that the platform has no gradebook column for the activity.
	Ungraded        bool
	Copied, Ignored bool // see link
	Delivered       int
	Missing         []Missing
}

// Missing is a grade that isn't in the gradebook.
type Missing struct {
	assignment.Entry
	State   State
	Problem string
	Next    time.Time
}

// Status compares an assignment's results with what the platform has confirmed.
func (t *Tool) Status(ctx context.Context, a *assignment.Assignment, results *assignment.Results) (Status, error) {
	current, err := t.linkOf(ctx, a.ID)
	status := Status{Ungraded: current.LineItem == "", Copied: current.Copied, Ignored: current.Ignored}
	if err != nil || status.Ungraded {
		return status, err
	}
	stored, err := t.deliveries(ctx, a.ID, nil)
	for _, e := range entriesOf(results) {
		d, known := stored[e.Learner]
		if !known {
			d.Problem = "the student's ID on the platform can't be read, so the student must open the activity again"
		}
		switch state, _ := d.state(e, current.LineItem); state {
		case Delivered:
			status.Delivered++
		case Waiting, Withheld:
			status.Missing = append(status.Missing, Missing{e, state, d.Problem, d.Next})
		}
	}
	return status, err
}

func entriesOf(results *assignment.Results) (all []assignment.Entry) {
	for _, row := range results.Rows {
		all = append(all, row.Entries...)
	}
	return all
}

// grade returns the entries of some students, or of all if ids is nil. Students who have been removed are left out.
func (t *Tool) grade(ctx context.Context, a *assignment.Assignment, ids []learner.ID) (all []assignment.Entry, err error) {
	var lessons []*lesson.Lesson
	for _, name := range a.Lessons {
		if l := t.library.Lesson(name); l != nil {
			lessons = append(lessons, l)
		}
	}
	if ids == nil {
		results, err := t.assignments.Results(ctx, a, lessons, "en")
		if err != nil {
			return nil, err
		}
		return entriesOf(results), nil
	}
	for _, id := range ids {
		switch results, err := t.assignments.ResultsOf(ctx, a, lessons, id); {
		case err == nil:
			all = append(all, entriesOf(results)...)
		case !errors.Is(err, assignment.ErrNoStudent):
			return nil, err
		}
	}
	return all, nil
}

const (
	// firstRetry is longer than an attempt can take. The wait doubles after each failure, up to lastRetry.
	firstRetry = 3 * requestTimeout
	lastRetry  = 30 * time.Minute
	// minGap separates a student's timestamps. Moodle compares whole seconds.
	minGap = time.Second
)

// deliver makes one attempt to send a score. r is the record that held d, and must have been read before the score was computed:
// then a replica with an older score either loses the compare-and-swap or has the older timestamp. The result is the new state.
// down reports that the platform as a whole has failed, so other students' grades would fail too.
func (t *Tool) deliver(ctx context.Context, to link, r records.Record, d delivery, e assignment.Entry, s score) (_ delivery, down bool, err error) {
	now := t.now()
	stamp := now.UTC().Truncate(time.Millisecond)
	if earliest := d.Stamp.Add(minGap); stamp.Before(earliest) {
		stamp = earliest
	}
	d.Stamp, d.Next, d.Problem = stamp, now.Add(firstRetry), ""
	d.Attempts++
	if r.Value, err = encode(d); err == nil {
		err = t.records.Put(ctx, r)
	}
	if err != nil {
		return d, false, err
	}
	status, failure := t.postScore(ctx, to, d, s, e.Active)
	errSuperseded := errors.New("the student was removed, or a later attempt has started")
	result, err := update(context.WithoutCancel(ctx), t.records, r.Key, time.Time{}, func(stored *delivery) error {
		switch {
		case !stored.Stamp.Equal(stamp):
			return errSuperseded
		case failure == nil:
			stored.Sent, stored.Attempts, stored.Next = &s, 0, t.now().Add(minGap)
		default:
			stored.Problem, stored.Next = failure.Error(), t.now().Add(min(firstRetry<<min(d.Attempts-1, 10), lastRetry))
		}
		return nil
	})
	if errors.Is(err, errSuperseded) {
		return d, false, nil
	}
	return result, failure != nil && (status/100 != 4 || status == http.StatusTooManyRequests), err
}

// postScore calls the score service (Assignment and Grade Services, section 3.4). status is 0 if that service didn't reply.
func (t *Tool) postScore(ctx context.Context, to link, d delivery, s score, worked time.Time) (status int, err error) {
	p, err := t.platformByID(ctx, to.Platform)
	if err != nil {
		return 0, err
	}
	address, err := url.Parse(to.LineItem)
	if err != nil {
		return 0, refuse(Invalid, "the line item is malformed")
	}
	// Moodle's line items have a query string, so the path can't simply be appended.
	address.Path, address.RawPath = strings.TrimSuffix(address.Path, "/")+"/scores", strings.TrimSuffix(address.EscapedPath(), "/")+"/scores"
	const layout = "2006-01-02T15:04:05.000-07:00"
	progress := "InProgress"
	if s.Done {
		progress = "Completed"
	}
	body, err := json.Marshal(map[string]any{
		"userId": d.User, "timestamp": d.Stamp.Format(layout), "scoreGiven": s.Grade, "scoreMaximum": gradebook.MaxGrade,
		"activityProgress": progress, "gradingProgress": "FullyGraded",
		// Without this, Canvas would mark work as late because its grade was sent late.
		"submission": map[string]string{"submittedAt": worked.UTC().Format(layout)},
	})
	if err != nil {
		return 0, err
	}
	token, err := t.accessToken(ctx, p)
	if err != nil {
		return 0, err
	}
	c := request{what: "score service", url: address.String(), bearer: token, contentType: "application/vnd.ims.lis.v1.score+json", body: body}
	if status, err = t.call(ctx, p, c, nil); status == http.StatusUnauthorized {
		t.tokens.Delete(p.id())
	}
	return status, err
}
