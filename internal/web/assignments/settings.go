package assignments

import (
	"errors"
	"net/http"
	"time"

	"raftplayground/internal/homework/assignment"
	"raftplayground/internal/web/httpx"
	"raftplayground/web/ui"
)

// NewForm shows the form for a new assignment.
func (h *Handlers) NewForm(w http.ResponseWriter, r *http.Request) error {
	h.site.RememberLanguage(w, r)
	return h.renderForm(w, r, ui.AssignmentFormData{Form: formOf(assignment.Settings{})})
}

// Choose shows the form for a new assignment inside a course platform's frame, and reads it when it is posted to the path action. It
// returns valid settings, or nil if it has written the form. It creates nothing.
func (h *Handlers) Choose(w http.ResponseWriter, r *http.Request, action string) (*assignment.Settings, error) {
	d := ui.AssignmentFormData{Action: action, Platform: true, Form: formOf(assignment.Settings{})}
	if r.Method != http.MethodPost {
		return nil, h.renderForm(w, r, d)
	}
	settings, err := h.readNew(w, r, d)
	if settings != nil {
		settings.Platform = true
	}
	return settings, err
}

// readNew returns the settings of a new assignment, or nil if it has written the form again with an error.
func (h *Handlers) readNew(w http.ResponseWriter, r *http.Request, d ui.AssignmentFormData) (*assignment.Settings, error) {
	if err := httpx.ParseFormUpTo(w, r, maxSettings); err != nil {
		return nil, err
	}
	form, settings := h.readSettings(r, assignment.Settings{})
	if form.Error.Field == "" && !settings.Due.IsZero() && settings.Due.Before(time.Now()) {
		form.Error = ui.FormError{Field: "date", Text: httpx.Printer(r).T("ui.assignment.invalid.past")}
	}
	if d.Form = form; form.Error.Field != "" {
		return nil, h.renderForm(w, r, d)
	}
	return &settings, nil
}

// Create creates an assignment and redirects to its results page.
func (h *Handlers) Create(w http.ResponseWriter, r *http.Request) error {
	settings, err := h.readNew(w, r, ui.AssignmentFormData{})
	if settings == nil {
		return err
	}
	if !h.creating.Allow(httpx.ClientIP(r)) {
		return tooManyRequests(createEvery)
	}
	key, err := h.store.Create(r.Context(), *settings)
	if err != nil {
		return asProblem(err)
	}
	return h.site.Redirect(w, r, resultsPrefix+string(key))
}

// SettingsForm shows the form that changes an assignment.
func (h *Handlers) SettingsForm(w http.ResponseWriter, r *http.Request, a *assignment.Assignment) error {
	return h.renderChange(w, r, formOf(a.Settings), a)
}

// ChangeSettings changes an assignment.
func (h *Handlers) ChangeSettings(w http.ResponseWriter, r *http.Request, a *assignment.Assignment) error {
	if err := httpx.ParseFormUpTo(w, r, maxSettings); err != nil {
		return err
	}
	form, settings := h.readSettings(r, a.Settings)
	if form.Error.Field != "" {
		return h.renderChange(w, r, form, a)
	}
	switch err := h.store.Change(r.Context(), a.ID, settings); {
	case errors.Is(err, assignment.ErrGradingFixed):
		form.Grading.Correctness = a.Grading.Correctness
		form.Error = ui.FormError{Field: "grading", Text: httpx.Printer(r).T("ui.assignment.grading.fixed")}
		return h.renderChange(w, r, form, a)
	case err != nil:
		return err
	}
	return h.site.Redirect(w, r, resultsPath(r))
}

// ChangeGrading settles how a lesson is graded that has changed since it was assigned.
func (h *Handlers) ChangeGrading(w http.ResponseWriter, r *http.Request, a *assignment.Assignment) error {
	if err := httpx.ParseForm(w, r); err != nil {
		return err
	}
	var err error
	switch name, action := r.PostForm.Get("lesson"), r.PostForm.Get("do"); action {
	case "excuse":
		err = h.store.Excuse(r.Context(), a.ID, name)
	case "reassign":
		err = h.store.Reassign(r.Context(), a.ID, name)
	default:
		err = httpx.BadParam("do", action, "excuse or reassign")
	}
	if err != nil {
		return err
	}
	return h.site.Redirect(w, r, resultsPath(r))
}

// Delete deletes an assignment with all its data.
func (h *Handlers) Delete(w http.ResponseWriter, r *http.Request, a *assignment.Assignment) error {
	if err := requireConfirmation(w, r); err != nil {
		return err
	}
	if err := h.store.Delete(r.Context(), a.ID); err != nil {
		return err
	}
	if isFramed(r) { // the form for a new assignment can't be framed, so this leads to the page that says that the assignment is gone
		return h.site.Redirect(w, r, resultsPath(r))
	}
	return h.site.Redirect(w, r, "/assignments?deleted="+a.ID)
}

func requireConfirmation(w http.ResponseWriter, r *http.Request) error {
	if err := httpx.ParseForm(w, r); err != nil {
		return err
	}
	if r.PostForm.Get("confirmed") == "" {
		return httpx.BadParam("confirmed", "", `"on" to confirm the deletion`)
	}
	return nil
}
