package pages

import (
	"net/http"

	"raftplayground/internal/web/httpx"
	"raftplayground/web/ui"
)

// Build shows the page on which a learner implements Raft. The code never reaches the server.
func (h *Handlers) Build(w http.ResponseWriter, r *http.Request) error {
	h.Site.RememberLanguage(w, r)
	page, err := ui.BuildPage(httpx.Printer(r))
	if err != nil {
		return err
	}
	// The sandboxed frame inherits this policy, and can only narrow it.
	httpx.Allow(w, "script-src", httpx.ScriptHash(ui.BuildFrameScript), "'unsafe-eval'")
	httpx.Allow(w, "child-src", "blob:")
	httpx.Allow(w, "style-src", "'unsafe-inline'") // CodeMirror writes its own styles
	return h.Site.Render(w, r, http.StatusOK, page)
}
