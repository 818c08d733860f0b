package practice

import (
	"encoding/json"
	"log/slog"
	"slices"
	"testing"

	"raftplayground/internal/practice"
	"raftplayground/internal/practice/puzzle"
	"raftplayground/lesson"
)

func TestABugAppearsAtMostTwiceInARound(t *testing.T) {
	for _, about := range []request{{Kind: "break-it"}, {Idea: "elections"}, {Idea: "membership"}, {Idea: "joint-consensus"}} {
		for n := range 6 * *rounds {
			in, seen := about, map[string]int{}
			in.Level, in.Seed = 1+int(n)%practice.Levels, 10*n
			for range 7 { // five exercises and two examples
				e := ask(t, &in)
				if in.Missed = missing(e, "null"); n%2 == 0 {
					in.Ladder = &ladder{Bug: bugOf(e.ID)}
				}
				switch data := e.Turns[0].Question.Data.(type) {
				case puzzle.Sandbox:
					seen[data.Bug]++
				case puzzle.Change:
					seen[data.Case]++
				}
			}
			for name, times := range seen {
				if times > 2 && puzzle.BugIn(name) != "" {
					t.Errorf("%s appears %d times in %v", name, times, in.After)
				}
			}
		}
	}
}

func TestTheFirstPuzzleIsADoubleVote(t *testing.T) {
	for level := 1; level <= practice.Levels; level++ {
		in := request{Kind: "break-it", Level: level, Ladder: &ladder{First: true}}
		if e := ask(t, &in); e.ID != puzzle.FirstPuzzle || bugOf(e.ID) != "vote-twice" || in.rungOf(e.ID) != help {
			t.Errorf("level %d starts with %v", level, e.ID)
		}
	}
}

func TestTheLowestRungIsAVerdictOnTheSameChange(t *testing.T) {
	for bug, want := range map[string]string{"vote-twice": "unsafe", "adopt-last-value": "unsafe", "candidate-waits": "slow"} {
		turn := ask(t, &request{Kind: "break-it", Level: 3, Ladder: &ladder{Bug: bug, Rungs: map[string]string{bug: decide}}}).Turns[0]
		if got := turn.Question.Data.(puzzle.Change).Case; got != bug {
			t.Errorf("asked about %s instead of %s", got, bug)
		}
		for _, option := range turn.Question.Fields[0].Options {
			if mark, err := turn.Mark(json.RawMessage(`{"verdict":"` + option.ID + `"}`)); err != nil || mark.Right != (option.ID == want) {
				t.Errorf("%s, %s: got %+v, %v", bug, option.ID, mark, err)
			}
		}
	}
}

func TestIntroductionsExist(t *testing.T) {
	library, err := lesson.NewLibrary(nil, LessonOptions(), slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	for bug, name := range bugLessons {
		if puzzle.BugIn(bug) != bug || !slices.ContainsFunc(library.Listings(), func(l lesson.Listing) bool { return l.Name == name }) {
			t.Errorf("there is no bug %s or no lesson %s", bug, name)
		}
	}
}

func TestBeTheServerMixesTheRoles(t *testing.T) {
	in, kinds := request{Kind: anyRole, Level: 1}, map[string]bool{}
	for range 8 {
		e := ask(t, &in)
		if kinds[e.Kind] = true; !isRole(e.Kind) || e.Idea == practice.Paxos {
			t.Errorf("a beginner gets %v", e.ID)
		}
	}
	if len(kinds) < 3 {
		t.Errorf("got only %v", kinds)
	}
}

func TestABeginnerMeetsNewBugsInTheOrderOfTheCourse(t *testing.T) {
	in := request{Kind: "break-it", Level: 1, Ladder: &ladder{Rungs: map[string]string{"vote-twice": alone}}}
	if e := ask(t, &in); bugOf(e.ID) == "vote-twice" || e.Idea != practice.Elections && e.Idea != practice.Replication {
		t.Errorf("the second bug is %s", bugOf(e.ID))
	}
}
