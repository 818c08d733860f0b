package web

import (
	"fmt"
	"log/slog"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"raftplayground/session/journal"
	"raftplayground/teach/classroom/register"
	"raftplayground/test/kit/webtest"
)

// startInBrowser submits a form that starts a class, and opens the teacher's page.
func startInBrowser(s *webtest.Site, browser *http.Client, path, form string) (key string) {
	s.T.Helper()
	a := s.Ask(browser, http.MethodPost, path, form, "Content-Type", webtest.FormType, "Accept", "text/html")
	key, ok := strings.CutPrefix(a.Header.Get("Location"), "/teach/")
	key, showsCode := strings.CutSuffix(key, "?join")
	if !ok || !showsCode {
		s.T.Fatalf("POST %s: status %d, to %q", path, a.StatusCode, a.Header.Get("Location"))
	}
	browse(s, browser, "/teach/"+key)
	return key
}

func dismiss(s *webtest.Site, key string) {
	s.Ask(nil, http.MethodPost, "/teach/"+key+"/do", `{"do":"dismiss"}`)
}

func TestAnEndedClassKeepsItsPageAndHidesItsKey(t *testing.T) {
	s, browser := embedSite(t, Options{}), webtest.NewBrowser(t)
	cluster := s.Ask(browser, http.MethodPost, "/new", "").Header.Get("Location")
	key := startInBrowser(s, browser, cluster+"/class", "")
	dismiss(s, key)
	for _, path := range []string{teacherPath(key), "/teach/" + key} {
		if at, a := browse(s, browser, path); at != teacherPath(key) || a.StatusCode != http.StatusOK || strings.Contains(a.Text, key) {
			t.Errorf("%s leads to %s with status %d", path, at, a.StatusCode)
		}
	}
	if at, _ := browse(s, browser, "/"); at != cluster {
		t.Errorf("the home page leads to %s", at)
	}
	if at, a := browse(s, webtest.NewBrowser(t), "/teach/"+key); at != teacherPath(key) || a.StatusCode != http.StatusOK {
		t.Errorf("on another device, the private link leads to %s with status %d", at, a.StatusCode)
	}

	for _, path := range []string{cluster + "/class", teacherPath(key) + "/new?class=next"} {
		next := startInBrowser(s, browser, path, "")
		if next == key {
			t.Errorf("%s starts a class with the previous key", path)
		}
		if a := s.Ask(nil, http.MethodPost, "/teach/"+key+"/do", `{"do":"ask","question":{"kind":"wins"}}`); a.StatusCode == http.StatusOK {
			t.Errorf("after %s, the previous key still controls a class", path)
		}
		dismiss(s, next)
	}
}

func TestNoRouteOfAnEndedClassIsAServerError(t *testing.T) {
	s := embedSite(t, Options{})
	key := startInBrowser(s, webtest.NewBrowser(t), "/teach", "")
	dismiss(s, key)
	teaches := "/teach/" + key
	if a := s.Get(teaches + "/ways"); a.StatusCode != http.StatusOK || !strings.Contains(a.Text, `"ways":[]`) {
		t.Errorf("want no way to join, got status %d and %s", a.StatusCode, a.Text)
	}
	if a := s.Get(teaches + "/beside/state"); a.StatusCode != http.StatusOK {
		t.Errorf("want the last session's second run, got status %d and %s", a.StatusCode, a.Text)
	}
	if a := s.Post(teaches+"/here", url.Values{"session": {s.Create("").ID}}); a.StatusCode != http.StatusNotFound {
		t.Errorf("moving the class: status %d and %s", a.StatusCode, a.Text)
	}
	eachRoute(s, `^/teach/\{id\}`, key, func(method, path string) {
		a := s.Ask(nil, method, path, "lesson=election", "Content-Type", webtest.FormType)
		if a.StatusCode >= http.StatusInternalServerError {
			t.Errorf("%s %s: status %d", method, path, a.StatusCode)
		}
	})
}

func TestAnyServerSaysThatAClassHasEndedIfTheStudentSawIt(t *testing.T) {
	s := webtest.Homework{Site: embedSite(t, Options{})}
	for cookie, key := range map[string]string{"K7M2QX.": "ui.class.over", "K7M2QX.token": "error.noClass.title", "B7M2QX.": "error.noClass.title"} {
		page := s.Ask(nil, http.MethodGet, "/class/K7M2QX", "", "Accept", "text/html", "Sec-Fetch-Dest", "document", "Cookie", followsCookie+"="+cookie)
		s.WantText(page, http.StatusNotFound, key)
	}
}

func TestAClassThatNobodyHasJoinedLeavesNoRecord(t *testing.T) {
	classes := register.InMemory(slog.New(slog.DiscardHandler))
	s := embedSite(t, Options{Register: classes})
	s.Ask(nil, http.MethodPost, "/teach", "") // its response is lost
	dismiss(s, startInBrowser(s, webtest.NewBrowser(t), "/teach", ""))
	if stored, err := classes.List(t.Context()); err != nil || len(stored) != 1 {
		t.Errorf("got %d classes and %v, want only the one that was held", len(stored), err)
	}
}

