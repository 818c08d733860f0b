package gradebook

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftplayground/internal/budget"
	"raftplayground/internal/text/spreadsheet"
	"raftplayground/internal/text/usertext"
)

// Candidate is a column under an unknown heading whose values could be what students enter. Only the teacher can tell student IDs
// from phone numbers, or a student's address from their lab partner's.
type Candidate struct {
	Column  int    `json:"column"`
	Heading string `json:"heading,omitempty"` // empty in a file without a header
	Sample  string `json:"sample"`
	Email   bool   `json:"email,omitempty"` // it has addresses rather than IDs
	Used    bool   `json:"used,omitempty"`
}

// Value names the candidate in a form. It isn't the column's number, which in a later upload may be another column's.
func (c Candidate) Value() string { return cmp.Or(c.Heading, strconv.Itoa(c.Column+1)) }

func (c Candidate) field() field {
	if c.Email {
		return email
	}
	return studentID
}

// Question asks the teacher which candidates identify the students.
type Question struct {
	Candidates []Candidate `json:"candidates"`
	// Rows are the file's rows, without the columns that no answer needs.
	Rows []spreadsheet.Row `json:"rows,omitempty"`
}

// Headings are the headings of the columns that a teacher has picked, so that the next version of the file needs no question.
type Headings struct {
	ID    string `json:"id,omitempty"`
	Email string `json:"email,omitempty"`
}

// maxCandidates keeps the question short, and a wide gradebook within one record.
const maxCandidates = 12

// table is a file with its first header, which is -1 if there is none.
type table struct {
	rows   []spreadsheet.Row
	header int
	named  columns
}

func (t table) sample() []spreadsheet.Row {
	return t.rows[t.header+1 : min(len(t.rows), t.header+1+maxSampledRows)]
}

// fills reports whether any student has a value in a named column.
func (t table) fills(f field) bool {
	return slices.ContainsFunc(t.sample(), func(row spreadsheet.Row) bool { return t.named.cell(row, f) != "" })
}

// suffices reports whether the named columns have something that students may enter.
func (t table) suffices(entered Entered) bool {
	return slices.ContainsFunc(t.sample(), func(row spreadsheet.Row) bool {
		return slices.ContainsFunc(identifierFields, func(f field) bool {
			cell := t.named.cell(row, f)
			isEmail := kindOf(cell) == email
			return cell != "" && (isEmail || f != email) && entered.allows(isEmail) && !isHeading(cell)
		})
	})
}

// candidates lists the columns that could hold what students enter, for each kind of identifier that no named column has.
func (t table) candidates(meter *budget.Meter, entered Entered) (all []Candidate) {
	rows, isUnnamed := t.sample(), !t.named.identify()
	taken := slices.Collect(maps.Values(t.named))
	byKind := columnsByKind(rows)
	for _, f := range []field{studentID, email} {
		if t.fills(f) {
			continue
		}
		found := slices.DeleteFunc(slices.Clone(byKind[f]), func(column int) bool {
			isWanted := entered.allows(f == email) || isUnnamed || isIssued(t.rows[t.header].Cell(column))
			return !isWanted || slices.Contains(taken, column) || meter.Err() != nil || !t.named.identifiesBy(meter, f, column, rows)
		})
		if len(found) == 0 && isUnnamed { // even 007 is better than nothing
			found = byKind[f]
		}
		for _, column := range found[:min(len(found), maxCandidates)] {
			c := Candidate{Column: column, Email: f == email}
			if t.header >= 0 {
				c.Heading = usertext.Line(t.rows[t.header].Cell(column), 60)
			}
			if slices.ContainsFunc(all, func(other Candidate) bool { return other.Heading == c.Heading }) {
				c.Heading = "" // its number tells it apart
			}
			first := slices.IndexFunc(rows, func(row spreadsheet.Row) bool { return kindOf(row.Cell(column)) == f })
			c.Sample = usertext.Line(rows[first].Cell(column), 60)
			all = append(all, c)
		}
	}
	return all
}

var issuedHeading = regexp.MustCompile(`^(orgdefined|empl|banner|campus|university|school)(id|email(address)?)$`)

