package classes

import (
	"errors"
	"net/http"
	"slices"
	"strings"

	"github.com/go-chi/chi/v5"

	"raftplayground/classroom"
	"raftplayground/classroom/register"
	"raftplayground/internal/web/httpx"
	"raftplayground/internal/web/sessions"
	"raftplayground/internal/web/streams"
	"raftplayground/session"
	"raftplayground/web/ui"
	"raftplayground/web/wsconn"
)

// This file has what remains of a class after it has ended: its page, and its place on the Teach page.

// endedRecord returns the latest class of a teacher's session if that has ended, and nil otherwise.
func endedRecord(school *classroom.School, id string) (*register.Class, error) {
	records, err := school.Records(id)
	switch {
	case errors.Is(err, classroom.ErrNoRecord):
		return nil, nil
	case err != nil || !records[len(records)-1].Over:
		return nil, err
	}
	return records[len(records)-1], nil
}

// withUnusedKey returns a copy of the session if a browser has already held a class in it. That gives the next class a key and a
// code of its own. Programs keep their session, because they go on using its ID.
func (h *Handlers) withUnusedKey(r *http.Request, s *session.Session) (*session.Session, error) {
	if !strings.Contains(r.Header.Get("Accept"), "text/html") {
		return s, nil
	}
	ended, err := endedRecord(h.deps.School, s.ID())
	if ended == nil {
		return s, err
	}
	request, err := s.Fork(r.Context())
	if err != nil {
		return nil, err
	}
	return h.createForClass(r, request)
}

// streamEnded streams the last session of a class that has ended, along with the class's final frame.
func (h *Handlers) streamEnded(w http.ResponseWriter, r *http.Request, s *session.Session) error {
	ended, err := endedRecord(h.deps.School, chi.URLParam(r, "id"))
	if err != nil {
		return err
	}
	return h.deps.Streams.Upgrade(w, r, func() (wsconn.Stream, error) {
		sub, err := s.Subscribe(r.Context(), false, streams.Position(r))
		if err == nil && ended != nil {
			sub.SendLatest(h.deps.School.FinalFrame(ended, h.joinURL(r, ended.Code)))
		}
		return sub, err
	})
}

// renderWithoutCluster offers the roster of an ended class, which can outlast its cluster. Without one, it returns lost.
func (h *Handlers) renderWithoutCluster(w http.ResponseWriter, r *http.Request, lost error) error {
	key := chi.URLParam(r, "id")
	ended, err := endedRecord(h.deps.School, key)
	if err != nil {
		return err
	}
	if ended == nil || !httpx.IsPageLoad(r) {
		return lost
	}
	h.deps.Site.RememberTaught(w, r, key)
	return h.deps.Site.Render(w, r, http.StatusOK, ui.RosterOnlyPage(httpx.Printer(r), r.URL.Path))
}

// endedIn reports whether a browser is opening the cluster of a class that it has ended. A cluster that the class left earlier
// isn't on the class's page, so it counts only if the home page leads there.
func (b *BackLinks) endedIn(r *http.Request, s *session.Session) bool {
	if s == nil || !httpx.IsPageLoad(r) || !slices.Contains(httpx.TaughtKeys(r), s.ID()) {
		return false
	}
	ended, _ := endedRecord(b.school, s.ID())
	return ended != nil && (ended.Follows == s.ID() || sessions.CurrentID(r) == s.ID())
}

// Taught returns the browser's classes whose records are still stored, newest first.
func (b *BackLinks) Taught(r *http.Request) (classes []ui.TaughtClass) {
	for _, key := range httpx.TaughtKeys(r) {
		records, err := b.school.Records(key)
		if err != nil { // the Teach page is useful without the list
			continue
		}
		last := records[len(records)-1]
		classes = append(classes, ui.TaughtClass{
			Page: httpx.TeacherPath(key), Code: last.Code, Opened: last.Opened, Students: len(last.Students), Ended: last.Over,
		})
	}
	slices.SortFunc(classes, func(a, b ui.TaughtClass) int { return b.Opened.Compare(a.Opened) })
	return classes
}