func TestAProjectedAddressNeverBecomesAKey(t *testing.T) {
	s, browser := embedSite(t, Options{}), webtest.NewBrowser(t)
	first := s.Create(`{"lesson":"election"}`).ID
	for _, command := range []string{`{"do":"branch"}`, `{"do":"speed","x":0.25}`, `{"do":"card","card":"card/1/0"}`} {
		s.Ask(nil, http.MethodPost, "/s/"+first+"/do", command)
	}
	key := startInBrowser(s, browser, "/s/"+first+"/class", "")
	wantInState := func(text string) {
		t.Helper()
		if state := s.Get("/teach/" + key + "/state").Text; !strings.Contains(state, text) {
			t.Errorf("the class's copy lacks %s: %s", text, state)
		}
	}
	wantInState(`"speed":0.25`)
	wantInState(`"card":"card/1/0"`)
	wantInState(`"branch":2`)
	next := s.Ask(browser, http.MethodPost, teacherPath(key)+"/new?class=next", "", "Accept", "text/html")
	if to := next.Header.Get("Location"); to != teacherPath(key) {
		t.Errorf("a class that is still running is followed by %q", to)
	}

	second := s.Create(`{"seed":4711}`).ID
	s.Ask(nil, http.MethodPost, "/s/"+second+"/do", `{"do":"pace"}`)
	s.Ask(browser, http.MethodPost, teacherPath(key)+"/here", "session="+second, "Content-Type", webtest.FormType, "Accept", "text/html")
	wantInState(`"seed":4711`)
	wantInState(`"pace":true`)
	for _, projected := range []string{first, second} {
		if a := s.Get("/teach/" + projected + "/students.csv"); a.StatusCode != http.StatusNotFound {
			t.Errorf("a projected address opens the roster: %d", a.StatusCode)
		}
	}
}

func TestForgettingAClassLeavesOtherClassesAndTheServerAlone(t *testing.T) {
	s, browser := embedSite(t, Options{}), webtest.NewBrowser(t)
	cookiesAt := func(path string) string {
		page, _ := url.Parse(s.URL + path)
		return fmt.Sprint(browser.Jar.Cookies(page))
	}
	// A class that a program or an earlier version started can have the browser's playground as its key.
	ended := strings.TrimPrefix(s.Ask(browser, http.MethodPost, "/new", "").Header.Get("Location"), "/s/")
	browse(s, browser, "/teach/"+ended)
	dismiss(s, ended)
	running := startInBrowser(s, browser, "/teach", "")
	home, _ := url.Parse(s.URL)
	browser.Jar.SetCookies(home, []*http.Cookie{{Name: teachesCookie, Value: running, Path: "/"}}) // as its page does

	for _, key := range []string{ended, running} {
		if strings.Count(cookiesAt("/"), running) != 2 {
			t.Errorf("the running class is forgotten too early: %s", cookiesAt("/"))
		}
		s.Ask(browser, http.MethodPost, teacherPath(key)+"/forget", "")
		if left := cookiesAt(teacherPath(key)) + cookiesAt("/teach/"+key); strings.Contains(left, key) {
			t.Errorf("the cookies still have %s: %s", key, left)
		}
		if a := s.Get("/teach/" + key + "/students.csv"); a.StatusCode != http.StatusOK {
			t.Errorf("the private link no longer opens the roster: %d", a.StatusCode)
		}
	}
}

func TestEndedClassesAreListedWithTheirRostersAfterARestart(t *testing.T) {
	var journals journal.Memory
	dir, browser := t.TempDir(), webtest.NewBrowser(t)
	s := persistentSite(t, dir, &journals)
	c := &class{Site: s}
	c.made.ID = startInBrowser(s, browser, "/teach", "")
	c.code = c.waitRoom(s.Watch("/teach/"+c.made.ID+"/stream"), "the class", anyRoom).Code
	ann, _ := c.join()
	s.Ask(nil, http.MethodPost, "/teach/"+c.made.ID+"/do", `{"do":"ask","question":{"kind":"text","text":"Which?","options":["a","b"]}}`)
	ann.Command(`{"id":1,"do":"answer","question":1,"option":1}`)
	ann.NextOf("ack")
	second := startInBrowser(s, browser, "/teach", "lesson=one-lecture")
	dismiss(s, c.made.ID)
	dismiss(s, second)

	s = persistentSite(t, dir, &journals)
	_, teach := browse(s, browser, "/teaching")
	for _, key := range []string{c.made.ID, second} {
		roster := teacherPath(key) + "/students.csv"
		if !strings.Contains(teach.Text, roster) || strings.Contains(teach.Text, key) {
			t.Errorf("the Teach page doesn't link to %s, or has the key", roster)
		}
		if a := s.Ask(browser, http.MethodGet, roster, ""); a.StatusCode != http.StatusOK {
			t.Errorf("%s: %d", roster, a.StatusCode)
		}
	}
	f := c.waitRoom(s.Watch("/teach/"+c.made.ID+"/stream"), "the ended class", anyRoom)
	if !f.Ended || len(f.Students) != 1 || len(f.Results) != 1 || f.Results[0].Counts[1] != 1 {
		t.Errorf("the ended class is %+v", f)
	}

	s = persistentSite(t, dir, new(journal.Memory))
	if _, a := browse(s, webtest.NewBrowser(t), "/teach/"+c.made.ID); !strings.Contains(a.Text, teacherPath(c.made.ID)+"/students.csv") ||
		!strings.Contains(a.Text, teacherPath(c.made.ID)+"/delete") || strings.Contains(a.Text, "expire on") {
		t.Errorf("without its cluster, the class's page has no roster: %d", a.StatusCode)
	}
}

func TestTheTeachPageFoldsItsClasses(t *testing.T) {
	s, browser := embedSite(t, Options{}), webtest.NewBrowser(t)
	for range 3 {
		dismiss(s, startInBrowser(s, browser, "/teach", ""))
	}
	_, teach := browse(s, browser, "/teaching")
	shown, folded, _ := strings.Cut(teach.Text, "<details><summary>Your classes (3)")
	if a, b := strings.Count(shown, "/students.csv"), strings.Count(folded, "/students.csv"); a != 0 || b != 3 {
		t.Errorf("%d classes are shown and %d are folded", a, b)
	}
}
