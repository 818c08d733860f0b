package ui

import (
	"strings"
	"testing"
)

// Each lesson of the course has a picture of what it is about: logs, or else roles and messages.
func TestEachLessonHasAPicture(t *testing.T) {
	all, problems := builtInLessons()
	if problems != nil {
		t.Fatal(problems)
	}
	for _, l := range all {
		k, err := SketchOf(l)
		if err != nil {
			t.Errorf("%s: %v", l.Name, err)
			continue
		}
		kinds := make(map[string]bool)
		for _, b := range k.Bars {
			kind, _, _ := strings.Cut(b.Class, " ")
			kinds[kind] = true
		}
		// Outside the course, a lesson may show logs that never differ. Its picture then falls back to the roles.
		wantsLogs := showsLogs(l) && l.Part != ""
		if !kinds["entry"] && (wantsLogs || !kinds["leader"]) {
			t.Errorf("%s: the picture shows only %v", l.Name, kinds)
		}
		if l.Name == "snapshots" && !kinds["snapshot"] {
			t.Errorf("%s: the picture shows no snapshot", l.Name)
		}
	}
}
