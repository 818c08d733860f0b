package assignment

import (
	"cmp"
	"context"
	"slices"
	"time"

	"golang.org/x/text/collate"
	"golang.org/x/text/language"

	"raftplayground/internal/homework/gradebook"
	"raftplayground/internal/homework/learner"
	"raftplayground/lesson"
)

// Score counts goals. Late goals were reached after the deadline, and aren't included in Reached.
type Score struct{ Reached, Late, Total int }

// Grade returns the share of goals reached on time, rounded to a whole percent. Only a complete score gets the full grade.
func (s Score) Grade() int {
	if s.Total == 0 {
		return 0
	}
	grade := (2*gradebook.MaxGrade*s.Reached + s.Total) / (2 * s.Total)
	if s.Reached < s.Total {
		return min(grade, gradebook.MaxGrade-1)
	}
	return grade
}

// Done reports whether every goal has been reached, on time or not.
func (s Score) Done() bool { return s.Reached+s.Late == s.Total }

// Entry is a student with their graded work. The student's page, the results page and the exports all get their numbers here.
type Entry struct {
	Student
	Work    *learner.Record
	Score   Score
	Lessons []Score
}

// Grade grades a student's work on these lessons of the assignment.
func (a *Assignment) Grade(student Student, work *learner.Record, lessons []*lesson.Lesson) Entry {
	e := Entry{Student: student, Work: work, Lessons: make([]Score, len(lessons))}
	for i, l := range lessons {
		onTime, total := work.Score(l, a.Due)
		all, _ := work.Score(l, time.Time{})
		e.Lessons[i] = Score{onTime, all - onTime, total}
		e.Score = Score{e.Score.Reached + onTime, e.Score.Late + all - onTime, e.Score.Total + total}
	}
	return e
}

// Row is one person in the results.
type Row struct {
	gradebook.Person
	// Unlisted is set if there is a roster and the person isn't on it.
	Unlisted bool
	// Entries are the person's enrollments. There are none if they haven't joined, and several if they need merging.
	Entries []Entry
	// Best is the entry that counts. Taking the best one means that nobody can lower a grade by typing another student's ID.
	Best Entry
}

// Results are the results of a class.
type Results struct {
	Lessons []*lesson.Lesson
	Rows    []Row // sorted by name
	Roster  Roster
	Expires time.Time
}

// Results grades all students on these lessons. Names are sorted as in the language lang.
func (s *Store) Results(ctx context.Context, a *Assignment, lessons []*lesson.Lesson, lang string) (*Results, error) {
	roster, err := s.Roster(ctx, a.ID)
	if err != nil {
		return nil, err
	}
	work, err := s.allWork(ctx, a)
	if err != nil {
		return nil, err
	}
	r := &Results{Lessons: lessons, Roster: roster, Expires: expiry(a, work)}
	absent := a.Grade(Student{}, &learner.Record{}, lessons)
	for _, person := range roster {
		r.Rows = append(r.Rows, Row{Person: person, Best: absent})
	}
	index := roster.index()
	for i, student := range a.Students {
		if work[i] == nil {
			continue
		}
		key := gradebook.MatchKey(student.Identifier)
		if _, known := index[key]; !known {
			index[key] = len(r.Rows)
			r.Rows = append(r.Rows, Row{Unlisted: len(roster) > 0})
		}
		r.Rows[index[key]].add(a.Grade(student, work[i], lessons))
	}
	for i := range r.Rows {
		row := &r.Rows[i]
		if i >= len(roster) {
			row.Person = gradebook.NewPerson(row.Best.Name, row.Best.Identifier)
		}
		row.Name = cmp.Or(row.Name, row.Best.Name) // a roster may have no names
	}
	names := collate.New(language.Make(lang))
	slices.SortStableFunc(r.Rows, func(a, b Row) int { return names.CompareString(a.Name, b.Name) })
	return r, nil
}

func (r *Row) add(e Entry) {
	better := cmp.Or(cmp.Compare(e.Score.Reached, r.Best.Score.Reached), cmp.Compare(e.Score.Late, r.Best.Score.Late)) > 0
	if better || len(r.Entries) == 0 {
		r.Best = e
	}
	r.Entries = append(r.Entries, e)
}

// Find returns a student's entry and the row that it belongs to, or nil if there is no such student.
func (r *Results) Find(id learner.ID) (*Row, *Entry) {
	for i := range r.Rows {
		row := &r.Rows[i]
		if j := slices.IndexFunc(row.Entries, func(e Entry) bool { return e.Learner == id }); j >= 0 {
			return row, &row.Entries[j]
		}
	}
	return nil, nil
}

// Grades returns the grades for a course platform. It leaves out unlisted people, because one unknown student makes Moodle reject
// the whole file.
func (r *Results) Grades() (grades []gradebook.Grade) {
	for _, row := range r.Rows {
		if !row.Unlisted {
			grades = append(grades, gradebook.Grade{Person: row.Person, Grade: row.Best.Score.Grade()})
		}
	}
	return grades
}
