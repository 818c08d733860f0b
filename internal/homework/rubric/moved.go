package rubric

import "slices"

// A Move says that steps of a built-in lesson are now in another lesson, with the same IDs.
type Move struct {
	From, To string
	Steps    []string
}

// Moves lets assignments, saved progress and certificates follow the steps of a lesson that has been split. If steps
// move again, add another line at the end.
var Moves = []Move{
	{From: "members-change", To: "membership-bug", Steps: []string{"unfinished", "mistake", "own-entry-first"}},
}

// Home returns the name of the lesson that has a step now.
func Home(lesson, step string) string {
	for _, m := range Moves {
		if m.From == lesson && slices.Contains(m.Steps, step) {
			lesson = m.To
		}
	}
	return lesson
}

// Split returns one rubric for each lesson that has some of r's steps now. The first one is for r's own lesson.
func (r Rubric) Split() []Rubric {
	parts := []Rubric{{Lesson: r.Lesson, Assumed: r.Assumed}}
	for _, s := range r.Steps {
		home := Home(r.Lesson, s.ID)
		i := slices.IndexFunc(parts, func(p Rubric) bool { return p.Lesson == home })
		if i < 0 {
			i, parts = len(parts), append(parts, Rubric{Lesson: home})
		}
		parts[i].Steps = append(parts[i].Steps, s)
	}
	return parts
}
