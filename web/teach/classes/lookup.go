package classes

import (
	"errors"
	"net/http"
	"strings"

	"github.com/go-chi/chi/v5"

	"raftplayground/session"
	"raftplayground/teach/classroom"
	"raftplayground/web/play/sessions"
	"raftplayground/web/serving/forward"
	"raftplayground/web/serving/httpx"
)

// A Finder returns the class that a request's path refers to.
type Finder func(*http.Request) (*classroom.Class, error)

// Lookup finds the class, or the session in a class, that a request's path refers to.
type Lookup struct {
	deps     Deps
	attempts *codeLimiter
}

// ByCode finds a class by the route's {code}.
func (l *Lookup) ByCode(r *http.Request) (*classroom.Class, error) {
	return l.byInput(r, httpx.PathParam(r, "code"))
}

// byInput finds a class by a code as the user typed it. Wrong codes are rate-limited.
func (l *Lookup) byInput(r *http.Request, input string) (*classroom.Class, error) {
	c, err := l.deps.School.Find(input)
	exists := err == nil || forward.OwnerIn(err) != ""
	if err := l.attempts.check(httpx.PeerIP(r), input, exists); err != nil {
		return nil, err
	}
	return c, err
}

// ByTeacher finds a class by the teacher's session ID, which is the route's {id}.
func (l *Lookup) ByTeacher(r *http.Request) (*classroom.Class, error) {
	// Load the session first, so that resuming it counts against this client's limits.
	if _, err := sessions.ByID(l.deps.Sessions)(r); err != nil {
		return nil, err
	}
	c, err := l.deps.School.Resume(r.Context(), chi.URLParam(r, "id"))
	if err == nil {
		l.attempts.allow(httpx.PeerIP(r), c.Code())
	}
	return c, err
}

// ClassSession finds the session that the students are watching.
func (l *Lookup) ClassSession(r *http.Request) (*session.Session, error) {
	return shown(l.ByCode)(r)
}

// TeacherSession finds the session that the teacher is watching or, once the class has ended, its last session.
func (l *Lookup) TeacherSession(r *http.Request) (*session.Session, error) {
	return l.orLastSession(r, shown(l.ByTeacher))
}

// TeacherOwnSession is like TeacherSession, but fails while the class is watching a student's session.
func (l *Lookup) TeacherOwnSession(r *http.Request) (*session.Session, error) {
	return l.orLastSession(r, TeacherOwned(l.ByTeacher))
}

func (l *Lookup) orLastSession(r *http.Request, find sessions.Finder) (*session.Session, error) {
	s, err := find(r)
	if over, ok := errors.AsType[*classroom.OverError](err); ok {
		return l.deps.Sessions.FindFrom(httpx.ClientIP(r), over.Session)
	}
	return s, err
}

// StudentSession finds a student's own session, which has to be on the same replica as the class.
func (l *Lookup) StudentSession(r *http.Request) (*session.Session, error) {
	if l.deps.Replicas != nil {
		if _, err := l.ByCode(r); err == nil {
			return l.deps.Sessions.BringFrom(httpx.ClientIP(r), chi.URLParam(r, "id"))
		}
	}
	return sessions.ByID(l.deps.Sessions)(r)
}

// shown finds the session that a class is watching.
func shown(find Finder) sessions.Finder {
	return func(r *http.Request) (*session.Session, error) {
		c, err := find(r)
		if err != nil {
			return nil, err
		}
		s, _, err := c.Shown()
		return s, err
	}
}

// TeacherOwned finds the session that a class is watching, but fails if it belongs to a student. Use it for streams
// that would stay open after the student withdraws consent.
func TeacherOwned(find Finder) sessions.Finder {
	return func(r *http.Request) (*session.Session, error) {
		c, err := find(r)
		if err != nil {
			return nil, err
		}
		s, own, err := c.Shown()
		if err == nil && !own {
			return nil, session.ErrUnknown
		}
		return s, err
	}
}

// CanShareView reports whether the client may have a session's read-only URL. It may not if it can only see the
// session through a class, because the session's owner can withdraw consent.
func (l *Lookup) CanShareView(r *http.Request, s *session.Session) bool {
	switch {
	case strings.HasPrefix(r.URL.Path, "/class/"):
		return chi.URLParam(r, "id") != ""
	case strings.HasPrefix(r.URL.Path, "/teach/"):
		c, err := l.ByTeacher(r)
		return err != nil || c.Teaches(s.ID())
	}
	return true
}
