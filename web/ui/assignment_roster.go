package ui

import (
	"cmp"
	"slices"

	"raftplayground/internal/homework/gradebook"
	"raftplayground/web/i18n"
)

// candidateGroups returns the candidates for IDs and those for addresses, if there are any.
func candidateGroups(all []gradebook.Candidate) (groups [][]gradebook.Candidate) {
	for _, isEmail := range []bool{false, true} {
		if group := slices.DeleteFunc(slices.Clone(all), func(c gradebook.Candidate) bool { return c.Email != isEmail }); len(group) > 0 {
			groups = append(groups, group)
		}
	}
	return groups
}

func candidateLabel(p *i18n.Printer, c gradebook.Candidate) string {
	heading := cmp.Or(c.Heading, p.T("ui.assignment.roster.pick.column", i18n.A("i", c.Column+1)))
	return p.T("ui.assignment.roster.pick.sample", i18n.A("heading", heading), i18n.A("value", c.Sample))
}

func isGuess(row gradebook.SkippedRow) bool { return row.Reason == gradebook.SkipGuessed }

// guessedColumns returns the headings of the columns that an earlier version guessed, or "".
func guessedColumns(rows []gradebook.SkippedRow) string {
	if i := slices.IndexFunc(rows, isGuess); i >= 0 {
		return rows[i].Text
	}
	return ""
}

func withoutGuess(rows []gradebook.SkippedRow) []gradebook.SkippedRow {
	return slices.DeleteFunc(slices.Clone(rows), isGuess)
}
