package assignments

import (
	"cmp"
	"net/http"
	"slices"
	"strconv"
	"time"

	"raftplayground/internal/homework/assignment"
	"raftplayground/internal/text/usertext"
	"raftplayground/internal/web/httpx"
	"raftplayground/web/i18n"
	"raftplayground/web/ui"
)

const (
	clockLayout = "15:04"
	endOfDay    = "23:59"
	// maxDeadlineYears catches a mistyped year, which would also postpone the deletion of the students' data.
	maxDeadlineYears = 2
	// maxSettings is the size limit of the form, which can name every lesson.
	maxSettings    = 64 << 10
	maxZoneMinutes = 14 * 60
)

// NewForm shows the form for a new assignment.
func (h *Handlers) NewForm(w http.ResponseWriter, r *http.Request) error {
	h.site.RememberLanguage(w, r)
	return h.renderForm(w, r, formOf(assignment.Settings{}), nil)
}

// Create creates an assignment and redirects to its results page.
func (h *Handlers) Create(w http.ResponseWriter, r *http.Request) error {
	if err := httpx.ParseFormUpTo(w, r, maxSettings); err != nil {
		return err
	}
	form, settings := h.readSettings(r, nil)
	if form.Error.Field == "" && !settings.Due.IsZero() && settings.Due.Before(time.Now()) {
		form.Error = ui.FormError{Field: "date", Text: httpx.Printer(r).T("ui.assignment.invalid.past")}
	}
	if form.Error.Field != "" {
		return h.renderForm(w, r, form, nil)
	}
	if !h.creating.Allow(httpx.ClientIP(r)) {
		return tooManyRequests(createEvery)
	}
	key, err := h.store.Create(r.Context(), settings)
	if err != nil {
		return asProblem(err)
	}
	return h.site.Redirect(w, r, resultsPrefix+string(key))
}

// SettingsForm shows the form that changes an assignment.
func (h *Handlers) SettingsForm(w http.ResponseWriter, r *http.Request, a *assignment.Assignment) error {
	return h.renderForm(w, r, formOf(a.Settings), a)
}

// ChangeSettings changes an assignment.
func (h *Handlers) ChangeSettings(w http.ResponseWriter, r *http.Request, a *assignment.Assignment) error {
	if err := httpx.ParseFormUpTo(w, r, maxSettings); err != nil {
		return err
	}
	form, settings := h.readSettings(r, a.Lessons)
	if form.Error.Field != "" {
		return h.renderForm(w, r, form, a)
	}
	if err := h.store.Change(r.Context(), a.ID, settings); err != nil {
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

// renderForm shows the form for changing a, or for a new assignment if a is nil.
func (h *Handlers) renderForm(w http.ResponseWriter, r *http.Request, form ui.AssignmentForm, a *assignment.Assignment) error {
	d := ui.AssignmentFormData{
		Printer: httpx.Printer(r), Form: form, Lessons: h.course.All(), Durable: h.store.Durable(), Deleted: r.URL.Query().Get("deleted"),
	}
	if a != nil {
		d.Results = resultsPath(r)
	}
	return h.site.Render(w, r, statusOf(form.Error), ui.AssignmentFormPage(d))
}

func formOf(s assignment.Settings) ui.AssignmentForm {
	form := ui.AssignmentForm{Title: s.Title, Lessons: s.Lessons, Time: endOfDay, IdentifyBy: s.IdentifyBy}
	if !s.Due.IsZero() {
		_, seconds := s.Due.Zone()
		form.Date, form.Time, form.Zone = s.Due.Format(time.DateOnly), s.Due.Format(clockLayout), seconds/60
	}
	return form
}

// readSettings reads a parsed form. The settings are valid unless the returned form has an error. A lesson that is
// already assigned can stay even if it is gone from the server.
func (h *Handlers) readSettings(r *http.Request, assigned []string) (ui.AssignmentForm, assignment.Settings) {
	p, values := httpx.Printer(r), r.PostForm
	form := ui.AssignmentForm{
		Title: usertext.Line(values.Get("title"), assignment.MaxTitle), Date: values.Get("date"), Time: cmp.Or(values.Get("time"), endOfDay),
		IdentifyBy: assignment.IdentifyBy(values.Get("identify")),
	}
	if _, known := invalidIdentifier[form.IdentifyBy]; !known {
		form.IdentifyBy = assignment.ByEither
	}
	invalid := func(field, key string, args ...i18n.Arg) {
		form.Error = cmp.Or(form.Error, ui.FormError{Field: field, Text: p.T(key, args...)})
	}
	if form.Title == "" {
		invalid("title", "ui.assignment.invalid.title")
	}
	for _, name := range values["lesson"] {
		if h.course.Lesson(name) == nil && !slices.Contains(assigned, name) {
			invalid("lesson", "ui.assignment.invalid.lesson", i18n.A("name", usertext.Line(name, 64)))
		} else if !slices.Contains(form.Lessons, name) {
			form.Lessons = append(form.Lessons, name)
		}
	}
	if len(form.Lessons) == 0 {
		invalid("lesson", "ui.assignment.invalid.lessons")
	}
	settings := assignment.Settings{Title: form.Title, Lessons: form.Lessons, IdentifyBy: form.IdentifyBy}
	zone, zoneErr := strconv.Atoi(cmp.Or(values.Get("zone"), "0"))
	if form.Zone = zone; form.Date == "" {
		return form, settings
	}
	due, err := time.ParseInLocation(time.DateOnly+" "+clockLayout, form.Date+" "+form.Time, time.FixedZone("", 60*zone))
	switch years := due.Year() - time.Now().Year(); {
	case err != nil || zoneErr != nil || zone < -maxZoneMinutes || zone > maxZoneMinutes:
		invalid("date", "ui.assignment.invalid.date")
	case years > maxDeadlineYears || years < -maxDeadlineYears:
		invalid("date", "ui.assignment.invalid.far")
	}
	settings.Due = due.Add(time.Minute - time.Millisecond) // "23:59" includes that whole minute
	return form, settings
}
