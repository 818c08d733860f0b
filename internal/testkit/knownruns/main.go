// Command knownruns prints every built-in lesson step and story as JSON, for the tests of the page's layout in
// static/src/views/log/layout.test.ts.
package main

import (
	"context"
	"encoding/json"
	"log"
	"os"
	"slices"

	"raftplayground/internal/counterexample"
	"raftplayground/internal/export/essay"
	"raftplayground/internal/export/story"
	"raftplayground/lesson"
	"raftplayground/raft/check"
	"raftplayground/raft/sim"
	"raftplayground/web/i18n"
	"raftplayground/web/ui"
)

type step struct {
	Name  string   `json:"name"`
	Shows []string `json:"shows,omitempty"`
	Lang  string   `json:"lang"`
	Deck  any      `json:"deck"`
	// States has the cluster of each card, including those of the solution.
	States []sim.State `json:"states"`
}

func main() {
	all := map[string]any{"steps": slices.Concat(steps(i18n.English), steps(i18n.Chinese)), "stories": stories()}
	if err := json.NewEncoder(os.Stdout).Encode(all); err != nil {
		log.Fatal(err)
	}
}

func steps(lang string) (all []step) {
	lessons, _ := lesson.BuiltIn(lesson.Options{}) // Package lesson tests for problems.
	for _, l := range lessons {
		if l.Trace != nil {
			continue
		}
		page := must(ui.PlayableListedLesson(l, lesson.ListingsOf(lessons), i18n.For(lang), ""))
		for _, s := range l.Steps {
			all = append(all, step{l.Name + "/" + s.ID, s.Shows, lang, page.Player.Decks[s.ID], play(must(l.Opening(s)), must(l.Deck(s, lang)))})
		}
	}
	return all
}

// play follows the cards as the player does.
func play(run sim.Scenario, deck *lesson.Deck) (states []sim.State) {
	run.Hash = ""
	for _, card := range slices.Concat(deck.Cards, deck.Solution) {
		run.Until = card.At
		states = append(states, must(run.Run(nil, check.All())).State())
		if card.Rewind != nil {
			run.Actions = run.Actions[:card.Rewind.Actions]
		}
		run.Actions = slices.Concat(run.Actions, card.Actions)
	}
	return states
}

func stories() map[string]json.RawMessage {
	all := map[string]json.RawMessage{}
	for _, name := range essay.Stories() {
		all[name] = record(essay.Story(name))
	}
	for _, rule := range counterexample.RulesWithStory() {
		all[rule] = record(counterexample.Story("fail-" + rule))
	}
	return all
}

func record(file []byte) []byte {
	_, data, err := must(must(story.ParseFile(file)).Between(0, 0)).Record(context.Background(), i18n.For(i18n.English))
	return must(data, err)
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
