package web

import (
	"net/http"
	"strings"
	"testing"
)

// postInPlace sends a form as a lesson's text page does.
func (s *site) postInPlace(path, form string, headers ...string) answer {
	s.t.Helper()
	headers = append(headers, "Content-Type", formType, "Playground-Redirect", "manual", "Prefer", "return=representation")
	return s.ask(nil, http.MethodPost, path, form, headers...)
}

func TestALessonsLinkGetsThePlayerWithItsURL(t *testing.T) {
	t.Parallel()
	for _, base := range []string{"", "/raft"} {
		s := embedSite(t, Options{BasePath: base})
		s.get(base+"/lessons/election", "Prefer", "return=representation")
		if made := s.sessionsMade(); made != 0 {
			t.Errorf("a GET created %d sessions", made)
		}
		session := s.postInPlace(base+"/lessons/election", "").Header.Get("Location")
		for path, form := range map[string]string{
			base + "/lessons/election":             "",
			base + "/lessons/find-the-bug":         "step=line",
			session:                                "lesson=election",
			base + "/s/" + strings.Repeat("a", 26): "lesson=election", // a lost session
		} {
			a := s.postInPlace(path, form)
			wantPage(t, a, http.StatusOK, "en")
			target, _, _ := strings.Cut(a.Header.Get("Location"), "#")
			if !strings.HasPrefix(target, base+"/") || a.body != s.get(target, "Accept", "text/html").body {
				t.Errorf("POST %s isn't answered with the page at %q", path, target)
			}
		}
	}
}

func TestALessonsLinkNeverShowsAClassKey(t *testing.T) {
	t.Parallel()
	s := embedSite(t, Options{})
	keyed := s.ask(nil, http.MethodPost, "/teach", "lesson=one-lecture", "Content-Type", formType).Header.Get("Location")
	key := strings.TrimPrefix(keyed, "/teach/")
	a := s.postInPlace("/s/"+key, "lesson=one-lecture", "Cookie", teachesCookie+"="+key)
	if a.StatusCode != http.StatusNoContent || a.Header.Get("Location") != teacherPath(key) {
		t.Errorf("status %d with the location %q", a.StatusCode, a.Header.Get("Location"))
	}
}
