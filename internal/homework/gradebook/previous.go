package gradebook

import (
	"maps"
	"slices"
	"strings"

	"raftplayground/internal/budget"
)

// This file recognizes the columns of the stored roster in a new file. It goes by their values, because students have joined with
// those, and headings and positions change.

// identifier returns the person's value for one of identifierRoles.
func (p Person) identifier(role Role) string {
	return [...]string{p.ID, p.Email, p.Login, p.CanvasID}[slices.Index(identifierRoles, role)]
}

// hit is a cell that has an identifier of a person on the stored roster.
type hit struct {
	role    Role
	person  int
	column  int
	isShort bool // see IsShortNumber
}

// overlap describes how well a column matches one role of the stored roster.
type overlap struct {
	people       map[int]bool // whose values it has, in rows that may be theirs
	confirmed    int          // rows that also have the person's name or another of their identifiers
	contradicted int          // rows that are someone else's, as in a column of lab partners
}

func (o *overlap) score() int { return len(o.people) + o.confirmed - 2*o.contradicted }

// matchColumns uses the columns that have the stored people's identifiers, and returns them.
func (t *Table) matchColumns(stored []Person) (matched []int) {
	if len(stored) == 0 {
		return nil
	}
	overlaps := t.overlaps(stored)
	possible := min(len(stored), len(t.body()))
	for _, role := range identifierRoles {
		best, bestScore := -1, 0
		for _, column := range slices.Sorted(maps.Keys(overlaps[role])) {
			o := overlaps[role][column]
			isConvincing := o.confirmed > o.contradicted || 2*o.score() >= possible
			isBetter := o.score() > bestScore || o.score() == bestScore && t.Roles[column] == role
			if isConvincing && isBetter && !slices.Contains(matched, column) {
				best, bestScore = column, o.score()
			}
		}
		if best < 0 {
			continue
		}
		matched = append(matched, best)
		// A column that students can already enter keeps the role of its heading.
		if current := t.Roles[best]; !current.identifies() || current == CanvasID {
			t.Roles.move(role, best)
		}
	}
	return matched
}

// overlaps returns the overlap of each role with each column that has any of its values.
func (t *Table) overlaps(stored []Person) map[Role]map[int]*overlap {
	finder := newHitFinder(stored)
	names := map[string]bool{}
	for _, p := range stored {
		names[p.Name] = p.Name != ""
	}
	all := map[Role]map[int]*overlap{StudentID: {}, Email: {}, Login: {}, CanvasID: {}}
	for _, row := range t.body() {
		hits := finder.find(t.meter, row.Cells)
		name := t.Roles.name(row)
		t.meter.Spend(budget.Units(len(hits)*len(hits)/10 + 5*len(name)))
		if t.meter.Err() != nil {
			break
		}
		for _, h := range hits {
			owners := h.otherOwners(hits)
			o := all[h.role][h.column]
			if o == nil {
				o = &overlap{people: map[int]bool{}}
				all[h.role][h.column] = o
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
		if other.role != h.role && other.column != h.column && !other.isShort {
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
		for _, role := range identifierRoles {
			if identifier := p.identifier(role); identifier != "" {
				key := LooseKey(identifier)
				finder.byKey[key] = append(finder.byKey[key], hit{role: role, person: i, isShort: IsShortNumber(identifier)})
			}
		}
	}
	return finder
}

func (f hitFinder) find(meter *budget.Meter, cells []string) (hits []hit) {
	for column, cell := range cells {
		isTime := strings.Contains(cell, ":") && kindOf(cell) != Email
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
