package web

import (
	"net/http"
	"net/url"
	"strings"
	"testing"

	"raftplayground/raft"
	"raftplayground/raft/systems"
	"raftplayground/static"
)

// begun is the part of a scenario that says how its cluster began.
type begun struct {
	Config struct {
		ElectionTimeout [2]raft.Micros
		Heartbeat       raft.Micros
		PreVote         bool
	}
}

// Each system on the page begins a cluster with the settings that the table has.
func TestNewClusterAsInOtherSystems(t *testing.T) {
	s := newSite(t, newDefaultLimits(), Options{})
	for _, lang := range []string{"en", "zh"} {
		page := s.get("/systems?lang="+lang, "Accept", "text/html")
		if page.StatusCode != http.StatusOK || strings.Contains(page.body, "ui.systems") || strings.Contains(page.body, "system.") {
			t.Errorf("%s: %d\n%s", lang, page.StatusCode, page.body)
		}
		for _, system := range systems.All() {
			if !strings.Contains(page.body, `value="`+system.ID+`"`) || !strings.Contains(page.body, system.Sources[0]) {
				t.Errorf("%s: %s is not offered with its sources", lang, system.Name)
			}
		}
	}
	const form = "application/x-www-form-urlencoded"
	for _, system := range systems.All() {
		made := s.ask(nil, http.MethodPost, "/new", url.Values{"system": {system.ID}}.Encode(), "Content-Type", form)
		if made.StatusCode != http.StatusSeeOther {
			t.Fatalf("%s: %d", system.ID, made.StatusCode)
		}
		run := parse[begun](t, s.get(made.Header.Get("Location")+"/scenario").body)
		if got := run.Config; got.ElectionTimeout != system.ElectionTimeout || got.Heartbeat != system.Heartbeat || got.PreVote != system.PreVote {
			t.Errorf("%s: %+v", system.ID, got)
		}
	}
	wantPage(t, s.ask(nil, http.MethodPost, "/new", "system=none", "Content-Type", form), http.StatusBadRequest, "en")
}

// The form for a new cluster names the algorithm that it runs; the page of one with Multi-Paxos speaks of ballots, and knows its rules.
func TestNewClusterOfAnAlgorithm(t *testing.T) {
	s := newSite(t, newDefaultLimits(), Options{})
	const form = "application/x-www-form-urlencoded"
	begin := func(fields string) answer { return s.ask(nil, http.MethodPost, "/new", fields, "Content-Type", form) }
	page := s.get("/systems", "Accept", "text/html").body
	for algorithm, term := range map[string]string{"raft": "term {term}", "paxos": "ballot {term:ballot}"} {
		if !strings.Contains(page, `name="algorithm" value="`+algorithm+`"`) {
			t.Errorf("%s is not offered", algorithm)
		}
		made := begin("algorithm=" + algorithm)
		if made.StatusCode != http.StatusSeeOther {
			t.Fatalf("%s: %d", algorithm, made.StatusCode)
		}
		shown := s.get(made.Header.Get("Location"), "Accept", "text/html").body
		if !strings.Contains(shown, `"ui.ring.term"`) { // the page has only the texts that differ from the cached ones
			shown += s.get(static.URL(static.MessagesScript("en"))).body
		}
		if !strings.Contains(shown, `"ui.ring.term":"`+term+`"`) || strings.Contains(shown, `"fillGaps":"§3"`) != (algorithm == "paxos") {
			t.Errorf("%s: the page has other words, or other rules", algorithm)
		}
	}
	for fields, label := range map[string]string{"servers=9": "Raft · 9 servers", "servers=3&algorithm=paxos": "Paxos · 3 servers", "servers=7&system=etcd": "Raft · 7 servers"} {
		if !strings.Contains(s.get(begin(fields).Header.Get("Location")).body, label) {
			t.Errorf("%s: the page doesn't say %q", fields, label)
		}
	}
	if both := begin("algorithm=both"); both.StatusCode != http.StatusSeeOther || !strings.HasSuffix(both.Header.Get("Location"), "/beside") {
		t.Errorf("both: %d, to %q", both.StatusCode, both.Header.Get("Location"))
	}
	for _, wrong := range []string{"algorithm=zab", "servers=0", "servers=10", "servers=many", "algorithm=paxos&system=etcd"} {
		wantPage(t, begin(wrong), http.StatusBadRequest, "en")
	}
}
