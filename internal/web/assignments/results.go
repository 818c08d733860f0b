package assignments

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/netip"
	"net/url"
	"time"

	"github.com/go-chi/chi/v5"

	"raftplayground/internal/homework/assignment"
	"raftplayground/internal/homework/gradebook"
	"raftplayground/internal/store/records"
	"raftplayground/internal/web/httpx"
	"raftplayground/web/i18n"
	"raftplayground/web/ui"
)

const resultsPrefix = "/results/"

func resultsPath(r *http.Request) string { return resultsPrefix + chi.URLParam(r, "key") }

// Results shows the teacher's page.
func (h *Handlers) Results(w http.ResponseWriter, r *http.Request, a *assignment.Assignment) error {
	return h.renderResults(w, r, a, ui.FormError{})
}

func (h *Handlers) renderResults(w http.ResponseWriter, r *http.Request, a *assignment.Assignment, invalid ui.FormError) error {
	d, err := h.resultsData(r, a)
	if err != nil {
		return err
	}
	d.Downloads, d.Error = downloads(d.Printer, d.Results), invalid
	return h.site.Render(w, r, statusOf(invalid), ui.ResultsPage(d))
}

// queueTimeout is how long a request for the results of a class waits for a slot.
const queueTimeout = 20 * time.Second

// resultsData grades the whole class.
func (h *Handlers) resultsData(r *http.Request, a *assignment.Assignment) (ui.ResultsData, error) {
	release, err := h.grading.AcquireWithin(r.Context(), queueTimeout)
	if err != nil {
		return ui.ResultsData{}, err
	}
	defer release()
	results, err := h.store.Results(r.Context(), a, h.lessonsOf(a), httpx.Printer(r).Lang())
	return h.pageData(r, a, results), err
}

func (h *Handlers) pageData(r *http.Request, a *assignment.Assignment, results *assignment.Results) ui.ResultsData {
	base := h.site.BaseURL(r)
	return ui.ResultsData{
		Printer: httpx.Printer(r), Assignment: a, Results: results, Path: resultsPath(r), BaseURL: base, Durable: h.store.Durable(), Local: isLoopback(base),
	}
}

func isLoopback(base string) bool {
	parsed, err := url.Parse(base)
	if err != nil {
		return false
	}
	ip, err := netip.ParseAddr(parsed.Hostname())
	return parsed.Hostname() == "localhost" || err == nil && (ip.IsLoopback() || ip.IsUnspecified())
}

// maxRosterUpload leaves room for a gradebook export with many columns.
const maxRosterUpload = 4 << 20

var rosterFaults = map[gradebook.Fault]string{
	gradebook.FaultFormat:     "ui.assignment.roster.format",
	gradebook.FaultEncoding:   "ui.assignment.roster.encoding",
	gradebook.FaultTooLarge:   "ui.assignment.roster.tooLarge",
	gradebook.FaultEmpty:      "ui.assignment.roster.empty",
	gradebook.FaultColumns:    "ui.assignment.roster.columns",
	gradebook.FaultMissing:    "ui.assignment.roster.missing",
	gradebook.FaultIdentifier: "ui.assignment.roster.identifier",
	gradebook.FaultRounded:    "ui.assignment.roster.rounded",
	gradebook.FaultDuplicate:  "ui.assignment.roster.duplicate",
}

// UploadRoster replaces or removes the roster. A file with an error changes nothing.
func (h *Handlers) UploadRoster(w http.ResponseWriter, r *http.Request, a *assignment.Assignment) error {
	roster, err := h.readRoster(w, r)
	if err == nil {
		err = h.store.SetRoster(r.Context(), a.ID, roster)
	}
	fault := &gradebook.RosterError{Fault: gradebook.FaultTooLarge}
	switch {
	case err == nil:
		return h.site.Redirect(w, r, resultsPath(r))
	case errors.As(err, &fault), errors.As(err, new(*http.MaxBytesError)), errors.Is(err, records.ErrTooLarge):
		text := httpx.Printer(r).T(rosterFaults[fault.Fault], i18n.A("row", fault.Row), i18n.A("value", fault.Value), i18n.A("max", gradebook.MaxRoster))
		return h.renderResults(w, r, a, ui.FormError{Field: "roster", Text: text})
	}
	return err
}

func (h *Handlers) readRoster(w http.ResponseWriter, r *http.Request) (assignment.Roster, error) {
	r.Body = http.MaxBytesReader(w, r.Body, maxRosterUpload)
	file, _, err := r.FormFile("roster")
	if r.PostFormValue("remove") != "" {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf(`%w: send the file as the multipart field "roster": %w`, httpx.ErrBadRequest, err)
	}
	defer file.Close()
	raw, err := io.ReadAll(file)
	if err != nil {
		return nil, err
	}
	// Unpacking a workbook can take far more memory than the upload.
	h.parsing.Lock()
	defer h.parsing.Unlock()
	return gradebook.ReadRoster(raw)
}
