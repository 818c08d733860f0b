package lti

import (
	"cmp"
	"context"
	"crypto/rand"
	"time"

	"raftplayground/internal/homework/assignment"
	"raftplayground/internal/homework/gradebook"
)

const (
	setupPurpose  = "setup link"
	setupLifetime = 2 * time.Hour

	// choiceParameter is the custom parameter that names an activity's choice. Platforms copy it along with the activity.
	choiceParameter = "raft_choice"
	// historyParameter lists the courses that a course was copied from, the most recent first.
	historyParameter = "raft_course_history"
)

// Setup is a teacher's permission to choose an activity's content. It travels in the URL of the form.
type Setup struct {
	Platform string `json:"p"`
	Course   string `json:"c"`

	// For Deep Linking:
	Deployment string  `json:"d,omitempty"`
	ReturnURL  string  `json:"r,omitempty"`
	Data       *string `json:"x,omitempty"`
	Ungraded   bool    `json:"u,omitempty"`

	// Link is set instead if the activity exists, but has no assignment.
	Link string `json:"l,omitempty"`

	// Origins are those of the platform.
	Origins []string `json:"-"`
}

func (t *Tool) startSetup(ctx context.Context, l *Launch, linkID string) (Destination, error) {
	s := Setup{Platform: l.platform.id(), Course: l.course(), Link: linkID}
	if settings := l.claims.DeepLink; linkID == "" {
		s.Deployment, s.ReturnURL, s.Data = l.claims.Deployment, settings.ReturnURL, settings.Data
		s.Ungraded = settings.LineItem != nil && !*settings.LineItem
	}
	ticket, err := t.seal(ctx, setupPurpose, setupLifetime, s)
	return Destination{Ticket: ticket}, err
}

// Setup returns what a Destination's ticket permits.
func (t *Tool) Setup(ctx context.Context, ticket string) (s Setup, err error) {
	if err := t.unseal(ctx, setupPurpose, ticket, &s); err != nil {
		return s, err
	}
	p, err := t.platformByID(ctx, s.Platform)
	if err == nil {
		s.Origins = p.origins
	}
	return s, err
}

// choice is what a teacher has picked in Deep Linking. The assignment is created when the activity is first opened, because
// until then the platform hasn't said which activity it is. A choice outlives its assignments, so that next year's copy works.
type choice struct {
	Settings assignment.Settings `json:"settings"`
	Course   string              `json:"course"`
	// Uses has, for each course, the first assignment that was made from this choice.
	Uses map[string]string `json:"uses,omitempty"`
}

func choiceKey(id string) string { return "lti.choice." + id }

// DeepLink stores a teacher's choice, and returns the signed message that the browser must post to s.ReturnURL
// (Deep Linking, section 4.5).
func (t *Tool) DeepLink(ctx context.Context, s Setup, settings assignment.Settings, launchURL string) (string, error) {
	p, err := t.platformByID(ctx, s.Platform)
	if err != nil {
		return "", err
	}
	if err := cmp.Or(p.checkURL("deep linking return URL", s.ReturnURL), t.records.CheckReserve(ctx)); err != nil {
		return "", err
	}
	id := digest(rand.Text())
	_, err = update(ctx, t.records, choiceKey(id), t.activityExpiry(), func(c *choice) error {
		c.Settings, c.Course = settings, s.Course
		return nil
	})
	if err != nil {
		return "", err
	}
	item := map[string]any{"type": resourceItem, "title": settings.Title, "url": launchURL, "custom": map[string]string{choiceParameter: id}}
	if !s.Ungraded {
		item["lineItem"] = map[string]any{"scoreMaximum": gradebook.MaxGrade, "label": settings.Title}
	}
	message := map[string]any{
		"nonce": rand.Text(),
		"https://purl.imsglobal.org/spec/lti/claim/message_type":     "LtiDeepLinkingResponse",
		"https://purl.imsglobal.org/spec/lti/claim/version":          version,
		"https://purl.imsglobal.org/spec/lti/claim/deployment_id":    s.Deployment,
		"https://purl.imsglobal.org/spec/lti-dl/claim/content_items": []any{item},
	}
	if s.Data != nil {
		message["https://purl.imsglobal.org/spec/lti-dl/claim/data"] = *s.Data
	}
	return t.sign(ctx, t.claimsTo(p, p.Issuer), message)
}

// Assign creates the assignment for the activity s.Link. If another request has already done so, that assignment stays.
func (t *Tool) Assign(ctx context.Context, s Setup, settings assignment.Settings) (assignment.Key, error) {
	t.creating.Lock()
	defer t.creating.Unlock()
	old, a, err := t.linked(ctx, s.Link)
	if a != nil || err != nil {
		return old.Key, err
	}
	next := old
	next.Copied, next.Ignored = false, false
	next, _, err = t.attach(ctx, s.Link, old, next, settings)
	return next.Key, err
}
