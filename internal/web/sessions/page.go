package sessions

import (
	"cmp"
	"encoding/json"
	"net/http"

	"raftplayground/internal/web/course"
	"raftplayground/internal/web/httpx"
	"raftplayground/session"
	"raftplayground/web/i18n"
	"raftplayground/web/ui"
)

// Page renders the page that shows a session.
type Page struct {
	Site   *httpx.Site
	Course *course.Course
}

// Render adds the session's current state and lesson to d, and writes the page.
func (p *Page) Render(w http.ResponseWriter, r *http.Request, s *session.Session, d ui.PageData) error {
	keyframe, err := s.Keyframe(r.Context())
	if err != nil {
		return err
	}
	d.Version, d.Keyframe = p.Site.Version, keyframe
	if all := p.Course.Listings(); len(all) > 0 {
		d.FirstLesson = all[0].Name
	}
	if d.Lesson, d.Printer, err = p.lessonData(r, s, keyframe); err != nil {
		return err
	}
	return p.Site.Render(w, r, http.StatusOK, ui.Page(d))
}

// RenderCounterpart is like Render, but shows the session's run under the other consensus algorithm.
func (p *Page) RenderCounterpart(w http.ResponseWriter, r *http.Request, s *session.Session, d ui.PageData) error {
	_, keyframe, err := s.Beside(r.Context())
	if err != nil {
		return err
	}
	d.Version, d.Keyframe, d.Printer = p.Site.Version, keyframe, httpx.Printer(r)
	return p.Site.Render(w, r, http.StatusOK, ui.Page(d))
}

// lessonData returns the session's lesson, or nil, and the printer for the page. It prefers the session's own version
// of the lesson, which may differ from the library's. If the lesson has been deleted, only its name is known.
func (p *Page) lessonData(r *http.Request, s *session.Session, keyframe []byte) (*ui.LessonData, *i18n.Printer, error) {
	var frame struct {
		Lesson struct {
			Name string `json:"name"`
		} `json:"lesson"`
	}
	if p.Course.Library == nil || json.Unmarshal(keyframe, &frame) != nil || frame.Lesson.Name == "" {
		return nil, course.Printer(r, nil), nil
	}
	// This waits until a resumed session has been replayed, because only the session knows its variant of the lesson.
	study, err := s.Study(r.Context())
	if err != nil {
		return nil, nil, err
	}
	l := cmp.Or(study.Lesson, p.Course.Lesson(frame.Lesson.Name))
	if l == nil {
		name := frame.Lesson.Name
		return &ui.LessonData{Name: name, Title: name, Steps: []ui.LessonStep{}}, course.Printer(r, nil), nil
	}
	printer := course.Printer(r, l)
	text, err := p.Course.Playable(l, printer)
	if err == nil && p.Course.Withhold != nil {
		err = p.Course.Withhold(r.Context(), study.Learner, l, &text)
	}
	return &text, printer, err
}
