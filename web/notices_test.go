package web

import (
	"html"
	"net/http"
	"strings"
	"testing"

	"raftplayground/internal/process/notices"
)

func TestLicencesPage(t *testing.T) {
	s := newDefaultSite(t)
	for lang, path := range map[string]string{"en": "/licences", "zh-Hans": "/licences?lang=zh"} {
		page := s.get(path)
		wantPage(t, page, http.StatusOK, lang)
		for _, n := range append(notices.Program(), notices.Page()...) {
			if !strings.Contains(page.body, n.Name) || !strings.Contains(html.UnescapeString(page.body), n.Text) {
				t.Errorf("%s: the licence of %s is missing", lang, n.Name)
			}
		}
	}
	if alias := s.get("/licenses"); alias.Header.Get("Location") != "/licences" {
		t.Errorf("/licenses answers %s", alias.Status)
	}
	if cluster := s.get("/s/" + s.create(`{}`).ID); !strings.Contains(cluster.body, `<a href="/licences"`) {
		t.Error("the help has no link to the licences")
	}
}
