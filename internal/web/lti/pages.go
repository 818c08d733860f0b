package lti

import (
	"crypto/sha256"
	"encoding/base64"
	"net/http"
	"strings"

	"github.com/a-h/templ"

	"raftplayground/internal/homework/assignment"
	"raftplayground/internal/homework/lti"
	"raftplayground/internal/web/httpx"
	"raftplayground/web/i18n"
)

// script is a line of JavaScript that a page allows by its hash.
type script string

const (
	submitScript script = `document.forms[0].submit()`
	// closeScript tells the platform that the registration is complete (Dynamic Registration, section 3.7).
	closeScript script = `(opener||parent).postMessage({subject:"org.imsglobal.lti.close"},"*")`
)

func (s script) source() string {
	sum := sha256.Sum256([]byte(s))
	return "'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
}

func (s script) element() templ.Component { return templ.Raw("<script>" + string(s) + "</script>") }

// allow adds sources to a directive of this response's Content-Security-Policy.
func allow(w http.ResponseWriter, directive string, sources ...string) {
	const header = "Content-Security-Policy"
	w.Header().Set(header, strings.Replace(w.Header().Get(header), directive, directive+" "+strings.Join(sources, " "), 1))
}

// sendingParam is in the URL of the results after the teacher has asked for a retry.
const sendingParam = "sending"

type panelData struct {
	lti.Status
	printer     *i18n.Printer
	retryPath   string
	sending     bool
	hasDeadline bool
}

// Panel returns the part of the results page that says which grades have reached the platform's gradebook.
func (h *Handlers) Panel(r *http.Request, a *assignment.Assignment, results *assignment.Results, path string) (templ.Component, error) {
	p := httpx.Printer(r)
	if h.Tool == nil {
		return alert(p.T("ui.lti.grades.off")), nil
	}
	status, err := h.Tool.Status(r.Context(), a, results)
	if err != nil { // the results matter more than this panel
		h.Log.Error("reading the state of a platform's grades failed", "number", httpx.RequestID(r), "error", err)
		return alert(p.T("ui.lti.grades.unreadable")), nil
	}
	return panel(panelData{status, p, withLanguage(r, path+"/send"), r.URL.Query().Has(sendingParam), !a.Due.IsZero()}), nil
}

// canRetry reports whether a grade is missing for a reason that another attempt could fix.
func (d panelData) canRetry() bool {
	for _, m := range d.Missing {
		if m.State == lti.Waiting {
			return true
		}
	}
	return false
}

// reason says why a grade isn't in the gradebook.
func (d panelData) reason(m lti.Missing) string {
	grade := i18n.A("grade", m.Score.Grade())
	switch {
	case m.State == lti.Withheld && m.Doubt == assignment.Known:
		return d.printer.T("ui.lti.grades.restored", grade)
	case m.State == lti.Withheld:
		return d.printer.T("ui.lti.grades.unknown")
	case m.Problem != "":
		return d.printer.T("ui.lti.grades.failed", grade)
	}
	return d.printer.T("ui.lti.grades.waiting", grade)
}
