package gradebook

import (
	"cmp"
	"errors"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"raftplayground/internal/budget"
	"raftplayground/internal/text/spreadsheet"
	"raftplayground/internal/text/usertext"
)

// Skip is a reason why a row of a roster adds no student.
type Skip string

// The reasons. The message catalogs explain each one.
const (
	SkipTitle  Skip = "title"  // above the header
	SkipHeader Skip = "header" // column headings
	// SkipGuessed is only in rosters that an earlier version stored. Its text has the headings of the columns that it guessed.
	SkipGuessed Skip = "guessed"
	SkipTotal   Skip = "total"
	SkipNote    Skip = "note"   // a comment, or a row without a name or an identifier
	SkipCanvas  Skip = "canvas" // Canvas's points and its test student
	SkipRepeat  Skip = "repeat" // the same student as in an earlier row
)

// SkippedRow is a row that adds no student. Only the first maxSkippedTexts of a roster have their text.
type SkippedRow struct {
	Row    int    `json:"row"`
	Reason Skip   `json:"reason"`
	Text   string `json:"text,omitempty"`
}

// maxSkippedTexts keeps a roster and its skipped rows within one record.
const maxSkippedTexts = 100

// entry is what a row turned out to be.
type entry struct {
	row    spreadsheet.Row
	person Person // zero if the row has no valid identifier
	skip   Skip
}

func (e entry) skipped(withText bool) SkippedRow {
	s := SkippedRow{Row: e.row.Number, Reason: e.skip}
	if withText {
		filled := slices.DeleteFunc(slices.Clone(e.row.Cells), func(cell string) bool { return cell == "" })
		s.Text = usertext.Line(strings.Join(filled, " · "), 80)
	}
	return s
}

// classify returns an entry for each row but the header. A row is judged by its identifier columns, so that no name or other
// cell can make a student look like a header or a total.
func (t table) classify(meter *budget.Meter, candidates []Candidate) (entries []entry, err error) {
	rows, header := t.rows, t.header
	c := maps.Clone(t.named)
	for _, candidate := range candidates {
		if candidate.Used {
			c[candidate.field()] = candidate.Column
		}
	}
	unknownHeadings := map[field]string{}
	for f, column := range c {
		if heading := t.heading(column); heading != "" && !isHeading(heading) {
			unknownHeadings[f] = heading
		}
	}
	for i, row := range rows {
		for _, column := range c {
			meter.Spend(budget.Units(20 + 5*len(row.Cell(column))))
		}
		e := entry{row: row}
		e.person, err = c.person(row)
		switch {
		case i == header && len(headerOf(row)) > 0:
			continue
		case i == header:
			e.skip = SkipHeader // a guess, which the teacher should see
		case i < header:
			e.skip = SkipTitle
		case header >= 0 && slices.Equal(row.Cells, rows[header].Cells):
			e.skip = SkipHeader
		default:
			if next := c.nextHeader(meter, row); next != nil {
				c, e.skip = next, SkipHeader
				for f, heading := range unknownHeadings {
					if column := slices.Index(row.Cells, heading); column >= 0 {
						c[f] = column
					}
				}
			} else {
				e.skip = c.remark(row)
			}
		}
		if fault, ok := errors.AsType[*RosterError](err); ok && fault.Fault == FaultMissing && e.skip == "" &&
			slices.ContainsFunc(candidates, func(one Candidate) bool { return row.Cell(one.Column) != "" }) {
			e.skip, err = SkipNote, nil // the teacher's answer may bring this student back
		}
		if e.skip == "" && err != nil {
			return nil, err
		}
		if err != nil {
			e.person = Person{}
		}
		if e.skip == SkipNote && err != nil { // the columns may have slipped
			if address := emailIn(meter, row); address != "" {
				e.person, e.skip = Person{Email: address}, ""
			}
		}
		if err := meter.Err(); err != nil {
			return nil, err
		}
		if e.skip == "" || e.skip == SkipNote && c.name(row) != "" { // a skipped student's text is stored too
			e.row = withColumns(row, slices.Collect(maps.Values(c)))
		}
		entries = append(entries, e)
	}
	rescue(entries)
	return entries, nil
}

