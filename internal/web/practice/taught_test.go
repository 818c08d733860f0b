package practice

import (
	"strings"
	"testing"

	"raftplayground/internal/practice"
	"raftplayground/internal/practice/bank"
	"raftplayground/web/i18n"
)

func TestALessonEndsWithWhatItHasTaught(t *testing.T) {
	for name := range taughtLater {
		for level := 1; level <= practice.Levels; level++ {
			in := request{Idea: string(practice.IdeasOf(name)[0]), Lesson: name, Version: bank.Version, Level: level, Single: true}
			for in.Seed = range uint64(8) {
				e, err := in.fresh(t.Context(), i18n.For(i18n.English))
				if err != nil {
					t.Fatal(err)
				}
				template := templateOf(e)
				if in.isUntaught(template) || name == "three-roles" && !strings.HasPrefix(template, "be-candidate/") {
					t.Errorf("%s ends with %s", name, template)
				}
				in.After, in.Seen = append(in.After, template), append(in.Seen, fingerprintOf(e))
			}
		}
	}
}

func TestAnEasierExerciseIsAPuzzleOnlyIfThereIsNothingElse(t *testing.T) {
	for _, in := range []request{{Idea: "elections"}, {Kind: "break-it"}} {
		in.Version, in.Level, in.Single, in.Easier = bank.Version, 1, true, true
		for in.Seed = range uint64(12) {
			e, err := in.fresh(t.Context(), i18n.For(i18n.English))
			if err != nil || (bugOf(e.ID) == "") != (in.Kind == "") {
				t.Errorf("%s%s, seed %d: got %+v, %v", in.Idea, in.Kind, in.Seed, e, err)
			}
		}
	}
}
