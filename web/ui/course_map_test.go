package ui

import (
	"slices"
	"strings"
	"testing"

	"raftplayground/lesson"
	"raftplayground/web/i18n"
)

func TestMapPlacesEveryLesson(t *testing.T) {
	d := LessonsData{
		Printer: i18n.For(i18n.English),
		Lessons: []LessonData{{Name: "safe", Part: "safety"}, {Name: "mine"}, {Name: "vote", Part: "elections"}},
		Sections: []LessonSection{
			{Name: "challenges", Lessons: []LessonData{{Name: "one", Practices: "safe"}, {Name: "stray", Practices: "gone"}, {Name: "two", Practices: "safe"}}},
			{Name: "rules", Lessons: []LessonData{{Name: "three", Practices: "safe"}}},
		},
	}
	var got []string
	for _, part := range d.parts() {
		for _, l := range part.Lessons {
			got = append(got, part.ID+"/"+l.Name+"("+l.practiceCounts(d.Printer)+")")
		}
	}
	if want := "elections/vote() safety/safe(2 challenges · 1 rule to break) own/mine()"; strings.Join(got, " ") != want {
		t.Errorf("got %q, want %q", got, want)
	}
	groups := d.groups(d.Sections[0])
	if len(groups) != 2 || groups[0].Of.Name != "safe" || groups[1].Of != nil || groups[1].Lessons[0].Name != "stray" {
		t.Errorf("a challenge whose lesson is gone should be listed last: %+v", groups)
	}
}

func TestEveryPartHasATitle(t *testing.T) {
	for _, id := range lesson.CourseParts {
		if _, ok := partTexts[id]; !ok {
			t.Errorf("part %q is missing from partTexts", id)
		}
	}
}

func TestTextVersionHasFiguresAndSummary(t *testing.T) {
	all, problems := builtInLessons()
	if problems != nil {
		t.Fatal(problems)
	}
	p := i18n.For(i18n.English)
	takeaways := 0
	for _, l := range all {
		figures, err := FiguresOf(l)
		if err != nil {
			t.Fatalf("%s: %v", l.Name, err)
		}
		var page strings.Builder
		if err := LessonPage(LessonsData{Printer: p, Figures: figures}, LessonOf(l, all, p, "")).Render(t.Context(), &page); err != nil {
			t.Fatal(err)
		}
		rings := len(l.Steps)
		for id, f := range figures {
			if !f.replaced {
				continue
			}
			rings--
			if slices.ContainsFunc(l.Steps, func(s *lesson.Step) bool { return s.ID == id && s.Experiment != nil }) {
				continue
			}
			if own := f.drawings(p, ""); len(own) == 0 || !strings.Contains(page.String(), own[0]) {
				t.Errorf("%s: step %s has neither a ring nor its own figure", l.Name, id)
			}
		}
		if n := strings.Count(page.String(), `<figure class="figure">`); l.Trace == nil && n != rings {
			t.Errorf("%s has %d rings, want %d", l.Name, n, rings)
		}
		for _, takeaway := range l.Text(i18n.English).Summary {
			takeaways++
			if !strings.Contains(page.String(), takeaway) {
				t.Errorf("%s lacks the takeaway %q", l.Name, takeaway)
			}
		}
	}
	if takeaways == 0 {
		t.Error("no lesson has a summary")
	}
}