// nextHeader returns the columns that a row names, if it is the header of another table or page.
func (c columns) nextHeader(meter *budget.Meter, row spreadsheet.Row) columns {
	for _, f := range identifierFields {
		cell := c.cell(row, f)
		if _, valid := CleanIdentifier(cell); valid && !isHeading(cell) && !strings.Contains(cell, " ") {
			return nil
		}
	}
	meter.Spend(costOfScanning(row))
	next := headerOf(row)
	repeated := !slices.ContainsFunc(identifierFields, func(f field) bool {
		column, ok := c[f]
		there, named := next[f]
		return ok && (!named || there != column)
	})
	switch {
	case len(next) > 1 && next.identify():
		return next
	case repeated:
		return c
	}
	return nil
}

func costOfScanning(row spreadsheet.Row) (work budget.Units) {
	for _, cell := range row.Cells {
		work += budget.Units(1 + 10*min(len(cell), 1) + 2*len(cell))
	}
	return work
}

var total = regexp.MustCompile(`(?i)^((grand |sub-?)?totals?\b.*|(sum|count)[\s:\d]*|[合总小]计.*|共\s*\d.*)$`)

// remark returns the reason to skip a row that doesn't look like a student. rescue has the last word.
func (c columns) remark(row spreadsheet.Row) Skip {
	first := row.Cells[slices.IndexFunc(row.Cells, func(cell string) bool { return cell != "" })]
	identified := slices.ContainsFunc(identifierFields, func(f field) bool { return c.cell(row, f) != "" })
	_, canvas := c[canvasID]
	name := c.name(row)
	switch {
	case canvas && !identified && (name == "" || name == canvasPoints),
		canvas && name == "Student, Test" && c.cell(row, studentID) == "":
		return SkipCanvas
	case total.MatchString(first) && (name == "" || total.MatchString(name)):
		return SkipTotal
	case strings.HasPrefix(first, "# "), !identified && name == "":
		return SkipNote
	}
	return ""
}

// emailIn returns the first cell that is an email address.
func emailIn(meter *budget.Meter, row spreadsheet.Row) string {
	meter.Spend(costOfScanning(row))
	for _, cell := range row.Cells {
		if isAddress(cell) {
			address, _ := CleanIdentifier(cell)
			return address
		}
	}
	return ""
}

func isAddress(cell string) bool {
	return len(cell) <= MaxIdentifier && strings.Contains(cell, "@") && IsEmail(cell)
}

// rescue keeps the titles, totals and notes that have a student's identifier. Almost any word or number is a valid ID, so it
// must resemble the others: the 30 in "Total, 30" isn't an ID in a class whose IDs have 8 digits, or in a class of 30.
func rescue(entries []entry) {
	var ids knownIDs
	for _, e := range entries {
		if e.skip == "" {
			ids.add(e.person)
		}
	}
	for i, e := range entries {
		if slices.ContainsFunc(e.person.Identifiers(), func(id string) bool {
			switch e.skip {
			case SkipTitle: // a student can be sorted above the header
				return IsEmail(id) || hasDigit(id) && ids.shapes[shapeOf(id)]
			case SkipTotal, SkipNote:
				return IsEmail(id) || ids.resemble(id)
			}
			return false
		}) {
			entries[i].skip = ""
		}
	}
}

// knownIDs describes the IDs of the rows that are certainly students.
type knownIDs struct {
	students       int
	shapes         map[string]bool
	words, letters bool // whether an ID has no digit, and whether one isn't a number
	shortestNumber int  // in digits, or 0 if no ID is a number
}

func (k *knownIDs) add(p Person) {
	k.students++
	if k.shapes == nil {
		k.shapes = map[string]bool{}
	}
	for _, id := range p.Identifiers() {
		k.shapes[shapeOf(id)] = true
		switch {
		case isNumber(id):
			k.shortestNumber = min(len(id), cmp.Or(k.shortestNumber, len(id)))
		case !IsEmail(id):
			k.words, k.letters = k.words || !hasDigit(id), true
		}
	}
}

func (k *knownIDs) resemble(id string) bool {
	switch {
	case k.students == 0:
		return hasDigit(id)
	case isNumber(id):
		return k.shortestNumber > 0 && len(id) >= k.shortestNumber && id != strconv.Itoa(k.students)
	case hasDigit(id):
		return k.letters
	}
	return k.words
}

func isNumber(text string) bool { return strings.Trim(text, "0123456789") == "" }

func hasDigit(text string) bool { return strings.ContainsFunc(text, unicode.IsDigit) }

// shapeOf replaces each digit with 9 and each letter with a.
func shapeOf(text string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case unicode.IsDigit(r):
			return '9'
		case unicode.IsLetter(r):
			return 'a'
		}
		return r
	}, text)
}
