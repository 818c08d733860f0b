package assignments

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"

	"raftplayground/internal/budget"
	"raftplayground/internal/homework/assignment"
	"raftplayground/internal/homework/gradebook"
	"raftplayground/internal/store/records"
	"raftplayground/internal/web/httpx"
	"raftplayground/web/i18n"
	"raftplayground/web/ui"
)

// maxRosterUpload leaves room for a gradebook export with many columns.
const maxRosterUpload = 4 << 20

// The reasons why an answer about the roster's columns can't be applied.
const (
	faultOutdated gradebook.Fault = "outdated"
	faultRename   gradebook.Fault = "rename" // the file was too large to keep
)

var rosterFaults = map[gradebook.Fault]string{
	faultOutdated:             "ui.assignment.roster.outdated",
	faultRename:               "ui.assignment.roster.rename",
	gradebook.FaultFormat:     "ui.assignment.roster.format",
	gradebook.FaultEncoding:   "ui.assignment.roster.encoding",
	gradebook.FaultTooLarge:   "ui.assignment.roster.tooLarge",
	gradebook.FaultQuote:      "ui.assignment.roster.quote",
	gradebook.FaultEmpty:      "ui.assignment.roster.empty",
	gradebook.FaultColumns:    "ui.assignment.roster.columns",
	gradebook.FaultAmbiguous:  "ui.assignment.roster.ambiguous",
	gradebook.FaultMissing:    "ui.assignment.roster.missing",
	gradebook.FaultIdentifier: "ui.assignment.roster.identifier",
	gradebook.FaultRounded:    "ui.assignment.roster.rounded",
	gradebook.FaultDuplicate:  "ui.assignment.roster.duplicate",
}

// UploadRoster replaces or removes the roster, or answers the question about its columns. A file with an error changes no student.
func (h *Handlers) UploadRoster(w http.ResponseWriter, r *http.Request, a *assignment.Assignment) error {
	sheet, err := h.readRoster(w, r, a)
	if err == nil || sheet.Question != nil {
		err = cmp.Or(h.store.SetRoster(r.Context(), a.ID, sheet), err)
	}
	fault := &gradebook.RosterError{Fault: gradebook.FaultTooLarge}
	switch {
	case err == nil:
		return h.redirect(w, r, resultsPath(r))
	case errors.As(err, &fault), errors.As(err, new(*http.MaxBytesError)), errors.Is(err, records.ErrTooLarge):
		text := httpx.Printer(r).T(rosterFaults[fault.Fault], i18n.A("row", fault.Row), i18n.A("value", fault.Value), i18n.A("max", gradebook.MaxRoster))
		return h.renderResults(w, r, a, ui.FormError{Field: "roster", Text: text})
	}
	return err
}

func (h *Handlers) readRoster(w http.ResponseWriter, r *http.Request, a *assignment.Assignment) (gradebook.Sheet, error) {
	r.Body = http.MaxBytesReader(w, r.Body, maxRosterUpload)
	file, _, noFile := r.FormFile("roster")
	if noFile == nil {
		defer file.Close()
	}
	if r.PostFormValue("remove") != "" {
		return gradebook.Sheet{}, nil
	}
	previous, err := h.store.Sheet(r.Context(), a.ID)
	if err != nil && !errors.Is(err, records.ErrDamaged) {
		return gradebook.Sheet{}, err
	}
	ctx := budget.With(r.Context(), budget.Request)
	defer budget.From(ctx).AcquireIfLong(h.parsing)()
	if noFile != nil && r.PostForm.Has("column") {
		return answer(ctx, a, previous, r.PostForm["column"])
	}
	if noFile != nil {
		return gradebook.Sheet{}, fmt.Errorf(`%w: send the file as the multipart field "roster": %w`, httpx.ErrBadRequest, noFile)
	}
	raw, err := io.ReadAll(file)
	if err != nil {
		return gradebook.Sheet{}, err
	}
	sheet, err := gradebook.ReadRoster(ctx, raw, a.IdentifyBy.Entered(), previous)
	if err != nil { // the previous roster stays in force until a question is answered
		previous.Question = sheet.Question
		return previous, err
	}
	assignment.Roster(sheet.People).KeepStudents(previous.People, a.Students)
	return sheet, nil
}

// answer applies the teacher's choice of columns. Each value is a candidate's, or empty.
func answer(ctx context.Context, a *assignment.Assignment, previous gradebook.Sheet, values []string) (gradebook.Sheet, error) {
	q := previous.Question
	outdated := &gradebook.RosterError{Fault: faultOutdated}
	if q == nil {
		return gradebook.Sheet{}, outdated
	}
	if len(q.Rows) == 0 {
		return gradebook.Sheet{}, &gradebook.RosterError{Fault: faultRename}
	}
	var columns []int
	for _, value := range values {
		i := slices.IndexFunc(q.Candidates, func(c gradebook.Candidate) bool { return c.Value() == value })
		if i >= 0 {
			columns = append(columns, q.Candidates[i].Column)
		} else if value != "" {
			return gradebook.Sheet{}, outdated
		}
	}
	sheet, err := previous.Answer(ctx, columns...)
	// If the answer drops a column of addresses, they weren't the students' own, so nobody stays in a row because of one.
	students := slices.DeleteFunc(slices.Clone(a.Students), func(s assignment.Student) bool {
		return slices.ContainsFunc(previous.People, func(p gradebook.Person) bool { return p.Email == s.Identifier })
	})
	assignment.Roster(sheet.People).KeepStudents(previous.People, students)
	return sheet, err
}
