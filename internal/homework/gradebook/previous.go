package gradebook

import (
	"maps"
	"slices"
	"strings"

	"raftplayground/internal/budget"
)

// This file recognizes the columns of the stored roster in a new file. It goes by their values, because students have joined with
// those, and headings and positions change.

// identifier returns the person's value for one of identifierFields.
func (p Person) identifier(f field) string {
	return [...]string{studentID: p.ID, email: p.Email, login: p.Login, canvasID: p.CanvasID}[f]
}

// hit is a cell that has an identifier of a person on the stored roster.
type hit struct {
	field   field
	person  int
	column  int
	isShort bool // see IsShortNumber
}

// overlap describes how well a column matches one field of the stored roster.
type overlap struct {
	people       map[int]bool // whose values it has, in rows that may be theirs
	confirmed    int          // rows that also have the person's name or another of their identifiers
	contradicted int          // rows that are someone else's, as in a column of lab partners
}

func (o *overlap) score() int { return len(o.people) + o.confirmed - 2*o.contradicted }

// matchingColumns returns the columns that have the stored people's identifiers.
func (t table) matchingColumns(meter *budget.Meter, stored []Person) columns {
	matched := columns{}
	if len(stored) == 0 {
		return matched
	}
	overlaps := t.overlaps(meter, stored)
	possible := min(len(stored), len(t.body()))
	for _, f := range identifierFields {
		best := 0
		for _, column := range slices.Sorted(maps.Keys(overlaps[f])) {
			o := overlaps[f][column]
			isConvincing := o.confirmed > o.contradicted || 2*o.score() >= possible
			isBetter := o.score() > best || o.score() == best && t.named.isAt(f, column)
			if isConvincing && isBetter && !matched.identifiesAt(column) {
				matched[f] = column
				best = o.score()
			}
		}
	}
	return matched
}

// overlaps returns the overlap of each field with each column that has any of its values.
func (t table) overlaps(meter *budget.Meter, stored []Person) map[field]map[int]*overlap {
	finder := newHitFinder(stored)
	names := map[string]bool{}
	for _, p := range stored {
		names[p.Name] = p.Name != ""
	}
	all := map[field]map[int]*overlap{studentID: {}, email: {}, login: {}, canvasID: {}}
	for _, row := range t.body() {
		hits := finder.find(meter, row.Cells)
		name := t.named.name(row)
		meter.Spend(budget.Units(len(hits)*len(hits)/10 + 5*len(name)))
		if meter.Err() != nil {
			break
		}
		for _, h := range hits {
			owners := h.otherOwners(hits)
			o := all[h.field][h.column]
			if o == nil {
				o = &overlap{people: map[int]bool{}}
				all[h.field][h.column] = o
			}
			switch {
			case names[name] && name == stored[h.person].Name, slices.Contains(owners, h.person):
				o.people[h.person] = true
				o.confirmed++
			case names[name], len(owners) > 0:
				o.contradicted++
			case !h.isShort:
				o.people[h.person] = true
			}
		}
	}
	return all
}

// otherOwners returns the people that a row belongs to according to its other kinds of identifiers.
func (h hit) otherOwners(row []hit) (people []int) {
	for _, other := range row {
		if other.field != h.field && other.column != h.column && !other.isShort {
			people = append(people, other.person)
		}
	}
	return people
}

// hitFinder looks up cells in the stored roster. It cleans each distinct cell once, because a gradebook is mostly repeated scores.
type hitFinder struct{ byKey, byCell map[string][]hit }

func newHitFinder(stored []Person) hitFinder {
	finder := hitFinder{byKey: map[string][]hit{}, byCell: map[string][]hit{}}
	for i, p := range stored {
		for _, f := range identifierFields {
			if identifier := p.identifier(f); identifier != "" {
				key := LooseKey(identifier)
				finder.byKey[key] = append(finder.byKey[key], hit{field: f, person: i, isShort: IsShortNumber(identifier)})
			}
		}
	}
	return finder
}

func (f hitFinder) find(meter *budget.Meter, cells []string) (hits []hit) {
	for column, cell := range cells {
		isTime := strings.Contains(cell, ":") && kindOf(cell) != email
		if cell == "" || len(cell) > MaxIdentifier || isTime {
			continue
		}
		found, isCached := f.byCell[cell]
		if !isCached {
			meter.Spend(budget.Units(10 + len(cell)))
			if identifier, valid := CleanIdentifier(unformatted(cell)); valid {
				found = f.byKey[LooseKey(identifier)]
			}
			f.byCell[cell] = found
		}
		for _, h := range found {
			h.column = column
			hits = append(hits, h)
		}
	}
	return hits
}

// with returns the named columns, overruled by the matched ones. A column that students can already enter keeps its field.
func (c columns) with(matched columns) columns {
	all := maps.Clone(c)
	for f, column := range matched {
		if c.identifiesAt(column) && !c.isAt(canvasID, column) {
			continue
		}
		maps.DeleteFunc(all, func(_ field, other int) bool { return other == column })
		all[f] = column
	}
	return all
}

// patternOf returns what is stored about a rejected column's sample, such as 999-9999. The value itself may be private.
func patternOf(cell string) string {
	if kindOf(cell) == email {
		return "@"
	}
	return strings.ReplaceAll(shapeOf(cell), "a", "")
}

// areRejected reports whether the teacher has rejected as many columns of a kind, with values that look like these columns'.
func (t table) areRejected(f field, found []int, rejected []string) bool {
	rejected = slices.DeleteFunc(slices.Clone(rejected), func(pattern string) bool { return kindOf(pattern) != f })
	if len(found) > len(rejected) {
		return false
	}
	for _, column := range found {
		if !slices.ContainsFunc(t.values(column), func(cell string) bool { return slices.Contains(rejected, patternOf(cell)) }) {
			return false
		}
	}
	return true
}
