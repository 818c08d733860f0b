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
	if r.Best.Adopted {
		notes = append(notes, p.T("ui.assignment.status.adopted"))
	}
	return notes
}
