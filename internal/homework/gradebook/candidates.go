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

// Candidate is a column whose values could be what students enter. Only the teacher can tell student IDs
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
	// Settled are the columns that are read whatever the answer is. Older questions don't have them.
	Settled columns `json:"settled,omitzero"`
}

// guesses reports whether the roster uses a column of this kind that the teacher has yet to confirm. q may be nil.
func (q *Question) guesses(f field) bool {
	return q != nil && slices.ContainsFunc(q.Candidates, func(c Candidate) bool { return c.Used && c.field() == f })
}

// maxCandidates keeps the question short, and a wide gradebook within one record.
const maxCandidates = 12

// table is a file with its first header, which is -1 if there is none.
type table struct {
	rows   []spreadsheet.Row
	header int
	named  columns
}

func (t table) body() []spreadsheet.Row { return t.rows[t.header+1:] }

func (t table) sample() []spreadsheet.Row { return t.body()[:min(len(t.body()), maxSampledRows)] }

func (t table) heading(column int) string {
	if t.header < 0 {
		return ""
	}
	return t.rows[t.header].Cell(column)
}

// values returns the sample's cells in a column that could be identifiers by their length.
func (t table) values(column int) (cells []string) {
	for _, row := range t.sample() {
		if cell := row.Cell(column); cell != "" && len(cell) <= MaxIdentifier {
			cells = append(cells, cell)
		}
	}
	return cells
}

// countsRows reports whether a column only numbers the rows. They may have been sorted since, and some deleted.
func (t table) countsRows(column int) bool {
	values := t.values(column)
	small := 0
	for _, cell := range values {
		if n, err := strconv.Atoi(unformatted(cell)); err == nil && n <= 2*len(t.body())+10 {
			small++
		}
	}
	return 2*small > len(values)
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
			isMisplaced := f == email && !isEmail
			return cell != "" && !isMisplaced && entered.allows(isEmail) && !isHeading(cell)
		})
	})
}

// settle returns the table with the columns that need no question, and the candidates for the other kinds of identifier.
// matched are the columns that have the previous roster's values.
func (t table) settle(meter *budget.Meter, entered Entered, previous Sheet, matched columns) (table, []Candidate) {
	byHeading := t.named
	matched = maps.Clone(matched)
	for _, f := range []field{studentID, email} {
		// Giving a column a known heading corrects a guess, as long as another column ties the students to their rows.
		isCorrected := previous.Question.guesses(f) && t.fills(f) && !t.countsRows(byHeading[f])
		if isCorrected && len(matched) > 1 {
			delete(matched, f)
		}
	}
	t.named = byHeading.with(matched)
	settled := t
	settled.named = maps.Clone(t.named)
	var all []Candidate
	for _, f := range []field{studentID, email} {
		if !t.fills(f) {
			if found := t.unknownColumns(meter, f, entered); !t.areRejected(f, found, previous.Rejected) {
				all = t.appendCandidates(all, f, found, -1)
			}
			continue
		}

		current := t.named[f]
		isMatched := matched.isAt(f, current)
		isUnconfirmed := previous.Question.guesses(f) && !byHeading.isAt(f, current)
		var rivals []int
		switch {
		case isUnconfirmed, f == studentID && t.countsRows(current):
			rivals = t.unknownColumns(meter, f, Entered{ID: true, Email: true})
		case byHeading.has(f) && byHeading[f] != current && t.named.identifiesBy(meter, f, byHeading[f], t.sample()):
			rivals = []int{byHeading[f]}
		}
		isDecided := len(rivals) == 0 || isMatched && t.areRejected(f, rivals, previous.Rejected)
		if isDecided && !isUnconfirmed {
			continue
		}

		delete(settled.named, f)
		found := append([]int{current}, rivals...)
		// Forms and databases put "ID" above their row numbers. Under "Student ID", 1, 2 and 3 are more likely real.
		isDispensable := !isMatched && headingKey(t.heading(current)) == "id" && settled.suffices(entered)
		switch {
		case !isMatched && settled.named.identify() && t.areRejected(f, found, previous.Rejected):
		case isDispensable:
			all = t.appendCandidates(all, f, found, -1)
		default:
			all = t.appendCandidates(all, f, found, current)
		}
	}
	return settled, all
}

