// Package counterexample has, for each safety rule, a short run that violates a property without that rule.
// Package search found the runs. After adding a rule, run "go run generate.go" in this folder.
package counterexample

import (
	_ "embed"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"sync"

	"raftplayground/raft/sim"
)

// ErrNone means that there is no such rule, or that no violation is known without it.
var ErrNone = errors.New("no counterexample is known")

//go:embed runs.json
var file []byte

var runs = sync.OnceValue(func() (byRule map[string]json.RawMessage) {
	if err := json.Unmarshal(file, &byRule); err != nil {
		panic(err) // the file is generated and tested
	}
	return byRule
})

// Rules returns the names of the rules that have a counterexample.
func Rules() []string { return slices.Sorted(maps.Keys(runs())) }

// For returns a run that ends shortly after the violation.
func For(rule string) (sim.Scenario, error) {
	text, ok := runs()[rule]
	if !ok {
		return sim.Scenario{}, ErrNone
	}
	return sim.ParseScenario(text)
}
