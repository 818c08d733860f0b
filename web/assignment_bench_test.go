package web

import (
	"encoding/json"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"raftplayground/internal/homework/assignment"
	"raftplayground/internal/homework/learner"
	"raftplayground/internal/store/records"
	"raftplayground/lesson"
	"raftplayground/session"
)

// BenchmarkResultsPage opens the results of 1,000 students who have each finished the first five lessons of the course.
// The records are on disk, and nothing is cached between requests.
func BenchmarkResultsPage(b *testing.B) {
	const students = 1000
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
	for _, l := range library.All()[:5] {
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
	for i := range students {
		code, err := server.assignments.Join(ctx, a.ID, fmt.Sprint("Student ", i*7919%students), fmt.Sprint(20260000+i))
		check(err)
		joined, err := learners.ByCode(ctx, code)
		check(err)
		// Copying one student's work gives records of the real size, without 30,000 replays.
		check(store.Update(ctx, "learner."+string(joined.ID), func(r *records.Record) (err error) {
			var fields map[string]any
			check(json.Unmarshal(r.Value, &fields))
			fields["lessons"] = model.Lessons
			r.Value, err = json.Marshal(fields)
			return err
		}))
	}

	b.ReportAllocs()
	for b.Loop() {
		w := httptest.NewRecorder()
		server.ServeHTTP(w, httptest.NewRequest(http.MethodGet, "/results/"+string(key), nil))
		if got := strings.Count(w.Body.String(), "<b>100%</b>"); got != students {
			b.Fatalf("status %d, %d complete rows", w.Code, got)
		}
		b.ReportMetric(float64(w.Body.Len()), "page-bytes")
	}
}
