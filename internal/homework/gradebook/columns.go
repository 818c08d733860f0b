package gradebook

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"raftplayground/internal/budget"
	"raftplayground/internal/text/spreadsheet"
)

// field is what a column of a roster contains.
type field int

const (
	studentID field = iota
	email
	login
	canvasID
	fullName
	givenName
	familyName
	section
)

var identifierFields = []field{studentID, email, login, canvasID}

// headings lists the headings of each field, as headingKey returns them. If a table has several, the earliest in the list is used.
var headings = map[field][]string{
	studentID: {
		"sisuserid", "sisid", "studentid", "studentnumber", "studentno", "studentidnumber", "idnumber", "matriculationnumber",
		"rollnumber", "rollno", "sid", "学号", "学生学号", "學號", "学籍番号", "학번", "matrikelnummer", "idnummer", "userid", "id",
	},
	email: {
		"emailaddress", "email", "studentemail", "mail", "邮箱", "电子邮箱", "电子邮件", "电子邮件地址", "email地址", "邮箱地址",
		"emailadresse", "courriel", "correo",
	},
	login:      {"sisloginid", "loginid", "username", "login", "netid", "用户名"},
	fullName:   {"fullname", "studentname", "student", "name", "姓名", "学生姓名", "氏名", "이름"},
	givenName:  {"firstname", "givenname", "first", "名", "名字", "vorname", "prénom", "nombre"},
	familyName: {"lastname", "surname", "familyname", "last", "姓", "姓氏", "nachname", "nom", "apellidos"},
	section:    {"section", "班级"},
}

var headingNote = regexp.MustCompile(`\(.*\)|\[.*\]`)

// headingKey reduces a heading such as "E-mail (required)" to its lowercase letters and digits.
func headingKey(cell string) string {
	cell = strings.ReplaceAll(headingNote.ReplaceAllString(norm.NFKC.String(cell), ""), "#", "no")
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) || r == '@' {
			return unicode.ToLower(r)
		}
		return -1
	}, cell)
}

func isHeading(cell string) bool {
	key := headingKey(cell)
	for _, names := range headings {
		if slices.Contains(names, key) {
			return true
		}
	}
	return false
}

// columns maps the fields that a roster has to their columns.
type columns map[field]int

func (c columns) cell(row spreadsheet.Row, f field) string {
	if column, ok := c[f]; ok {
		return row.Cell(column)
	}
	return ""
}

// identify reports whether a column identifies students.
func (c columns) identify() bool {
	for f := range c {
		if f <= canvasID {
			return true
		}
	}
	return false
}

// headerOf returns the columns that a row names.
func headerOf(row spreadsheet.Row) columns {
	keys := make([]string, len(row.Cells))
	for i, cell := range row.Cells {
		if len(cell) <= MaxName {
			keys[i] = headingKey(cell)
		}
	}
	c := columns{}
	if id := slices.Index(keys, "id"); id >= 0 && slices.Contains(keys, "sisloginid") { // Canvas's own number for the user
		c[canvasID], keys[id] = id, ""
	}
	for f, names := range headings {
		for _, name := range names {
			if column := slices.Index(keys, name); column >= 0 {
				c[f] = column
				break
			}
		}
	}
	return c
}

// maxTitleRows is how many rows may come before the header.
const maxTitleRows = 20

// findColumns returns the columns of a roster and the index of its first header, or -1 if it has none.
func findColumns(rows []spreadsheet.Row) (columns, int) {
	var best columns
	header := -1
	for i, row := range rows[:min(len(rows), maxTitleRows)] {
		// A title may have one heading, as in "ID, CS 425". A row with several starts the table.
		if c := headerOf(row); c.identify() && len(c) > len(best) && len(best) < 2 && !c.misreads(rows, i) {
			best, header = c, i
		}
	}
	if best != nil {
		return best, header
	}
	if len(rows) > 1 && !slices.ContainsFunc(rows[0].Cells, func(cell string) bool { return kindOf(cell) != fullName }) {
		header = 0 // with unknown words
	}
	return guessColumns(rows[header+1:]), header
}

