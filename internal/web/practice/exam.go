package practice

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"raftplayground/internal/practice"
	"raftplayground/internal/practice/bank"
	"raftplayground/internal/web/httpx"
)

const (
	examLength  = 20
	maxLength   = 40
	maxVariants = 8
)

// examLevels repeats through an exam, so that most exercises are above the easiest level.
var examLevels = []int{1, 2, 3, 2, 3}

// A slot is a place in an exam. Every variant fills it with another exercise.
type slot struct {
	kind  practice.Kind
	level int
	aim   practice.Aim
}

// slotsFor returns all the ways to test an idea.
func slotsFor(idea practice.Idea) (slots []slot) {
	for _, kind := range bank.Kinds() {
		for i, aims := range kind.Aims {
			for _, aim := range aims {
				if aim.Idea == idea {
					slots = append(slots, slot{kind, i + 1, aim})
				}
			}
		}
	}
	return slots
}

type exam struct {
	seed             uint64
	length, variants int
	ideas            []practice.Idea
}

// Exercises returns the IDs of an exam's exercises, for each variant.
func (h *Handlers) Exercises(w http.ResponseWriter, r *http.Request) error {
	e, err := parseExam(r.URL.Query())
	if err != nil {
		return err
	}
	return httpx.JSON(w, http.StatusOK, map[string]any{"variants": e.exercises()})
}

func (e exam) exercises() [][]practice.ID {
	variants, slots := make([][]practice.ID, e.variants), e.slots()
	for v := range variants {
		source := practice.ID{Seed: e.seed}.Random(fmt.Sprint("variant ", v))
		for _, s := range slots {
			id := practice.ID{Kind: s.kind.Name, Level: s.level}
			for id.Seed = source.Uint64() & practice.MaxSeed; s.kind.AimOf(id) != s.aim; {
				id.Seed = source.Uint64() & practice.MaxSeed
			}
			variants[v] = append(variants[v], id)
		}
	}
	return variants
}

// slots covers every idea first and as many kinds as possible second, and then avoids repeating a misconception. The result is in
// the order of the course.
func (e exam) slots() []slot {
	source := practice.ID{Seed: e.seed}.Random("exam")
	var all, chosen []slot
	for _, idea := range e.ideas {
		all = append(all, slotsFor(idea)...)
	}
	kinds, ideas, aims := map[string]int{}, map[practice.Idea]int{}, map[practice.Aim]int{}
	for i := 0; i < e.length && len(all) > 0; i++ {
		var best slot
		var lowest []int
		for _, s := range all {
			distance := s.level - examLevels[i%len(examLevels)]
			cost := []int{min(1, ideas[s.aim.Idea]), min(1, kinds[s.kind.Name]), ideas[s.aim.Idea], aims[s.aim], kinds[s.kind.Name], distance * distance, int(source.Uint64() >> 40)}
			if lowest == nil || slices.Compare(cost, lowest) < 0 {
				best, lowest = s, cost
			}
		}
		chosen = append(chosen, best)
		kinds[best.kind.Name]++
		ideas[best.aim.Idea]++
		aims[best.aim]++
	}
	order := practice.Ideas()
	slices.SortStableFunc(chosen, func(a, b slot) int { return slices.Index(order, a.aim.Idea) - slices.Index(order, b.aim.Idea) })
	return chosen
}

func parseExam(query url.Values) (e exam, err error) {
	if e.seed, err = queryNumber(query, "seed", 0, practice.MaxSeed, 0); err != nil {
		return e, err
	}
	length, err := queryNumber(query, "count", 1, maxLength, examLength)
	if err != nil {
		return e, err
	}
	variants, err := queryNumber(query, "variants", 1, maxVariants, 1)
	if err != nil {
		return e, err
	}
	e.length, e.variants = int(length), int(variants)
	if e.ideas, err = parseIdeas(query["idea"]); len(e.ideas) == 0 {
		e.ideas = practice.Ideas()
	}
	return e, err
}

// ideaNames returns the ideas that have exercises.
func ideaNames() (names []string) {
	for _, idea := range practice.Ideas() {
		if len(slotsFor(idea)) > 0 {
			names = append(names, string(idea))
		}
	}
	return names
}

// parseIdeas returns the named ideas in the order of the course.
func parseIdeas(names []string) ([]practice.Idea, error) {
	known := ideaNames()
	for _, name := range names {
		if !slices.Contains(known, name) {
			return nil, httpx.BadParam("idea", name, "one of "+strings.Join(known, ", "))
		}
	}
	return slices.DeleteFunc(practice.Ideas(), func(idea practice.Idea) bool { return !slices.Contains(names, string(idea)) }), nil
}

func queryNumber(query url.Values, name string, low, high, fallback uint64) (uint64, error) {
	text := query.Get(name)
	if text == "" {
		return fallback, nil
	}
	n, err := strconv.ParseUint(text, 10, 64)
	if err != nil || n < low || n > high {
		return 0, httpx.BadParam(name, text, fmt.Sprintf("a whole number from %d to %d", low, high))
	}
	return n, nil
}
