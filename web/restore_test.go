package web

import (
	"net/http"
	"net/url"
	"strings"
	"testing"
)

func TestBrowserRestoresALostRun(t *testing.T) {
	before := newDefaultSite(t)
	path := "/s/" + before.create(`{"seed":7}`).ID
	scenarioAfter := func(commands ...string) string {
		for _, command := range commands {
			before.ask(nil, http.MethodPost, path+"/do", command)
		}
		return before.get(path + "/scenario").body
	}
	copied := scenarioAfter(`{"do":"pause"}`, `{"do":"seek","at":500000}`, `{"do":"crash","server":"S2"}`)
	played := scenarioAfter(`{"do":"seek","at":900000}`)

	limits := newDefaultLimits()
	limits.ScenarioEvents = 5000
	after := newSite(t, limits, Options{})
	restore := func(s *site, scenario, until string) answer {
		form := url.Values{"scenario": {scenario}, "until": {until}}
		return s.ask(nil, http.MethodPost, path, form.Encode(), "Content-Type", "application/x-www-form-urlencoded")
	}
	// The last time is beyond the limit, so that run ends at its last action.
	for until, want := range map[string]string{"": copied, "1": copied, "900000": played, "999000000000": copied} {
		if got := after.get(restore(after, copied, until).Header.Get("Location") + "/scenario").body; got != want {
			t.Errorf("until %q: restored %.300s, want %s", until, got, want)
		}
	}
	if got := restore(before, copied, "").Header.Get("Location"); got != path {
		t.Errorf("a session that still exists was replaced by %s", got)
	}
	wantPage(t, restore(after, copied[:40], ""), http.StatusUnprocessableEntity, "en")
	wantPage(t, restore(after, copied, "soon"), http.StatusBadRequest, "en")
	wantPage(t, restore(after, copied+strings.Repeat(" ", 512<<10), ""), http.StatusRequestEntityTooLarge, "en")
}
