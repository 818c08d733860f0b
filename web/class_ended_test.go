package web

import (
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"raftplayground/session/journal"
)

// startInBrowser submits a form that starts a class, and opens the teacher's page.
func (s *site) startInBrowser(browser *http.Client, path, form string) (key string) {
	s.t.Helper()
	a := s.ask(browser, http.MethodPost, path, form, "Content-Type", formType, "Accept", "text/html")
	key, ok := strings.CutPrefix(a.Header.Get("Location"), "/teach/")
	key, showsCode := strings.CutSuffix(key, "?join")
	if !ok || !showsCode {
		s.t.Fatalf("POST %s: status %d, to %q", path, a.StatusCode, a.Header.Get("Location"))
	}
	s.browse(browser, "/teach/"+key)
	return key
}

func (s *site) dismiss(key string) {
	s.ask(nil, http.MethodPost, "/teach/"+key+"/do", `{"do":"dismiss"}`)
}

func TestAnEndedClassKeepsItsPageAndHidesItsKey(t *testing.T) {
	s, browser := embedSite(t, Options{}), newBrowser(t)
	cluster := s.ask(browser, http.MethodPost, "/new", "").Header.Get("Location")
	key := s.startInBrowser(browser, cluster+"/class", "")
	s.dismiss(key)
	for _, path := range []string{teacherPath(key), "/teach/" + key} {
		if at, a := s.browse(browser, path); at != teacherPath(key) || a.StatusCode != http.StatusOK || strings.Contains(a.body, key) {
			t.Errorf("%s leads to %s with status %d", path, at, a.StatusCode)
		}
	}
	if at, _ := s.browse(browser, "/"); at != cluster {
		t.Errorf("the home page leads to %s", at)
	}
	if at, a := s.browse(newBrowser(t), "/teach/"+key); at != teacherPath(key) || a.StatusCode != http.StatusOK {
		t.Errorf("on another device, the private link leads to %s with status %d", at, a.StatusCode)
	}

	for _, path := range []string{cluster + "/class", teacherPath(key) + "/new?class=next"} {
		next := s.startInBrowser(browser, path, "")
		if next == key {
			t.Errorf("%s starts a class with the previous key", path)
		}
		if a := s.ask(nil, http.MethodPost, "/teach/"+key+"/do", `{"do":"ask","question":{"kind":"wins"}}`); a.StatusCode == http.StatusOK {
			t.Errorf("after %s, the previous key still controls a class", path)
		}
		s.dismiss(next)
	}
}

func TestAProjectedAddressNeverBecomesAKey(t *testing.T) {
	s, browser := embedSite(t, Options{}), newBrowser(t)
	first := s.create(`{"lesson":"election"}`).ID
	for _, command := range []string{`{"do":"branch"}`, `{"do":"speed","x":0.25}`, `{"do":"card","card":"card/1/0"}`} {
		s.ask(nil, http.MethodPost, "/s/"+first+"/do", command)
	}
	key := s.startInBrowser(browser, "/s/"+first+"/class", "")
	wantInState := func(text string) {
		t.Helper()
		if state := s.get("/teach/" + key + "/state").body; !strings.Contains(state, text) {
			t.Errorf("the class's copy lacks %s: %s", text, state)
		}
	}
	wantInState(`"speed":0.25`)
	wantInState(`"card":"card/1/0"`)
	wantInState(`"branch":2`)
	next := s.ask(browser, http.MethodPost, teacherPath(key)+"/new?class=next", "", "Accept", "text/html")
	if to := next.Header.Get("Location"); to != teacherPath(key) {
		t.Errorf("a class that is still running is followed by %q", to)
	}

	second := s.create(`{"seed":4711}`).ID
	s.ask(nil, http.MethodPost, "/s/"+second+"/do", `{"do":"pace"}`)
	s.ask(browser, http.MethodPost, teacherPath(key)+"/here", "session="+second, "Content-Type", formType, "Accept", "text/html")
	wantInState(`"seed":4711`)
	wantInState(`"pace":true`)
	for _, projected := range []string{first, second} {
		if a := s.get("/teach/" + projected + "/students.csv"); a.StatusCode != http.StatusNotFound {
			t.Errorf("a projected address opens the roster: %d", a.StatusCode)
		}
	}
}

