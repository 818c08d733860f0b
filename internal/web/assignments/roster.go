package assignments

import (
	"errors"
	"fmt"
	"io"
	"net/http"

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

var rosterFaults = map[gradebook.Fault]string{
	gradebook.FaultFormat:     "ui.assignment.roster.format",
	gradebook.FaultEncoding:   "ui.assignment.roster.encoding",
	gradebook.FaultTooLarge:   "ui.assignment.roster.tooLarge",
	gradebook.FaultQuote:      "ui.assignment.roster.quote",
	gradebook.FaultEmpty:      "ui.assignment.roster.empty",
	gradebook.FaultColumns:    "ui.assignment.roster.columns",
	gradebook.FaultNoIDs:      "ui.assignment.roster.noIDs",
	gradebook.FaultNoEmails:   "ui.assignment.roster.noEmails",
	gradebook.FaultAmbiguous:  "ui.assignment.roster.ambiguous",
	gradebook.FaultMissing:    "ui.assignment.roster.missing",
	gradebook.FaultIdentifier: "ui.assignment.roster.identifier",
	gradebook.FaultRounded:    "ui.assignment.roster.rounded",
	gradebook.FaultDuplicate:  "ui.assignment.roster.duplicate",
}

// UploadRoster replaces or removes the roster. A file with an error changes nothing.
func (h *Handlers) UploadRoster(w http.ResponseWriter, r *http.Request, a *assignment.Assignment) error {
	roster, skipped, err := h.readRoster(w, r, a.IdentifyBy)
	if err == nil {
		err = h.store.SetRoster(r.Context(), a.ID, roster, skipped...)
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

func (h *Handlers) readRoster(w http.ResponseWriter, r *http.Request, by assignment.IdentifyBy) (assignment.Roster, []gradebook.SkippedRow, error) {
	r.Body = http.MaxBytesReader(w, r.Body, maxRosterUpload)
	file, _, err := r.FormFile("roster")
	if r.PostFormValue("remove") != "" {
		return nil, nil, nil
	}
	if err != nil {
		return nil, nil, fmt.Errorf(`%w: send the file as the multipart field "roster": %w`, httpx.ErrBadRequest, err)
	}
	defer file.Close()
	raw, err := io.ReadAll(file)
	if err != nil {
		return nil, nil, err
	}
	ctx := budget.With(r.Context(), budget.Request)
	defer budget.From(ctx).AcquireIfLong(h.parsing)()
	return gradebook.ReadRoster(ctx, raw, gradebook.Entered{ID: by != assignment.ByEmail, Email: by != assignment.ByID})
}
