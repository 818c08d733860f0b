package lesson

import (
	"bytes"
	"encoding/json"
	"log/slog"
	"reflect"
	"testing"

	"raftplayground/test/kit/golden"
)

func TestBuiltInSeedsAreCurrent(t *testing.T) {
	if testing.Short() {
		t.Skip("searches for the seeds of every step")
	}
	library, err := NewLibrary(nil, Options{}, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	all := map[string]foundSeeds{}
	for _, l := range library.All() {
		for _, s := range l.Steps {
			if found := l.searchSeeds(s); len(found.Seeds) > 0 {
				all[builtInKey(l, s)] = found
			}
		}
	}
	encoded, err := json.Marshal(all)
	if err != nil {
		t.Fatal(err)
	}
	oneStepPerLine := bytes.ReplaceAll(encoded, []byte("},"), []byte("},\n"))
	golden.Compare(t, "built_in_seeds.json", append(oneStepPerLine, '\n'))
}

func TestOnlyBuiltInStepsUseTheListedSeeds(t *testing.T) {
	l := builtInLesson(t, "two-leaders")
	first := l.Steps[0]
	if got, want := l.Seeds(first), l.searchSeeds(first).Seeds; len(got) == 0 || !reflect.DeepEqual(got, want) {
		t.Fatalf("the listed seeds are %v, but the search finds %v", got, want)
	}
	variant := l.WithSeeds(map[string]uint64{first.ID: l.Seeds(first)[0]})
	if got := variant.Seeds(variant.Steps[0]); reflect.DeepEqual(got, l.Seeds(first)) {
		t.Errorf("a variant has the original's seeds %v, which include its own", got)
	}
}
