package gradebook

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"raftplayground/internal/text/spreadsheet"
)

// field is what a column of a roster contains. The numbers are stored in Question.Settled.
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
	login:    {"sisloginid", "loginid", "username", "login", "netid", "用户名"},
	fullName: {"fullname", "studentname", "student", "name", "姓名", "学生姓名", "氏名", "이름"},
	givenName: {
		"firstname", "givenname", "first", "studentfirst", "studentfirstname", "studentfirstmiddle", "firstmiddle", "名", "名字",
		"vorname", "vornamen", "prénom", "prenom", "prénoms", "prenoms", "nombre", "nombres",
	},
	familyName: {
		"lastname", "surname", "familyname", "last", "studentlast", "studentlastname", "姓", "姓氏",
		"nachname", "familienname", "nom", "nomdefamille", "apellidos", "apellido",
	},
	section: {"section", "班级"},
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

func (c columns) has(f field) bool {
	_, ok := c[f]
	return ok
}

func (c columns) isAt(f field, column int) bool { return c.has(f) && c[f] == column }

// identifiesAt reports whether a column is one of identifierFields.
func (c columns) identifiesAt(column int) bool {
	return slices.ContainsFunc(identifierFields, func(f field) bool { return c.isAt(f, column) })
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
	if c.has(fullName) && keys[c[fullName]] == "name" && slices.Contains(keys, "vorname") && !c.has(familyName) {
		c[familyName] = c[fullName] // as usual in German
		delete(c, fullName)
	}
	// Half of a name implies the other half, under a heading such as "Preferred/First Name".
	for f, other := range map[field]field{givenName: familyName, familyName: givenName} {
		if column := slices.IndexFunc(keys, nameHalves[f].MatchString); column >= 0 && c.has(other) && !c.has(f) && !c.has(fullName) {
			c[f] = column
		}
	}
	return c
}

var nameHalves = map[field]*regexp.Regexp{
	givenName:  regexp.MustCompile(`firstname|givenname|forename|preferredname`),
	familyName: regexp.MustCompile(`lastname|familyname|surname`),
}

// maxTitleRows is how many rows may come before the header.
const maxTitleRows = 20

// findColumns returns the columns of a roster and the index of its first header, or -1 if it has none. If no heading names
// an identifier, the columns have none.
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
	for i, row := range rows[:min(len(rows)-1, maxTitleRows)] {
		if c := headerOf(row); (c.has(fullName) || c.has(givenName) && c.has(familyName)) && !(columns{}).misreads(rows, i) {
			header = i
			break
		}
	}
	if header < 0 && len(rows) > 1 && !slices.ContainsFunc(rows[0].Cells, func(cell string) bool { return kindOf(cell) != fullName }) {
		header = 0 // with unknown words
	}
	return nameColumns(rows, header), header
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

// maxSampledRows is how many rows decide what a column contains.
const maxSampledRows = 200

// columnsByKind lists the columns in which most rows have a value of each kind: see kindOf.
func columnsByKind(rows []spreadsheet.Row) map[field][]int {
	rows = rows[:min(len(rows), maxSampledRows)]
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
	return found
}

// nameColumns finds the names in a table whose header, if it has one, names no identifier.
func nameColumns(rows []spreadsheet.Row, header int) columns {
	words, c := columnsByKind(rows[header+1:])[fullName], columns{}
	if header >= 0 {
		c = headerOf(rows[header])
		// "Student" may head the IDs.
		maps.DeleteFunc(c, func(f field, column int) bool {
			return f < fullName || f > familyName || !slices.Contains(words, column)
		})
	}
	switch {
	case len(c) > 0:
	case len(words) == 2 && words[1] == words[0]+1:
		c[givenName], c[familyName] = words[0], words[1]
	case len(words) > 0:
		c[fullName] = words[0]
	}
	return c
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
