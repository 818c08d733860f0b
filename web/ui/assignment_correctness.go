package ui

import (
	"slices"
	"strconv"

	"raftplayground/internal/homework/assignment"
	"raftplayground/internal/practice/bank"
	"raftplayground/lesson"
	"raftplayground/web/i18n"
)

func points(parts int) string { return strconv.FormatFloat(assignment.Points(parts), 'f', -1, 64) }

// amount formats a part of a score, as goals or as points.
func amount(a *assignment.Assignment, n int) string {
	if a.Grading.Correctness {
		return points(n)
	}
	return strconv.Itoa(n)
}

func scoreText(p *i18n.Printer, a *assignment.Assignment, s assignment.Score) string {
	if !a.Grading.Correctness {
		return goalsText(p, s)
	}
	reached, total := i18n.A("reached", points(s.Reached)), i18n.A("n", s.Total/assignment.Point)
	switch {
	case s.Total == 0:
		return p.T("ui.assignment.step.ungraded")
	case s.Late > 0:
		return p.T("ui.assignment.points.late", reached, total, i18n.A("late", points(s.Late)))
	}
	return p.T("ui.assignment.points", reached, total)
}

// itemText says what a student has earned for an exercise, a question or a task, and why.
func itemText(p *i18n.Printer, item assignment.Item) string {
	s, used := item.Score, i18n.A("n", item.Attempts)
	earned := i18n.A("points", points(s.Reached))
	switch {
	case item.SawSolution:
		return p.T("ui.assignment.item.sawSolution")
	case s.Late > 0:
		return p.T("ui.assignment.item.late")
	case s.Reached > 0 && item.Attempts == 0:
		return p.T("ui.assignment.item.solved")
	case s.Reached > 0:
		return p.T("ui.assignment.item.right", used, earned)
	case item.Attempts > 0:
		return p.T("ui.assignment.item.wrong", used)
	}
	return p.T("ui.assignment.step.open")
}

// itemsOf returns a student's results for the question and the task in a step, if they count.
func itemsOf(a *assignment.Assignment, e *assignment.Entry, l *lesson.Lesson, step *lesson.Step) []assignment.Item {
	graded := a.Rubric(l.Name).Step(step.ID)
	both := []assignment.Item{e.Question(a, l.Name, graded), e.Task(a, l.Name, graded)}
	return slices.DeleteFunc(both, func(item assignment.Item) bool { return item.Score.Total == 0 })
}

// gradingRules explains the grade, to teachers and students alike.
func gradingRules(p *i18n.Printer, a *assignment.Assignment) (rules []string) {
	g, counted := a.Grading, a.Parts()
	if !g.Correctness {
		return []string{p.T("ui.assignment.rules.completion")}
	}
	rules = append(rules, p.T("ui.assignment.rules.correctness"))
	if has := func(part assignment.Part) bool { return slices.Contains(counted, part) }; has(assignment.Exercises) || has(assignment.Questions) {
		if g.Attempts == 1 {
			rules = append(rules, p.T("ui.assignment.rules.attempt"))
		} else {
			rules = append(rules, p.T("ui.assignment.rules.attempts", i18n.A("n", g.Attempts)))
		}
	}
	if g.NoSolutions {
		return append(rules, p.T("ui.assignment.rules.noSolutions"))
	}
	if slices.Contains(counted, assignment.Tasks) {
		rules = append(rules, p.T("ui.assignment.rules.solutions"))
	}
	return rules
}

// reviewPath opens the review for the projector at a slide, or at the first one.
func (d ResultsData) reviewPath(slide string) string {
	return "/a/" + d.Assignment.ID + "/review/" + d.Assignment.ReviewKey + "?lang=" + d.Printer.Lang() + "#" + slide
}

func (d ResultsData) hasUnavailableExercises() bool {
	return slices.ContainsFunc(d.Assignment.Exercises, func(s bank.Slot) bool { return !s.Available() })
}

func (d ResultsData) columns() (titles []string) {
	for _, part := range d.Assignment.Parts() {
		titles = append(titles, part.Title(d.Printer))
	}
	if !d.Assignment.Grading.Correctness {
		for _, name := range d.Assignment.Lessons {
			titles = append(titles, assignedTitle(d.Printer, d.Lessons, name))
		}
	}
	return titles
}

func questionText(p *i18n.Printer, m assignment.Mistake) string {
	q, _ := m.Lesson.Question(m.Step, p.Lang())
	return q.Text
}