// misreads reports whether the row that seems to name these columns is a student, such as one whose name is Sid or whose
// country is ID.
func (c columns) misreads(rows []spreadsheet.Row, i int) bool {
	if slices.ContainsFunc(rows[i].Cells, isAddress) {
		return true
	}
	near := slices.Concat(rows[max(0, i-3):i], rows[i+1:min(len(rows), i+4)])
	idLikeNeighbors := false
	for _, row := range near {
		if slices.ContainsFunc(identifierFields, func(f field) bool { return kindOf(c.cell(row, f)) != fullName }) {
			return false
		}
		for column, cell := range rows[i].Cells {
			idLikeNeighbors = idLikeNeighbors || hasDigit(cell) && shapeOf(cell) == shapeOf(row.Cell(column))
		}
	}
	return idLikeNeighbors
}

// maxGuessedRows is how many rows guessColumns looks at.
const maxGuessedRows = 200

// guessColumns classifies columns by their contents. It finds none if more than one could hold the student IDs.
func guessColumns(rows []spreadsheet.Row) columns {
	rows = rows[:min(len(rows), maxGuessedRows)]
	found := map[field][]int{}
	width := 0
	for _, row := range rows {
		width = max(width, len(row.Cells))
	}
	for column := range width {
		count := map[field]int{}
		for _, row := range rows {
			if cell := row.Cell(column); cell != "" {
				count[kindOf(cell)]++
			}
		}
		for f, n := range count {
			if 2*n > len(rows) {
				found[f] = append(found[f], column)
			}
		}
	}
	c := columns{}
	if len(found[studentID]) > 1 {
		return c
	}
	for f, candidates := range found {
		c[f] = candidates[0]
	}
	if names := found[fullName]; len(names) == 2 && names[1] == names[0]+1 {
		c[givenName], c[familyName] = names[0], names[1]
		delete(c, fullName)
	}
	return c
}

// complete adds the columns of what students may enter that the header, rows[0], has under unknown headings. It finds them by
// their values, and returns their headings.
func (c columns) complete(meter *budget.Meter, rows []spreadsheet.Row, entered Entered) (guessed []string, err error) {
	header, rows := rows[0], rows[1:min(len(rows), maxGuessedRows)]
	for _, f := range []field{studentID, email} {
		if _, named := c[f]; named || f == studentID && !entered.ID || f == email && !entered.Email {
			continue
		}
		var names []string
		taken := slices.Collect(maps.Values(c))
		for column, heading := range header.Cells {
			if !slices.Contains(taken, column) && meter.Err() == nil && c.identifiesBy(meter, f, column, rows) {
				c[f], names = column, append(names, heading)
			}
		}
		if len(names) > 1 {
			return nil, rowError(FaultAmbiguous, header, strings.Join(names, ", "))
		}
		guessed = append(guessed, names...)
	}
	return guessed, nil
}

// notAnID matches row numbers, scores and dates.
var notAnID = regexp.MustCompile(`^(.{0,3}|\d+[.,]\d+%?|\d{1,4}[-/.]\d{1,2}[-/.]\d{1,4}\b.*)$`)

// identifiesBy reports whether most students have a value of this kind in the column, and hardly any two have the same.
func (c columns) identifiesBy(meter *budget.Meter, f field, column int, rows []spreadsheet.Row) bool {
	students, having, values := map[string]bool{}, map[string]bool{}, map[string]bool{}
	for _, row := range rows {
		student := cmp.Or(c.cell(row, email), c.cell(row, studentID), c.cell(row, login), c.cell(row, canvasID))
		cell := row.Cell(column)
		if meter.Spend(1); student == "" || len(cell) > MaxIdentifier {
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

func kindOf(cell string) field {
	switch {
	case strings.Contains(cell, "@"):
		return email
	case strings.ContainsFunc(cell, unicode.IsDigit):
		return studentID
	}
	return fullName
}
