package essay

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftplayground/internal/export/story"
	"raftplayground/internal/testkit/golden"
	"raftplayground/raft/sim"
	"raftplayground/web/i18n"
)

func TestBothLanguagesEmbedEveryStory(t *testing.T) {
	for _, lang := range []string{i18n.English, i18n.Chinese} {
		text, err := HTML(lang, "/raft")
		if n := strings.Count(text, "<iframe"); err != nil || n != len(Stories()) {
			t.Fatalf("%s has %d figures (%v)", lang, n, err)
		}
		for _, name := range Stories() {
			if !strings.Contains(text, `src="/raft/embed?story=`+name+"&amp;lang="+lang) {
				t.Errorf("%s lacks %s", lang, name)
			}
		}
	}
}

// The transcript puts each caption next to what the run did, so that neither changes without a look at the other.
func TestCaptionsMatchTheirRuns(t *testing.T) {
	var out strings.Builder
	for _, name := range Stories() {
		s, err := story.ParseFile(Story(name))
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		from := s.From
		for i, c := range s.Chapters {
			if c.Caption.Chinese == "" {
				t.Errorf("%s: chapter %d has no Chinese caption", name, i+1)
			}
			fmt.Fprintf(&out, "%s %d: %s\n", name, i+1, c.Caption.English)
			run := s.Scenario
			run.Until, run.Actions = c.Until, slices.DeleteFunc(slices.Clone(run.Actions), func(a sim.Action) bool { return a.At > c.Until })
			cluster, err := run.Run(func(e *sim.Event) {
				if e.At >= from && e.Kind == sim.Returned {
					fmt.Fprintf(&out, "  %v got its reply\n", e.Operation.Client)
				}
			})
			if err != nil {
				t.Fatal(err)
			}
			for _, v := range cluster.State().Servers {
				fmt.Fprintf(&out, "  %v %s %s term=%d vote=%v log=%d commit=%d x=%s\n",
					v.Server, v.Status, v.Role, v.CurrentTerm, v.VotedFor, len(v.Log), v.CommitIndex, v.Machine["x"])
			}
			from = c.Until + 1
		}
	}
	golden.Compare(t, "testdata/captions.txt", []byte(out.String()))
}
