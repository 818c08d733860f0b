package lti

import (
	"bytes"
	"errors"
	"log/slog"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"raftplayground/internal/homework/assignment"
	"raftplayground/internal/store/records"
	"raftplayground/internal/store/transfer"
	"raftplayground/internal/testkit/lms"
)

func (s server) wantGrades(user string, want ...int) {
	s.Helper()
	if got := s.lms.Grades("1", user); !slices.Equal(got, want) {
		s.Fatalf("the gradebook has received %v for %s, want %v", got, user, want)
	}
}

func TestGradesFollowTheWorkAndTheSettings(t *testing.T) {
	s := newServer(t)
	activity := s.add(week1())
	ann := s.open(activity, "ann", lms.Learner)
	s.open(activity, "bob", lms.Learner)
	first := s.solve(ann, 0)
	s.after(0)
	second := s.solve(ann, 1)
	s.after(0)
	s.wantGrades("ann", first) // Moodle would refuse a second score in the same second
	s.after(minGap)
	s.wantGrades("ann", first, second)

	settings := week1()
	settings.Due = time.Now().Add(-time.Hour)
	s.must(s.assignments.Change(t.Context(), ann.Assignment, settings))
	s.after(minGap)
	s.must(s.sender.audit(t.Context()))
	s.after(minGap)
	s.wantGrades("ann", first, second, 0)
	s.wantGrades("bob")
	if status := s.status(ann); status.Delivered != 1 || len(status.Missing) > 0 || s.lms.Requests("/token") != 1 || len(s.sender.due) > 0 {
		t.Errorf("status %+v after %d requests for tokens, with %v still due", status, s.lms.Requests("/token"), s.sender.due)
	}
}

func TestUnknownGradeIsNeverSent(t *testing.T) {
	s := newServer(t)
	activity := s.add(week1())
	ann, bob := s.open(activity, "ann", lms.Learner), s.open(activity, "bob", lms.Learner)
	grade := s.solve(ann, 0)
	s.after(0)
	s.solve(bob, 0)
	s.lessons.removed.Store(true)
	s.must(s.records.Delete(t.Context(), "learner."+string(s.assignment(ann).Students[0].Learner)))
	s.must(s.sender.audit(t.Context()))
	s.after(time.Minute)
	s.wantGrades("ann", grade)
	s.wantGrades("bob")
	if m := s.status(ann).Missing; len(m) != 2 || m[0].State != Withheld || m[1].State != Withheld {
		t.Errorf("the teacher sees %+v", m)
	}
	if _, err := s.try(s.lms.Launch(activity, "ann", lms.Learner)); !errors.Is(err, assignment.ErrWorkLost) {
		t.Errorf("a launch after the work was lost: %v", err)
	}
}

func TestRestoredWorkDoesNotLowerAGrade(t *testing.T) {
	e := assignment.Entry{Started: true, Restored: true, Score: assignment.Score{Reached: 1, Total: 2}}
	for sent, want := range map[int]State{80: Withheld, 20: Waiting} {
		if got, _ := (delivery{Sent: &score{Grade: sent}}).state(e, ""); got != want {
			t.Errorf("50%% after %d%%: got state %d, want %d", sent, got, want)
		}
	}
}

func TestRetriesBackOffWhileThePlatformIsDown(t *testing.T) {
	s := newServer(t)
	var log bytes.Buffer
	s.sender.log = slog.New(slog.NewTextHandler(&log, nil))
	ann := s.open(s.add(week1()), "ann", lms.Learner)
	first := s.solve(ann, 0)
	s.after(0)
	s.lms.Intercept(lms.Down)
	second := s.solve(ann, 1)
	for range 4 * 60 {
		s.after(time.Minute)
	}
	if n := s.lms.Requests("/token") + s.lms.Requests("/items/1/scores"); n < 10 || n > 20 {
		t.Errorf("%d requests in four hours", n)
	}
	if m := s.status(ann).Missing; len(m) != 1 || m[0].Name != "Name of ann" || m[0].State != Waiting || !strings.Contains(m[0].Problem, "503") {
		t.Errorf("the teacher sees %+v", m)
	}
	s.lms.Intercept(nil)
	s.after(lastRetry)
	s.wantGrades("ann", first, second)
	for _, secret := range []string{"access-", "eyJ", string(ann.Code), ann.Assignment} {
		if log.Len() == 0 || strings.Contains(log.String(), secret) {
			t.Errorf("the log is empty or contains %q: %s", secret, &log)
		}
	}
}

