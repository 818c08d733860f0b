package gradebook

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"raftplayground/internal/budget"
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
	FaultTooLarge   Fault = "tooLarge"   // more than MaxRoster people, or too much to read
	FaultQuote      Fault = "quote"      // a quotation mark that isn't closed
	FaultEmpty      Fault = "empty"      // no people
	FaultColumns    Fault = "columns"    // no column of IDs or email addresses
	FaultAmbiguous  Fault = "ambiguous"  // only the teacher can tell which of several columns identifies the students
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

// Entered says what students may enter to identify themselves.
type Entered struct{ ID, Email bool }

func (e Entered) allows(isEmail bool) bool { return isEmail && e.Email || !isEmail && e.ID }

// Finds reports whether students can enter any of the identifiers of these people.
func (e Entered) Finds(people []Person) bool {
	return slices.ContainsFunc(people, func(p Person) bool {
		return slices.ContainsFunc(p.Identifiers(), func(id string) bool { return e.allows(IsEmail(id)) })
	})
}

// Sheet is what a class list contains. Every row but the header is either among the people or among the skipped rows.
type Sheet struct {
	People  []Person     `json:"people"`
	Skipped []SkippedRow `json:"skipped,omitempty"`
	// Question is nil unless there are columns that the teacher has yet to decide on.
	Question *Question `json:"question,omitempty"`
	// Rejected has a pattern for each column that the teacher has decided against: see patternOf.
	Rejected []string `json:"rejected,omitempty"`
}

// ReadRoster reads a class list: a gradebook export from Moodle or Canvas, or any table with a column of student IDs or email
// addresses. previous is the stored roster, if any. The work is charged to the budget in ctx. An error is a *RosterError,
// unless ctx has ended. With FaultAmbiguous, the sheet has a question.
func ReadRoster(ctx context.Context, raw []byte, entered Entered, previous Sheet) (Sheet, error) {
	rows, err := spreadsheet.Read(ctx, raw, "姓名", "学号", "邮箱", "邮件")
	if err == nil && len(rows) == 0 {
		err = &RosterError{Fault: FaultEmpty}
	}
	if err != nil {
		return Sheet{}, asRosterError(err)
	}
	sheet, err := tableOf(unfolded(rows)).read(budget.From(ctx), entered, previous)
	if err != nil && markup.MatchString(rows[0].Cell(0)) {
		return Sheet{}, &RosterError{Fault: FaultFormat}
	}
	return sheet, asRosterError(err)
}

// markup matches the start of the HTML and XML that some registrars' systems save as XLS.
var markup = regexp.MustCompile(`^<([!?]|\w+[ >]|\w+$)`)

// Answer reads the question's file again with the candidates that have these column numbers. It fails like ReadRoster.
func (s Sheet) Answer(ctx context.Context, chosen ...int) (Sheet, error) {
	q := s.Question
	t := tableOf(q.Rows)
	if q.Settled != nil {
		t.named = q.Settled
	}
	candidates := using(q.Candidates, func(c Candidate) bool { return slices.Contains(chosen, c.Column) })
	sheet, err := t.readWith(budget.From(ctx), candidates)
	sheet.Rejected = slices.DeleteFunc(slices.Clone(s.Rejected), func(pattern string) bool {
		return slices.ContainsFunc(candidates, func(c Candidate) bool { return c.field() == kindOf(pattern) })
	})
	for _, c := range candidates {
		if !c.Used {
			sheet.Rejected = append(sheet.Rejected, patternOf(c.Sample))
		}
	}
	return sheet, asRosterError(err)
}

func asRosterError(err error) error {
	var quote *spreadsheet.QuoteError
	switch {
	case errors.Is(err, spreadsheet.ErrEncoding):
		err = &RosterError{Fault: FaultEncoding}
	case errors.Is(err, spreadsheet.ErrTooLarge), errors.Is(err, budget.ErrExceeded):
		err = &RosterError{Fault: FaultTooLarge}
	case errors.Is(err, spreadsheet.ErrFormat):
		err = &RosterError{Fault: FaultFormat}
	case errors.As(err, &quote):
		err = &RosterError{Fault: FaultQuote, Row: quote.Row}
	}
	return err
}

func tableOf(rows []spreadsheet.Row) table {
	named, header := findColumns(rows)
	return table{rows, header, named}
}

func using(candidates []Candidate, isUsed func(Candidate) bool) []Candidate {
	candidates = slices.Clone(candidates)
	for i, c := range candidates {
		candidates[i].Used = isUsed(c)
	}
	return candidates
}

