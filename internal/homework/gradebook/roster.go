package gradebook

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"raftplayground/internal/text/spreadsheet"
	"raftplayground/internal/text/usertext"
)

// MaxRoster limits the number of people in a roster.
const MaxRoster = 2000

// Fault is a reason to reject a roster.
type Fault string

// The faults. The message catalogs explain each one.
const (
	FaultFormat     Fault = "format"     // not a supported kind of file
	FaultEncoding   Fault = "encoding"   // text in an unknown encoding
	FaultTooLarge   Fault = "tooLarge"   // more than MaxRoster people
	FaultEmpty      Fault = "empty"      // no people
	FaultColumns    Fault = "columns"    // no column of IDs or email addresses
	FaultMissing    Fault = "missing"    // a person without an identifier
	FaultIdentifier Fault = "identifier" // a value that is neither an ID nor an email address
	FaultRounded    Fault = "rounded"    // an ID that a spreadsheet has rounded
	FaultDuplicate  Fault = "duplicate"  // two people with the same identifier
)

// RosterError says why a roster was rejected. Row and Value are set if the fault is in one row.
type RosterError struct {
	Fault Fault
	Row   int
	Value string
}

func (e *RosterError) Error() string {
	return fmt.Sprintf("invalid roster: %s (row %d, %q)", e.Fault, e.Row, e.Value)
}

func rowError(fault Fault, row spreadsheet.Row, value string) error {
	return &RosterError{fault, row.Number, usertext.Line(value, 60)}
}

// ReadRoster reads a class list: a gradebook export from Moodle or Canvas, or any table with a column of student IDs or email
// addresses. An error is a *RosterError.
func ReadRoster(raw []byte) ([]Person, error) {
	rows, err := spreadsheet.Read(raw, "姓名", "学号", "邮箱", "邮件")
	switch {
	case errors.Is(err, spreadsheet.ErrEncoding):
		return nil, &RosterError{Fault: FaultEncoding}
	case errors.Is(err, spreadsheet.ErrTooLarge):
		return nil, &RosterError{Fault: FaultTooLarge}
	case err != nil:
		return nil, &RosterError{Fault: FaultFormat}
	case len(rows) == 0:
		return nil, &RosterError{Fault: FaultEmpty}
	}
	columns, rows := findColumns(rows)
	if !columns.identify() {
		return nil, &RosterError{Fault: FaultColumns}
	}
	var people []Person
	seen := map[string]Person{}
	for i, row := range rows {
		if columns.isRemark(row, i == len(rows)-1) {
			continue
		}
		person, err := columns.person(row)
		if err != nil {
			return nil, err
		}
		if seen[MatchKey(person.Identifiers()[0])].sameAs(person) { // listed once for each section
			continue
		}
		for _, identifier := range person.Identifiers() {
			if other, taken := seen[MatchKey(identifier)]; taken && other != person {
				return nil, rowError(FaultDuplicate, row, identifier)
			}
			seen[MatchKey(identifier)] = person
		}
		people = append(people, person)
	}
	switch {
	case len(people) == 0:
		return nil, &RosterError{Fault: FaultEmpty}
	case len(people) > MaxRoster:
		return nil, &RosterError{Fault: FaultTooLarge}
	}
	return people, nil
}

func (p Person) sameAs(other Person) bool {
	p.Section = other.Section
	return p == other
}

var total = regexp.MustCompile(`(?i)^((grand )?totals?\b|sum\b|count\b|合计|总计|共\s*\d)`)

// isRemark reports whether a row is not about a student: a repeated header, a comment, a total, or one of Canvas's extra rows.
func (c columns) isRemark(row spreadsheet.Row, last bool) bool {
	filled := slices.DeleteFunc(slices.Clone(row.Cells), func(cell string) bool { return cell == "" })
	if strings.HasPrefix(filled[0], "# ") || headerOf(row).identify() || last && total.MatchString(filled[0]) {
		return true
	}
	if _, canvas := c[canvasID]; canvas {
		return c.cell(row, canvasID) == "" || c.cell(row, fullName) == "Student, Test"
	}
	identified := slices.ContainsFunc([]field{studentID, email, login}, func(f field) bool { return c.cell(row, f) != "" })
	return !identified && c.name(row) == ""
}

func (c columns) person(row spreadsheet.Row) (Person, error) {
	p := Person{Name: c.name(row), Section: CleanName(c.cell(row, section))}
	if misdecoded.MatchString(p.Name) {
		return p, &RosterError{Fault: FaultEncoding}
	}
	for _, target := range []struct {
		field field
		value *string
	}{{studentID, &p.ID}, {email, &p.Email}, {login, &p.Login}, {canvasID, &p.CanvasID}} {
		cell := c.cell(row, target.field)
		if cell == "" {
			continue
		}
		cell = unformatted(cell)
		if exponent.MatchString(cell) {
			return p, rowError(FaultRounded, row, cell)
		}
		identifier, ok := CleanIdentifier(cell)
		if !ok || target.field == email && !IsEmail(identifier) {
			return p, rowError(FaultIdentifier, row, cell)
		}
		*target.value = identifier
	}
	if p.Email == "" && IsEmail(p.ID) {
		p.ID, p.Email = "", p.ID
	}
	if len(p.Identifiers()) == 0 {
		return p, rowError(FaultMissing, row, p.Name)
	}
	return p, nil
}

func (c columns) name(row spreadsheet.Row) string {
	given, family := c.cell(row, givenName), c.cell(row, familyName)
	full := c.cell(row, fullName)
	if given == "" && family != "" { // next to "Surname", "Name" is the given name
		given, full = full, ""
	}
	switch {
	case full != "":
		return CleanName(full)
	case !strings.ContainsFunc(given+family, func(r rune) bool { return !unicode.In(r, unicode.Han, unicode.Hangul) }):
		return CleanName(family + given)
	}
	return CleanName(given + " " + family)
}

var (
	// misdecoded matches what letters of other code pages turn into when they are read as Windows-1252, such as £ for Ł.
	misdecoded = regexp.MustCompile(`[£¥³¹¼½¾¿¯]\pL|\pL[£¥³¹¼½¾¿¯]`)
	exponent   = regexp.MustCompile(`^(\d)(?:[.,](\d+))?[eE]\+(\d+)$`)
	asText     = regexp.MustCompile(`^(?:="(.*)"|'(.*))$`)
	decimals   = regexp.MustCompile(`^(\d+)[.,]00?$`)
	thousands  = regexp.MustCompile(`^\d{1,3}([,']\d{3})+$`)
	addressee  = regexp.MustCompile(`^[^<>]*<([^<>]+@[^<>]+)>$`)
)

// unformatted removes what spreadsheets and mail programs add to an identifier: ="007", '007, 1234.0, 1,234 and Ann <ann@a.edu>.
func unformatted(cell string) string {
	cell = asText.ReplaceAllString(cell, "$1$2")
	cell = decimals.ReplaceAllString(cell, "$1")
	if parts := exponent.FindStringSubmatch(cell); parts != nil {
		if power, _ := strconv.Atoi(parts[3]); power == len(parts[2]) { // no digit is lost
			return parts[1] + parts[2]
		}
	}
	if thousands.MatchString(cell) {
		return strings.NewReplacer(",", "", "'", "").Replace(cell)
	}
	return addressee.ReplaceAllString(cell, "$1")
}
