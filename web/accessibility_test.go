package web

import (
	"net/http"
	"strings"
	"testing"
)

func TestTeachLinksToTheAccessibilityStatement(t *testing.T) {
	s := newDefaultSite(t)
	if !strings.Contains(s.get("/teaching").body, `<a href="/accessibility"`) {
		t.Error("Teach has no link to the statement")
	}
	page := s.get("/accessibility?lang=zh")
	wantPage(t, page, http.StatusOK, "zh-Hans")
	if !strings.Contains(page.body, "<td>1.4.12") {
		t.Error("the table of criteria is missing")
	}
	if strings.Contains(page.body, `.md"`) || strings.Contains(page.body, ".md#") {
		t.Error("the statement links to the manual, which isn't served")
	}
}