// isIssued reports whether a heading names an identifier that the school issues. Such a column is a candidate rather than a named
// column, because a “Campus ID” can also be the same for every student.
func isIssued(heading string) bool {
	return len(heading) <= MaxName && issuedHeading.MatchString(headingKey(heading))
}

// withIssued also uses the first issued ID and address, unless a candidate of that kind is in use.
func withIssued(candidates []Candidate) []Candidate {
	all := slices.Clone(candidates)
	for i, c := range all {
		if isIssued(c.Heading) && !slices.ContainsFunc(all, func(other Candidate) bool { return other.Used && other.Email == c.Email }) {
			all[i].Used = true
		}
	}
	return all
}

var idHeading = regexp.MustCompile(`(ID|Id|\bid)$`)

// guesses lists the candidates to try in turn when the roster would otherwise have nothing that students enter.
func (t table) guesses(candidates []Candidate, entered Entered) (guesses []Candidate) {
	ids := slices.DeleteFunc(slices.Clone(candidates), func(c Candidate) bool { return c.Email })
	addresses := candidates[len(ids):]
	if len(ids) > 1 && !t.named.identify() {
		return nil
	}
	// Earlier versions took the first of several columns of addresses, and programs that upload such a file must keep working.
	if len(addresses) == 1 || len(addresses) > 1 && !t.named.identify() {
		guesses = append(guesses, addresses[0])
	}
	// An address is seldom anything but the student's, while a number often is.
	if len(ids) == 1 && entered.ID && (!entered.Email || idHeading.MatchString(ids[0].Heading)) {
		return append(ids, guesses...)
	}
	if len(ids) == 1 {
		guesses = append(guesses, ids[0])
	}
	return guesses
}

// notAnID matches row numbers, scores and dates.
var notAnID = regexp.MustCompile(`^(.{0,3}|\d+[.,]\d+%?|\d{1,4}[-/.]\d{1,2}[-/.]\d{1,4}\b.*)$`)

// identifiesBy reports whether most students have a value of this kind in the column, and hardly any two have the same.
func (c columns) identifiesBy(meter *budget.Meter, f field, column int, rows []spreadsheet.Row) bool {
	students, having, values := map[string]bool{}, map[string]bool{}, map[string]bool{}
	for _, row := range rows {
		student := cmp.Or(c.cell(row, email), c.cell(row, studentID), c.cell(row, login), c.cell(row, canvasID), c.name(row), strconv.Itoa(row.Number))
		cell := row.Cell(column)
		if meter.Spend(1); len(cell) > MaxIdentifier {
			continue
		}
		if students[student] = true; kindOf(cell) != f {
			continue
		}
		meter.Spend(budget.Units(20 + 5*len(cell)))
		cell = unformatted(cell)
		if exponent.MatchString(cell) { // rounded IDs look alike, and are rejected with the reason later
			having[student], values[student] = true, true
		} else if _, valid := CleanIdentifier(cell); valid && !notAnID.MatchString(cell) && !strings.Contains(cell, " ") {
			having[student], values[cell] = true, true
		}
	}
	return 2*len(having) > len(students) && 10*len(values) >= 9*len(having)
}

// needed returns the rows for a Question. A student's row keeps only the columns that can be read from it. Other rows stay whole,
// and so do all rows below a second header, whose columns may differ.
func (t table) needed(candidates []Candidate, skipped []SkippedRow) []spreadsheet.Row {
	keep := slices.Collect(maps.Values(t.named))
	for _, c := range candidates {
		keep = append(keep, c.Column)
	}
	reasons := map[int]Skip{}
	for _, s := range skipped {
		reasons[s.Row] = s.Reason
	}
	rows := slices.Clone(t.rows)
	for i := t.header + 1; i < len(rows); i++ {
		row := rows[i]
		if reasons[row.Number] == SkipHeader && t.header >= 0 && !slices.Equal(row.Cells, t.rows[t.header].Cells) {
			break
		}
		cells := make([]string, min(len(row.Cells), slices.Max(keep)+1))
		for column := range cells {
			if slices.Contains(keep, column) {
				cells[column] = row.Cells[column]
			}
		}
		if reasons[row.Number] == "" && strings.Join(cells, "") != "" {
			rows[i].Cells = cells
		}
	}
	return rows
}
