package roleplay

import (
	"encoding/json"
	"slices"
	"testing"

	"raftplayground/raft/check"
	"raftplayground/raft/sim"
	"raftplayground/web/i18n"
)

var allWitnesses = []*witness{
	voteTwice, voteForShorter, voteForLonger, winWithMinority, countVoteTwice, countStaleVote, candidateStays, leaderStays,
	obeyOldLeader, appendAfterGap, appendAfterMismatch, keepConflict, keepTail, deleteMatching, commitUnverified,
	commitOnMinority, commitOldTerm, overstateMatch, countStaleAck,
	forgetVote, forgetEntries, forgetPromise, forgetAccepted, repeatBallot,
	promiseLower, hideAccepted, acceptLower, keepOldPromise,
	proposeEarly, countPromiseTwice, countStalePromise, proposeOwn, proposeOlder, chooseEarly, countAcceptedTwice, countStaleAccepted,
}

// replay runs a scenario from its JSON, as the playground does.
func replay(t *testing.T, scenario sim.Scenario, observe func(*sim.Event)) *sim.Cluster {
	t.Helper()
	raw, err := json.Marshal(scenario)
	if err != nil {
		t.Fatal(err)
	}
	if scenario, err = sim.ParseScenario(raw); err != nil {
		t.Fatal(err)
	}
	c, err := scenario.Run(observe, check.All())
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func TestOneMistakeDoesTheDamage(t *testing.T) {
	for _, w := range allWitnesses {
		t.Run(w.name, func(t *testing.T) {
			run, err := w.in(i18n.For(i18n.English)).Run(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			found := false
			replay(t, run.Scenario, func(e *sim.Event) {
				if e.Kind == sim.ViolationFound {
					found = found || e.Violation.Property == w.property && e.At >= run.Notes[1].At
				}
			})
			if !found {
				t.Errorf("the mistake doesn't lead to a violation of %s", w.property)
			}
			off := slices.IndexFunc(run.Scenario.Actions, func(a sim.Action) bool { return a.Do == "break" })
			on := slices.IndexFunc(run.Scenario.Actions, func(a sim.Action) bool { return a.Do == "mend" })
			if actions := run.Scenario.Actions; on < off || actions[on].At != actions[off+1].At {
				t.Errorf("the rule is off for more than one step")
			}

			control, _, err := w.play(t.Context(), false)
			if err != nil {
				t.Fatal(err)
			}
			if violations := replay(t, control.Scenario, nil).Violations(); len(violations) > 0 {
				t.Errorf("without the mistake: %s", violations[0].Detail)
			}
		})
	}
}