func TestForgettingAClassLeavesOtherClassesAndTheServerAlone(t *testing.T) {
	s, browser := embedSite(t, Options{}), newBrowser(t)
	cookiesAt := func(path string) string {
		page, _ := url.Parse(s.url + path)
		return fmt.Sprint(browser.Jar.Cookies(page))
	}
	// A class that a program or an earlier version started can have the browser's playground as its key.
	ended := strings.TrimPrefix(s.ask(browser, http.MethodPost, "/new", "").Header.Get("Location"), "/s/")
	s.browse(browser, "/teach/"+ended)
	s.dismiss(ended)
	running := s.startInBrowser(browser, "/teach", "")
	home, _ := url.Parse(s.url)
	browser.Jar.SetCookies(home, []*http.Cookie{{Name: teachesCookie, Value: running, Path: "/"}}) // as its page does

	for _, key := range []string{ended, running} {
		if strings.Count(cookiesAt("/"), running) != 2 {
			t.Errorf("the running class is forgotten too early: %s", cookiesAt("/"))
		}
		s.ask(browser, http.MethodPost, teacherPath(key)+"/forget", "")
		if left := cookiesAt(teacherPath(key)) + cookiesAt("/teach/"+key); strings.Contains(left, key) {
			t.Errorf("the cookies still have %s: %s", key, left)
		}
		if a := s.get("/teach/" + key + "/students.csv"); a.StatusCode != http.StatusOK {
			t.Errorf("the private link no longer opens the roster: %d", a.StatusCode)
		}
	}
}

func TestEndedClassesAreListedWithTheirRostersAfterARestart(t *testing.T) {
	var journals journal.Memory
	dir, browser := t.TempDir(), newBrowser(t)
	s := persistentSite(t, dir, &journals)
	c := &class{site: s}
	c.made.ID = s.startInBrowser(browser, "/teach", "")
	c.code = c.waitRoom(s.watch("/teach/"+c.made.ID+"/stream"), "the class", anyRoom).Code
	ann, _ := c.join()
	s.ask(nil, http.MethodPost, "/teach/"+c.made.ID+"/do", `{"do":"ask","question":{"kind":"text","text":"Which?","options":["a","b"]}}`)
	ann.send(`{"id":1,"do":"answer","question":1,"option":1}`)
	ann.nextOf("ack")
	second := s.startInBrowser(browser, "/teach", "lesson=one-lecture")
	s.dismiss(c.made.ID)
	s.dismiss(second)

	s = persistentSite(t, dir, &journals)
	_, teach := s.browse(browser, "/teaching")
	for _, key := range []string{c.made.ID, second} {
		roster := teacherPath(key) + "/students.csv"
		if !strings.Contains(teach.body, roster) || strings.Contains(teach.body, key) {
			t.Errorf("the Teach page doesn't link to %s, or has the key", roster)
		}
		if a := s.ask(browser, http.MethodGet, roster, ""); a.StatusCode != http.StatusOK {
			t.Errorf("%s: %d", roster, a.StatusCode)
		}
	}
	f := c.waitRoom(s.watch("/teach/"+c.made.ID+"/stream"), "the ended class", anyRoom)
	if !f.Ended || len(f.Students) != 1 || len(f.Results) != 1 || f.Results[0].Counts[1] != 1 {
		t.Errorf("the ended class is %+v", f)
	}

	s = persistentSite(t, dir, new(journal.Memory))
	if _, a := s.browse(newBrowser(t), "/teach/"+c.made.ID); !strings.Contains(a.body, teacherPath(c.made.ID)+"/students.csv") ||
		!strings.Contains(a.body, "Attendance and answers expire on <time datetime=") {
		t.Errorf("without its cluster, the class's page has no roster: %d", a.StatusCode)
	}
}

func TestTheTeachPageFoldsItsClasses(t *testing.T) {
	s, browser := embedSite(t, Options{}), newBrowser(t)
	for range 3 {
		s.dismiss(s.startInBrowser(browser, "/teach", ""))
	}
	_, teach := s.browse(browser, "/teaching")
	shown, folded, _ := strings.Cut(teach.body, "<details><summary>Your classes (3)")
	if a, b := strings.Count(shown, "/students.csv"), strings.Count(folded, "/students.csv"); a != 0 || b != 3 {
		t.Errorf("%d classes are shown and %d are folded", a, b)
	}
}