// unknownColumns lists the unnamed columns that could hold a kind of identifier that students enter.
func (t table) unknownColumns(meter *budget.Meter, f field, entered Entered) (found []int) {
	isUnnamed := !t.named.identify()
	taken := slices.Collect(maps.Values(t.named))
	ofKind := columnsByKind(t.sample())[f]
	for _, column := range ofKind {
		isWanted := entered.allows(f == email) || isUnnamed || isIssued(t.heading(column))
		isFree := !slices.Contains(taken, column) && !secretHeading.MatchString(t.heading(column))
		if isWanted && isFree && meter.Err() == nil && t.named.identifiesBy(meter, f, column, t.sample()) {
			found = append(found, column)
		}
	}
	if len(found) == 0 && isUnnamed { // even 007 is better than nothing
		found = ofKind
	}
	return found[:min(len(found), maxCandidates)]
}

// secretHeading matches the heading of numbers that look like student IDs, but shouldn't be stored even for a question.
var secretHeading = regexp.MustCompile(`(?i)\b(ssn|social security)\b`)

// appendCandidates appends a candidate for each column. used is the one that counts until the teacher answers, or -1.
func (t table) appendCandidates(all []Candidate, f field, found []int, used int) []Candidate {
	for _, column := range found {
		c := Candidate{Column: column, Heading: usertext.Line(t.heading(column), 60), Email: f == email, Used: column == used}
		if slices.ContainsFunc(all, func(other Candidate) bool { return other.Heading == c.Heading }) {
			c.Heading = "" // its number tells it apart
		}
		if values := t.values(column); len(values) > 0 {
			first := slices.IndexFunc(values, func(cell string) bool { return kindOf(cell) == f })
			c.Sample = usertext.Line(values[max(first, 0)], 60)
		}
		all = append(all, c)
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
	// Digits in groups are more often a phone number.
	if plain := slices.DeleteFunc(slices.Clone(ids), func(c Candidate) bool { return digitGroups.MatchString(c.Sample) }); len(plain) > 0 {
		ids = plain
	}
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
var notAnID = regexp.MustCompile(`^(.{0,3}|\d+[.,]\d+%?|(\d{4}[-/.]\d\d?[-/.]\d\d?|\d\d?[-/.]\d\d?[-/.]\d{1,4})\b.*)$`)

// digitGroups matches the only IDs that have spaces, such as 905 123 401.
var digitGroups = regexp.MustCompile(`^\pL{0,2}\d+( \d+)+$`)

func looksLikeIdentifier(cell string) bool {
	_, valid := CleanIdentifier(cell)
	isPhrase := strings.Contains(cell, " ") && !digitGroups.MatchString(cell)
	return valid && !isPhrase && !notAnID.MatchString(cell)
}

// identifiesBy reports whether most students have a value of this kind in the column, and hardly any two have the same.
func (c columns) identifiesBy(meter *budget.Meter, f field, column int, rows []spreadsheet.Row) bool {
	students := map[string]bool{}
	having := map[string]bool{}
	values := map[string]bool{}
	for _, row := range rows {
		student := cmp.Or(c.cell(row, email), c.cell(row, studentID), c.cell(row, login), c.cell(row, canvasID), c.name(row), strconv.Itoa(row.Number))
		cell := row.Cell(column)
		meter.Spend(1)
		if len(cell) > MaxIdentifier {
			continue
		}
		students[student] = true
		if kindOf(cell) != f {
			continue
		}
		meter.Spend(budget.Units(20 + 5*len(cell)))
		cell = unformatted(cell)
		if exponent.MatchString(cell) { // rounded IDs look alike, and are rejected with the reason later
			having[student], values[student] = true, true
		} else if looksLikeIdentifier(cell) {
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
		reason := reasons[row.Number]
		isStudent := reason == "" || reason == SkipRepeat || reason == SkipNote && t.named.name(row) != ""
		if trimmed := withColumns(row, keep); isStudent && strings.Join(trimmed.Cells, "") != "" {
			rows[i] = trimmed
		}
	}
	return rows
}

// withColumns returns a row whose other cells are empty.
func withColumns(row spreadsheet.Row, keep []int) spreadsheet.Row {
	cells := make([]string, min(len(row.Cells), slices.Max(keep)+1))
	for _, column := range keep {
		if column < len(cells) {
			cells[column] = row.Cells[column]
		}
	}
	return spreadsheet.Row{Number: row.Number, Cells: cells}
}