func TestUnsentGradesAndKeysSurviveARestartAndABackup(t *testing.T) {
	dir := t.TempDir()
	open := func(dir string) *transfer.Store {
		store, err := transfer.OpenDir(dir, quiet)
		if err != nil {
			t.Fatal(err)
		}
		return store
	}
	data := open(dir)
	const invitation = "0123456789abcdef0123"
	s := newServerOn(t, data.Records, invited(invitation))
	_, err := s.Register(t.Context(), invitation, s.lms.RegistrationParams(), Endpoints{Launch: launchURL})
	s.must(err)
	activity := s.add(week1())
	ann, bob := s.open(activity, "ann", lms.Learner), s.open(activity, "bob", lms.Learner)
	s.lms.Intercept(lms.Down)
	grade := s.solve(ann, 0)
	s.after(0)
	s.solve(bob, 0) // the server stops before it has tried to send this one

	backup := open(t.TempDir())
	defer backup.Close()
	_, err = transfer.Copy(t.Context(), data, backup, quiet)
	s.must(errors.Join(err, data.Close()))
	data = open(dir)
	defer data.Close()
	s.lms.Intercept(nil)

	var want []int
	for _, store := range []*records.Store{data.Records, backup.Records} {
		s = s.replica(store)
		if m := s.status(ann).Missing; len(m) != 2 {
			t.Errorf("the teacher sees %+v", m)
		}
		s.must(s.sender.audit(t.Context()))
		s.after(2 * minGap)
		want = append(want, grade)
		s.wantGrades("ann", want...)
		s.wantGrades("bob", want...)
		if again := s.open(activity, "ann", lms.Learner); again != ann {
			t.Errorf("Ann now gets %v instead of %v", again, ann)
		}
	}
}

func TestSlowReplicaNeitherRepeatsNorUndoesAGrade(t *testing.T) {
	slow := newServer(t)
	ann := slow.open(slow.add(week1()), "ann", lms.Learner)
	slow.solve(ann, 0)
	arrived, release := make(chan struct{}), make(chan struct{})
	slow.lms.Intercept(func(_ http.ResponseWriter, r *http.Request) bool {
		if strings.HasSuffix(r.URL.Path, "/scores") {
			close(arrived)
			<-release
		}
		return false
	})
	slow.client.Timeout = 0
	slow.sender.startDue(t.Context())
	<-arrived
	slow.lms.Intercept(nil)

	fast := slow.replica(slow.records)
	fast.must(fast.sender.audit(t.Context()))
	fast.after(0)
	whileInFlight := fast.lms.Grades("1", "ann")
	newer := fast.solve(ann, 1)
	fast.after(firstRetry)
	close(release)
	slow.sender.workers.Wait()
	slow.after(time.Hour)
	fast.after(0)
	fast.wantGrades("ann", newer)
	if status := fast.status(ann); status.Delivered != 1 || whileInFlight != nil {
		t.Errorf("status %+v; sent while the first attempt was in flight: %v", status, whileInFlight)
	}
}

func TestOneRefusedGradeDoesNotHoldUpOthers(t *testing.T) {
	s := newServer(t)
	activity := s.add(week1())
	ann, bob := s.open(activity, "ann", lms.Learner), s.open(activity, "bob", lms.Learner)
	grade := s.solve(ann, 0)
	s.solve(bob, 0)
	s.lms.Intercept(func(w http.ResponseWriter, r *http.Request) bool {
		refused := strings.HasSuffix(r.URL.Path, "/scores") && s.lms.Requests(r.URL.Path) == 1
		if refused {
			w.WriteHeader(http.StatusUnprocessableEntity)
		}
		return refused
	})
	s.sender.Retry(ann.Assignment) // everyone, in the order of their names
	s.after(0)
	s.wantGrades("ann")
	s.wantGrades("bob", grade)

	s.lms.Rotate() // the cached access token no longer works
	for range 2 {
		s.sender.Retry(ann.Assignment)
		s.after(0)
	}
	s.wantGrades("ann", grade)
}

func TestGradesWaitForAGradebookColumn(t *testing.T) {
	s := newServer(t)
	activity := s.add(week1())
	claims := s.lms.Launch(activity, "ann", lms.Learner)
	delete(claims, lms.GradesClaim)
	ann, err := s.try(claims)
	s.must(err)
	grade := s.solve(ann, 0)
	s.after(0)
	if !s.status(ann).Ungraded || s.lms.Requests("/token") > 0 {
		t.Error("the activity is treated as graded")
	}
	s.sender.Retry(s.open(activity, "teacher", lms.Instructor).Assignment)
	s.after(0)
	s.wantGrades("ann", grade)
}

func TestDeletingAStudentOrAnAssignmentDeletesTheirPlatformData(t *testing.T) {
	s := newServer(t)
	activity := s.add(week1())
	ann := s.open(activity, "ann", lms.Learner)
	s.open(activity, "bob", lms.Learner)
	wantStored := func(n int) {
		t.Helper()
		s.after(0)
		s.must(s.records.Sweep(t.Context(), s.now().Add(time.Second)))
		if users, grades := s.keys("lti.user"), s.keys("lti.grade"); len(users) != n || len(grades) != n {
			t.Errorf("stored: %v and %v, want %d of each", users, grades, n)
		}
	}
	a := s.assignment(ann)
	s.must(s.assignments.Remove(t.Context(), a, a.Students[0].Learner))
	wantStored(1)
	if s.open(activity, "ann", lms.Learner) == ann {
		t.Error("a removed student gets their old code")
	}
	wantStored(2)
	s.must(s.assignments.Delete(t.Context(), a.ID))
	wantStored(0)
}