// read uses the columns that have the previous roster's values, and then those with a known heading. It uses another only if its
// heading says that the school issued it, or if students could otherwise enter nothing that the roster has.
func (t table) read(meter *budget.Meter, entered Entered, previous Sheet) (sheet Sheet, err error) {
	matched := t.matchingColumns(meter, previous.People)
	if len(matched) == 0 { // the answers were about another list
		previous = Sheet{}
	}
	t, candidates := t.settle(meter, entered, previous, matched)
	attempts := [][]Candidate{candidates}
	isEnterable := func(c Candidate) bool { return c.Used && entered.allows(c.Email) }
	if !slices.ContainsFunc(candidates, isEnterable) && !t.suffices(entered) {
		attempts = nil
		for _, guess := range t.guesses(candidates, entered) {
			attempts = append(attempts, using(candidates, func(c Candidate) bool { return c == guess || c.Used && c.Email != guess.Email }))
		}
		attempts = append(attempts, candidates)
	}
	for i, attempt := range attempts {
		next, failure := t.readWith(meter, attempt)
		if i == 0 || failure == nil {
			sheet = next
			candidates = attempt
			err = failure
		}
		if failure == nil {
			break
		}
	}
	if more := withIssued(candidates); !slices.Equal(more, candidates) {
		if next, failure := t.readWith(meter, more); failure == nil {
			sheet = next
			candidates = more
			err = nil
		}
	}
	if fault, ok := errors.AsType[*RosterError](err); ok && fault.Fault == FaultColumns && len(candidates) > 0 {
		err = &RosterError{Fault: FaultAmbiguous}
	} else if err != nil {
		return Sheet{}, err
	}
	sheet.Rejected = previous.Rejected
	// Columns that students can't enter are worth a question only if the roster depends on one, or its heading says so.
	matters := map[field]bool{studentID: entered.ID, email: entered.Email}
	for _, c := range candidates {
		if err != nil || c.Used || isHeading(c.Heading) {
			matters[c.field()] = true
		}
	}
	candidates = slices.DeleteFunc(candidates, func(c Candidate) bool { return !matters[c.field()] })
	if len(candidates) > 0 {
		sheet.Question = &Question{Candidates: candidates, Rows: t.needed(candidates, sheet.Skipped), Settled: t.named}
	}
	return sheet, cmp.Or(meter.Err(), err)
}

// readWith reads the named columns and the candidates that are marked as used.
func (t table) readWith(meter *budget.Meter, candidates []Candidate) (Sheet, error) {
	if !t.named.identify() && !slices.ContainsFunc(candidates, func(c Candidate) bool { return c.Used }) {
		return Sheet{}, &RosterError{Fault: FaultColumns}
	}
	entries, err := t.classify(meter, candidates)
	if err != nil {
		return Sheet{}, err
	}
	var people []Person
	var skipped []SkippedRow
	seen := map[string]Person{}
	for _, e := range entries {
		if e.skip == "" && seen[MatchKey(e.person.Identifiers()[0])].sameAs(e.person) { // listed once for each section
			e.skip = SkipRepeat
		}
		if e.skip != "" {
			skipped = append(skipped, e.skipped(len(skipped) < maxSkippedTexts))
			continue
		}
		for _, identifier := range e.person.Identifiers() {
			if other, taken := seen[MatchKey(identifier)]; taken && other != e.person {
				return Sheet{}, rowError(FaultDuplicate, e.row, identifier)
			}
			seen[MatchKey(identifier)] = e.person
		}
		people = append(people, e.person)
	}
	switch {
	case len(people) == 0:
		return Sheet{}, &RosterError{Fault: FaultEmpty}
	case len(people) > MaxRoster:
		return Sheet{}, &RosterError{Fault: FaultTooLarge}
	}
	return Sheet{People: people, Skipped: skipped}, nil
}

// unfolded gives each address its own row if the file is one line of them, as copied from a mail program.
func unfolded(rows []spreadsheet.Row) []spreadsheet.Row {
	var all []spreadsheet.Row
	for _, cell := range rows[0].Cells {
		if kindOf(cell) == email {
			all = append(all, spreadsheet.Row{Number: rows[0].Number, Cells: []string{cell}})
		}
	}
	if len(rows) > 1 || len(all) < 2 {
		return rows
	}
	return all
}

func (p Person) sameAs(other Person) bool {
	p.Section = other.Section
	return p == other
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
	asText     = regexp.MustCompile(`^(?:="(.*)"|'(.*)|#([\w.@-]+))$`)
	decimals   = regexp.MustCompile(`^(\d+)[.,]00?$`)
	thousands  = regexp.MustCompile(`^\d{1,3}([,']\d{3})+$`)
	addressee  = regexp.MustCompile(`^[^<>]*<([^<>]+@[^<>]+)>$`)
)

// unformatted removes what other programs add to an identifier: ="007", '007, Brightspace's #007, 1234.0, 1,234 and Ann <ann@a.edu>.
func unformatted(cell string) string {
	cell = asText.ReplaceAllString(cell, "$1$2$3")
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
