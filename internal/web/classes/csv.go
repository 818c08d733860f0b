package classes

import (
	"cmp"
	"net/http"
	"slices"
	"strconv"
	"time"

	"github.com/go-chi/chi/v5"

	"raftplayground/classroom/register"
	"raftplayground/internal/text/spreadsheet"
	"raftplayground/internal/web/course"
	"raftplayground/internal/web/httpx"
	"raftplayground/session"
	"raftplayground/web/i18n"
)

// StudentsCSV returns a table of students with their goals and answers. It covers every class that was held in the
// teacher's session, and still works after they have ended.
func (h *Handlers) StudentsCSV(w http.ResponseWriter, r *http.Request) error {
	id := chi.URLParam(r, "id")
	if h.deps.Replicas != nil && session.ValidID(id) {
		// A replica that has just opened the class has newer data than the store.
		if err := h.deps.Replicas.CheckOwner(r.Context(), session.OwnedByID(id)); err != nil {
			return err
		}
	}
	records, err := h.deps.School.Records(id)
	if err != nil {
		return err
	}
	zone := time.Local
	if offset, err := strconv.Atoi(r.URL.Query().Get("zone")); err == nil {
		zone = httpx.TimeZone(offset)
	}
	last := records[len(records)-1].Opened.In(zone)
	w.Header().Set("Content-Type", "text/csv; charset=utf-8")
	w.Header().Set("Content-Disposition", `attachment; filename="raft-class-`+last.Format(time.DateOnly)+`.csv"`)
	w.Header().Set("Cache-Control", "no-store")
	table := studentTable(h.deps.Course, records, zone, httpx.Printer(r))
	if err := spreadsheet.Write(w, spreadsheet.CommaOf(r.Header.Get("Accept-Language")), table); err != nil {
		h.deps.Log.Debug("failed to send the student list", "error", err)
	}
	return nil
}

// column is a column for a goal or a question. These follow the columns that every table has.
type column struct {
	heading string
	cell    func(*register.Class, *register.Student) any
}

func studentTable(curriculum *course.Course, records []*register.Class, zone *time.Location, p *i18n.Printer) [][]any {
	columns := append(goalColumns(curriculum, records, p), questionColumns(records, p)...)
	header := []any{p.T("ui.lessons.csv.class"), p.T("ui.lessons.csv.name"), p.T("ui.lessons.csv.minutes")}
	for _, c := range columns {
		header = append(header, c.heading)
	}
	table := [][]any{header}
	for _, class := range records {
		for i := range class.Students {
			student := &class.Students[i]
			name := student.Name
			if name == "" {
				name = p.T("ui.class.nameless")
			}
			row := []any{class.Opened.In(zone), name, int(student.Here.Round(time.Minute) / time.Minute)}
			for _, c := range columns {
				row = append(row, c.cell(class, student))
			}
			table = append(table, row)
		}
	}
	return table
}

// goalColumns returns the columns for each lesson in which any student reached a goal, in course order.
func goalColumns(curriculum *course.Course, records []*register.Class, p *i18n.Printer) (columns []column) {
	for _, l := range curriculum.All() {
		if !slices.ContainsFunc(records, func(c *register.Class) bool { return anyGoalReached(c, l.Name) }) {
			continue
		}
		data := curriculum.Text(l, p)
		var goals []register.Goal
		var perGoal []column
		for _, step := range data.Steps {
			for _, goal := range step.Goals {
				g := register.Goal{Lesson: l.Name, Step: step.ID, Goal: goal.ID}
				goals = append(goals, g)
				perGoal = append(perGoal, column{
					p.T("ui.lessons.csv.goal", i18n.A("title", data.Title), i18n.A("step", step.Title), i18n.A("goal", goal.Label)),
					func(_ *register.Class, student *register.Student) any {
						if slices.Contains(student.Goals, g) {
							return "✓"
						}
						return ""
					},
				})
			}
		}
		columns = append(columns, column{
			p.T("ui.lessons.csv.reached", i18n.A("title", data.Title), i18n.A("n", len(goals))),
			func(_ *register.Class, student *register.Student) any {
				reached := 0
				for _, g := range student.Goals {
					if slices.Contains(goals, g) {
						reached++
					}
				}
				return reached
			},
		})
		columns = append(columns, perGoal...)
	}
	return columns
}

func anyGoalReached(c *register.Class, lesson string) bool {
	return slices.ContainsFunc(c.Students, func(s register.Student) bool {
		return slices.ContainsFunc(s.Goals, func(g register.Goal) bool { return g.Lesson == lesson })
	})
}

func questionColumns(records []*register.Class, p *i18n.Printer) (columns []column) {
	for _, record := range records {
		for i, q := range record.Questions {
			asked := q.In(p.Lang())
			text := cmp.Or(asked.Text, p.T("ui.class.wins.question"))
			heading := p.T("ui.lessons.csv.question", i18n.A("i", i+1), i18n.A("text", text))
			if q.Right >= 0 && q.Right < len(asked.Options) {
				heading = p.T("ui.lessons.csv.right", i18n.A("i", i+1), i18n.A("text", text), i18n.A("right", asked.Options[q.Right]))
			}
			columns = append(columns, column{heading, func(class *register.Class, student *register.Student) any {
				answer, answered := q.Answers[student.ID]
				if class != record || !answered || answer < 0 || answer >= len(asked.Options) {
					return ""
				}
				return asked.Options[answer]
			}})
		}
	}
	return columns
}
