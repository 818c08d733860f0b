package practice

import (
	"slices"
	"testing"

	"raftplayground/internal/practice"
	"raftplayground/internal/practice/bank"
)

func aimOf(t *testing.T, id practice.ID) practice.Aim {
	t.Helper()
	kind, err := bank.KindOf(id)
	if err != nil {
		t.Fatal(err)
	}
	return kind.AimOf(id)
}

func TestExamsCoverTheCourseAndDiffer(t *testing.T) {
	seen := map[practice.ID]bool{}
	for seed := range uint64(50) {
		ids := exam{seed, examLength, 1, practice.Ideas()}.exercises()[0]
		kinds, ideas, easy := map[string]bool{}, map[practice.Idea]bool{}, 0
		for _, id := range ids {
			if seen[id] {
				t.Errorf("exam %d repeats %v", seed, id)
			}
			seen[id], kinds[id.Kind], ideas[aimOf(t, id).Idea] = true, true, true
			if id.Level == 1 {
				easy++
			}
		}
		if len(ids) != 20 || len(kinds) < 10 || len(ideas) != len(ideaNames()) || easy > len(ids)/2 {
			t.Errorf("exam %d has %d exercises of %d kinds on %d ideas, and %d are at level 1", seed, len(ids), len(kinds), len(ideas), easy)
		}
	}
}

func TestVariantsAreEquallyHard(t *testing.T) {
	e := exam{7, maxLength, maxVariants, []practice.Idea{practice.UpToDate, practice.Paxos}}
	variants := e.exercises()
	if !slices.Equal(variants[1], e.exercises()[1]) {
		t.Error("the same seed gives another exam")
	}
	for _, variant := range variants[1:] {
		for i, id := range variant {
			first := variants[0][i]
			if id.Kind != first.Kind || id.Level != first.Level || aimOf(t, id) != aimOf(t, first) || id.Seed == first.Seed {
				t.Errorf("exercise %d is %v in one variant and %v in another", i, first, id)
			}
			if idea := aimOf(t, id).Idea; !slices.Contains(e.ideas, idea) {
				t.Errorf("%v is about %s", id, idea)
			}
		}
	}
}
