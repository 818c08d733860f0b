//go:build unix

package web

import (
	"encoding/json"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"raftplayground/internal/homework/assignment"
	"raftplayground/internal/homework/learner"
	"raftplayground/internal/store/records"
	"raftplayground/lesson"
	"raftplayground/session"
)

// BenchmarkResultsPage opens the results of a full assignment in which every student has finished every lesson. The records
// are on disk, and nothing is cached between requests.
func BenchmarkResultsPage(b *testing.B) {
	b.Run("14 lessons", func(b *testing.B) { benchmarkResults(b, 14) })
	b.Run("all lessons", func(b *testing.B) { benchmarkResults(b, 1000) })
}

func benchmarkResults(b *testing.B, lessons int) {
	const students = assignment.MaxStudents
	ctx, log := b.Context(), slog.New(slog.DiscardHandler)
	check := func(err error) {
		b.Helper()
		if err != nil {
			b.Fatal(err)
		}
	}
	library, err := lesson.NewLibrary(nil, lesson.Options{}, log)
	check(err)
	store, err := records.OpenDir(b.TempDir(), log)
	check(err)
	manager := session.NewManager(session.DefaultLimits(), log)
	defer manager.Close(ctx)
	server, err := New(manager, Options{Lessons: library, Records: store}, log)
	check(err)

	learners, settings := learner.NewStore(store), assignment.Settings{Title: "Week 1", IdentifyBy: assignment.ByID}
	_, code, err := learners.Enroll(ctx, "model")
	check(err)
	all := slices.DeleteFunc(library.All(), func(l *lesson.Lesson) bool { return l.Trace != nil })
	for _, l := range all[:min(lessons, len(all))] {
		settings.Lessons = append(settings.Lessons, l.Name)
		for _, step := range l.Steps {
			variant, step, err := learners.Begin(ctx, code, l, step.ID)
			check(err)
			work := learner.Work{Picks: map[string]string{}}
			if len(step.Ask) > 0 {
				work.Picks[step.ID] = step.Ask[0].ID
			}
			work.Runs, err = learner.Solve(variant, step)
			check(err)
			_, err = learners.Save(ctx, code, l, work)
			check(err)
		}
	}
	model, err := learners.ByCode(ctx, code)
	check(err)

	key, err := server.assignments.Create(ctx, settings)
	check(err)
	a, err := server.assignments.ByKey(ctx, key)
	check(err)
	var last learner.ID
	for i := range students {
		code, err := server.assignments.Join(ctx, a.ID, fmt.Sprint("Student ", i*7919%students), fmt.Sprint(20260000+i))
		check(err)
		joined, err := learners.ByCode(ctx, code)
		check(err)
		last = joined.ID
		// Copying one student's work gives records of the real size, without replaying it for each.
		check(store.Update(ctx, "learner."+string(joined.ID), func(r *records.Record) (err error) {
			var fields map[string]any
			check(json.Unmarshal(r.Value, &fields))
			fields["lessons"] = model.Lessons
			r.Value, err = json.Marshal(fields)
			return err
		}))
	}

	measure := func(name, path, complete string, want int) {
		b.Run(name, func(b *testing.B) {
			before := cpuTime()
			for b.Loop() {
				w := httptest.NewRecorder()
				server.ServeHTTP(w, httptest.NewRequest(http.MethodGet, path, nil))
				if got := strings.Count(w.Body.String(), complete); got != want {
					b.Fatalf("status %d, %d complete grades", w.Code, got)
				}
			}
			b.ReportMetric((cpuTime()-before).Seconds()/float64(b.N), "cpu-s/op")
		})
	}
	measure("class", "/results/"+string(key), "<b>100%</b>", students)
	measure("student", "/results/"+string(key)+"/students/"+string(last), ">100%</b>", 1)
}
