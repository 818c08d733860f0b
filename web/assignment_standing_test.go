package web

import (
	"net/http"
	"testing"
	"time"
)

type lessonStanding struct{ Next, Shortfall string }

func (s student) standingIn(lesson string) lessonStanding {
	s.t.Helper()
	reply := s.ask(nil, http.MethodPost, "/api/progress", `{"code":"`+s.code+`"}`)
	return parse[struct{ Standing map[string]lessonStanding }](s.t, reply.body).Standing[lesson]
}

func TestProgressSaysWhyALessonLacksCredit(t *testing.T) {
	const name = "two-leaders"
	lessons := gradedLessons(t)
	want := func(s student, situation, shortfall string) {
		t.Helper()
		if got := s.standingIn(name); got != (lessonStanding{"two", shortfall}) {
			t.Errorf("%s: got %+v, want the shortfall %q", situation, got, shortfall)
		}
	}
	want(newHomework(t, Options{}).enroll("1"), "not begun, on completion", "adopt")

	h := gradedSite(t, lessons, nil).assignGraded("lesson", name, "exercises", "0")
	ann, bob := h.enroll("1"), h.enroll("2")
	want(ann, "not begun, on correctness", "redo")
	ann.play(lessons[name], "two")
	want(ann, "solved", "")
	h.wantStatus(bob.call("step", `"lesson":%q,"step":"two","solution":true`, name), http.StatusOK)
	bob.play(lessons[name], "two")
	want(bob, "solved after viewing the solution", "missed")

	past := time.Now().AddDate(0, 0, -2).Format(time.DateOnly)
	h = gradedSite(t, lessons, nil).assignGraded("lesson", name, "exercises", "0")
	cem := h.enroll("3")
	h.redirect(h.submit(h.results+"/settings", "title", "T", "lesson", name, "grading", "correctness", "exercises", "0", "date", past))
	want(cem, "overdue", "late")
	cem.play(lessons[name], "two")
	want(cem, "solved late", "late")

	h = gradedSite(t, lessons, nil).assignGraded("lesson", name, "grading", "completion")
	dee := h.enroll("4")
	h.redirect(h.submit(h.results+"/settings", "title", "T", "lesson", name, "date", past))
	want(dee, "overdue, but earlier work can be added", "adopt")
	dee.play(lessons[name], "two")
	want(dee, "solved late, on completion", "late")
}
