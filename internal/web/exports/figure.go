package exports

import (
	"errors"
	"fmt"
	"net/http"

	"raftplayground/internal/budget"
	"raftplayground/internal/export/figure"
	"raftplayground/internal/web/httpx"
	"raftplayground/session"
	"raftplayground/web/ui"
)

// Figure returns a time range of the run as one HTML file that plays offline.
func (h *Handlers) Figure(w http.ResponseWriter, r *http.Request, s *session.Session) error {
	run, err := parseSubject(r, s)
	if err != nil {
		return err
	}
	span, err := parseRange(r)
	if err != nil {
		return err
	}
	o := figure.Options{Words: httpx.Printer(r), Theme: "auto", From: span.from, To: span.to}
	switch theme := r.URL.Query().Get("theme"); theme {
	case "":
	case "auto", "light", "dark":
		o.Theme = theme
	default:
		return httpx.BadParam("theme", theme, "auto, light or dark")
	}
	scenario, err := run.scenario(r.Context())
	if err != nil {
		return err
	}
	var page []byte
	err = s.InSlot(r.Context(), func() (err error) {
		page, err = figure.HTML(r.Context(), scenario, o)
		return err
	})
	switch {
	case errors.Is(err, figure.ErrTooLong):
		return fmt.Errorf("%w: %w", budget.ErrExceeded, err)
	case errors.Is(err, figure.ErrRange):
		return fmt.Errorf("%w: %w", httpx.ErrBadRequest, err)
	case err != nil:
		return err
	}
	httpx.Download(w, r, "figure.html")
	// The sandbox keeps the figure's inline script away from this site's cookies and storage.
	w.Header().Set("Content-Security-Policy", ui.RecordingPolicy+"; sandbox allow-scripts; frame-ancestors 'none'")
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	httpx.VaryByLanguage(w)
	_, _ = w.Write(page) // the client may have disconnected
	return nil
}
