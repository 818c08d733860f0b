package ranges

import (
	"slices"

	"raftplayground/raft"
)

// Step is one of the highlighted moves, with the whole run after it.
type Step struct {
	Move  string      `json:"move"` // its label is ranges.tour.<Move> in the catalogs
	Run   Run         `json:"run"`
	Pause raft.Micros `json:"pause,omitempty"` // where playback waits for the next move, if not at the end
}

// tourSeed happens to give each of nine servers three copies and one leader, so the planner has nothing to do at first.
const tourSeed = 10163

// Tour returns the moves that lead through the page. tour_test.go checks what each one shows.
func Tour() []Step {
	run := Run{Version, tourSeed, Settings{Servers: 9, Ranges: 1, Copies: 3, Placement: AcrossZones}, []Action{}}
	steps := []Step{{Move: "start", Run: run}}
	step := func(move string, actions ...Action) {
		run.Actions = append(slices.Clip(run.Actions), actions...)
		steps = append(steps, Step{Move: move, Run: run})
	}
	at := func(ms raft.Micros, a Action) Action {
		a.At = ms * millisecond
		return a
	}
	run.Settings.Ranges = 9
	step("split")
	step("crashOne", at(500, Action{Do: DoCrash, Servers: SetOf(2)}))
	step("restartOne", at(4000, Action{Do: DoRestart, Servers: SetOf(2)}))
	step("crashTwo", at(7500, Action{Do: DoCrash, Servers: SetOf(2, 5)}))
	step("restartTwo", at(11000, Action{Do: DoRestart, Servers: SetOf(2, 5)}))
	step("crashZone", at(14500, Action{Do: DoCrash, Servers: zones[2]}))
	step("restartZone", at(18000, Action{Do: DoRestart, Servers: zones[2]}))

	beforeTransfer := run
	transfer := at(22000, Action{Do: DoTransfer, From: accounts[0], Amount: 10})
	crash := at(22720, Action{Do: DoCrashClient, Transfer: 1}) // between the two unlocks
	read := at(23000, Action{Do: DoRead, Key: accounts[1]})
	step("transfer", transfer)
	steps[len(steps)-1].Pause = crash.At - Tick
	step("crashClient", crash)
	step("read", read)
	run = beforeTransfer
	step("guess", at(21900, Action{Do: DoBreak, Rule: ruleAsk}), transfer, crash, read)
	run = beforeTransfer
	step("private", at(21900, Action{Do: DoBreak, Rule: ruleStore}), transfer, at(22500, crash), read)
	return steps
}
