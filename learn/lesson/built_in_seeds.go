package lesson

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"sync"
)

// foundSeeds is the result of searchSeeds for one step.
type foundSeeds struct {
	Seeds     []uint64 `json:"seeds"`
	Preferred []uint64 `json:"preferred"`
}

// builtInSeedsJSON saves every server the search for the built-in lessons. After changing a lesson or the simulator, rewrite it:
//
//	go test ./learn/lesson -run BuiltInSeeds -update
//
//go:embed built_in_seeds.json
var builtInSeedsJSON []byte

// builtInSeeds has the steps that have seeds, by builtInKey.
var builtInSeeds = sync.OnceValue(func() map[string]foundSeeds {
	var all map[string]foundSeeds
	if err := json.Unmarshal(builtInSeedsJSON, &all); err != nil {
		panic(fmt.Errorf("reading the built-in lessons' seeds: %w", err))
	}
	return all
})

func builtInKey(l *Lesson, s *Step) string { return l.Name + "/" + s.ID }

// useBuiltInSeeds makes Seeds look up the lesson's steps. A variant's steps are copies, so they aren't affected.
func (l *Lesson) useBuiltInSeeds() {
	for _, s := range l.Steps {
		s.cache.builtInKey = builtInKey(l, s)
	}
}
