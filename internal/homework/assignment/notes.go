package assignment

import "raftplayground/web/i18n"

var doubtTexts = map[Doubt]string{
	LessonChanged: "ui.assignment.status.changed",
	Unavailable:   "ui.assignment.status.unavailable",
	Lost:          "ui.assignment.status.lost",
}

// Text says in a few words why a grade is unknown.
func (d Doubt) Text(p *i18n.Printer) string { return p.T(doubtTexts[d]) }

// Notes returns what the results page and the spreadsheet say about a student who has joined, apart from the scores.
func (r Row) Notes(p *i18n.Printer) (notes []string) {
	if doubt := r.Doubt(); doubt != Known {
		notes = append(notes, doubt.Text(p))
	}
	if r.Restored() {
		notes = append(notes, p.T("ui.assignment.status.restored"))
	}
	if len(r.Entries) > 1 {
		notes = append(notes, p.T("ui.assignment.status.duplicate", i18n.A("n", len(r.Entries))))
	}
	if r.Unlisted {
		notes = append(notes, p.T("ui.assignment.status.unlisted"))
	}
	if !r.Best.Extension.IsZero() {
		notes = append(notes, p.T("ui.assignment.status.extended"))
	}
	if r.Best.Adopted {
		notes = append(notes, p.T("ui.assignment.status.adopted"))
	}
	return notes
}

// A Part is one kind of work that counts in a grade on correctness.
type Part int

// The kinds of Part.
const (
	Exercises Part = iota
	Questions
	Tasks
)

// Title returns the heading of the part's column.
func (part Part) Title(p *i18n.Printer) string {
	return p.T([]string{"ui.assignment.part.exercises", "ui.assignment.part.questions", "ui.assignment.part.tasks"}[part])
}

// Parts returns the kinds of work that the assignment has. There are none if it is graded on completion.
func (a *Assignment) Parts() (parts []Part) {
	has := [Tasks + 1]bool{Exercises: len(a.Exercises) > 0}
	for _, r := range a.Rubrics {
		for _, step := range r.Steps {
			has[Questions], has[Tasks] = has[Questions] || len(step.Right) > 0, has[Tasks] || len(step.Goals) > 0
		}
	}
	for part, counts := range has {
		if counts && a.Grading.Correctness {
			parts = append(parts, Part(part))
		}
	}
	return parts
}

// Columns returns the scores that a table shows for a readable entry: one for each of the assignment's parts, or for each lesson.
func (a *Assignment) Columns(e Entry) (scores []Score) {
	if !a.Grading.Correctness {
		return e.Lessons
	}
	for _, part := range a.Parts() {
		scores = append(scores, []Score{e.Exercises, e.Questions, e.Tasks}[part])
	}
	return scores
}
