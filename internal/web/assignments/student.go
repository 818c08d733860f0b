package assignments

import (
	"errors"
	"net/http"
	"path"
	"strings"

	"raftplayground/internal/homework/assignment"
	"raftplayground/internal/homework/learner"
	"raftplayground/internal/web/httpx"
	"raftplayground/web/i18n"
	"raftplayground/web/ui"
)

func (h *Handlers) studentPage(r *http.Request, a *assignment.Assignment) ui.StudentPage {
	page := ui.StudentPage{Printer: httpx.Printer(r), Assignment: a, Lessons: h.lessonsOf(a), Framed: isFramed(r)}
	if lang, chosen := i18n.Chosen(r); chosen {
		page.Lang = lang
	}
	return page
}

// JoinForm shows the page behind the link that all students get.
func (h *Handlers) JoinForm(w http.ResponseWriter, r *http.Request, a *assignment.Assignment) error {
	return h.site.Render(w, r, http.StatusOK, ui.JoinPage(ui.JoinData{StudentPage: h.studentPage(r, a)}))
}

// Join adds a student and redirects to their personal link.
func (h *Handlers) Join(w http.ResponseWriter, r *http.Request, a *assignment.Assignment) error {
	if err := httpx.ParseForm(w, r); err != nil {
		return err
	}
	d := ui.JoinData{StudentPage: h.studentPage(r, a), Name: r.PostForm.Get("name"), Identifier: r.PostForm.Get("identifier")}
	name, identifier, invalid := readStudent(r, d.Printer, a.IdentifyBy)
	// A confirmation applies only to the identifier that the warning was about.
	if invalid.Field == "" && r.PostForm.Get("confirmed") != d.Identifier {
		switch err := h.store.CheckIdentifier(r.Context(), a, identifier); {
		case errors.Is(err, assignment.ErrTaken):
			invalid, d.Confirm = ui.FormError{Field: "identifier", Text: d.Printer.T("ui.assignment.join.taken")}, true
		case errors.Is(err, assignment.ErrNotOnRoster):
			invalid, d.Confirm = ui.FormError{Field: "identifier", Text: d.Printer.T("ui.assignment.join.unlisted")}, true
		case err != nil:
			return err
		}
	}
	if d.Error = invalid; invalid.Field != "" {
		return h.site.Render(w, r, statusOf(invalid), ui.JoinPage(d))
	}
	if !h.joining.Allow(httpx.ClientIP(r)) {
		return tooManyRequests(joinEvery)
	}
	code, err := h.store.Join(r.Context(), a.ID, name, identifier)
	if err != nil {
		return err
	}
	return h.site.Redirect(w, r, d.Path("/"+string(code)))
}

// Continue redirects to the personal link for a typed code. It also accepts the whole link.
func (h *Handlers) Continue(w http.ResponseWriter, r *http.Request, a *assignment.Assignment) error {
	if err := httpx.ParseForm(w, r); err != nil {
		return err
	}
	typed := r.PostForm.Get("code")
	withoutQuery, _, _ := strings.Cut(typed, "?")
	code, err := learner.ParseCode(path.Base(withoutQuery))
	if err == nil {
		_, _, err = h.store.ByCode(r.Context(), a, code)
	}
	if err != nil {
		return h.rejectCode(w, r, a, typed, err)
	}
	return h.site.Redirect(w, r, h.studentPage(r, a).Path("/"+string(code)))
}

// Work shows a student their grade and what is left to do.
func (h *Handlers) Work(w http.ResponseWriter, r *http.Request, a *assignment.Assignment) error {
	typed := httpx.PathParam(r, "code")
	code, err := learner.ParseCode(typed)
	if err != nil {
		return h.rejectCode(w, r, a, typed, err)
	}
	student, work, err := h.store.ByCode(r.Context(), a, code)
	if err != nil {
		return h.rejectCode(w, r, a, typed, err)
	}
	page := h.studentPage(r, a)
	return h.site.Render(w, r, http.StatusOK, ui.WorkPage(ui.WorkData{
		StudentPage: page, Entry: a.Grade(*student, work, page.Lessons), Code: code,
		URL: h.site.BaseURL(r) + "/a/" + a.ID + "/" + string(code),
	}))
}

// rejectCode asks for the code again, unless err leaves open whether it is right.
func (h *Handlers) rejectCode(w http.ResponseWriter, r *http.Request, a *assignment.Assignment, typed string, err error) error {
	if !errors.Is(err, learner.ErrBadCode) && !errors.Is(err, assignment.ErrNoStudent) {
		return err
	}
	d := ui.JoinData{StudentPage: h.studentPage(r, a), Code: typed}
	d.Error = ui.FormError{Field: "code", Text: d.Printer.T("ui.assignment.invalid.code")}
	return h.site.Render(w, r, http.StatusNotFound, ui.JoinPage(d))
}
