package learner

import (
	"bytes"
	"encoding/json"
	"iter"
	"slices"
	"time"

	"raftplayground/internal/store/records"
)

// decodeOutline is decode without what grading doesn't need: runs, seeds, editions and the times of answers and visits.
//
// A full class has over 100 MB of records, and encoding/json takes about as long to skip a field as to decode it. So this
// reads the lessons itself, and leaves the rest of the record, and any JSON that it doesn't expect, to decode.
func decodeOutline(r records.Record) (*stored, error) {
	s := &scanner{data: r.Value}
	var lessons map[string]*Lesson
	var from, to int
	for key := range s.members() {
		if string(key) != "lessons" {
			s.skip()
			continue
		}
		from, lessons = s.at, map[string]*Lesson{}
		for name := range s.members() {
			lessons[string(name)] = s.lesson()
		}
		to = s.at
	}
	if s.failed || lessons == nil {
		return decode(r)
	}
	r.Value = slices.Concat(r.Value[:from], []byte("null"), r.Value[to:])
	value, err := decode(r)
	if err == nil {
		value.Lessons = lessons
		value.followMoves()
	}
	return value, err
}

func (s *scanner) lesson() *Lesson {
	l := &Lesson{Steps: map[string]*Step{}}
	for key := range s.members() {
		switch string(key) {
		case "lastStep":
			l.LastStep = string(s.text())
		case "steps":
			for id := range s.members() {
				l.Steps[string(id)] = s.step()
			}
		default:
			s.skip()
		}
	}
	return l
}

func (s *scanner) step() *Step {
	step := &Step{}
	for key := range s.members() {
		switch string(key) {
		case "pick":
			step.Pick = string(s.text())
		case "adopted":
			step.Adopted = s.peek() == 't'
			s.skip()
		case "sawSolution":
			step.SawSolution = s.peek() == 't'
			s.skip()
		case "answers":
			from := s.at
			if s.skip(); json.Unmarshal(s.data[from:s.at], &step.Answers) != nil {
				s.fail()
			}
		case "goals":
			step.Goals = map[string]time.Time{}
			for goal := range s.members() {
				var at time.Time
				if at.UnmarshalText(s.text()) != nil {
					s.fail()
				}
				step.Goals[string(goal)] = at
			}
		default:
			s.skip()
		}
	}
	return step
}

// A scanner reads JSON whose strings have no escapes. After a failure, it is at the end of the data.
type scanner struct {
	data   []byte
	at     int
	failed bool
}

func (s *scanner) fail() { s.at, s.failed = len(s.data), true }

// peek skips spaces and returns the next byte, or 0 at the end.
func (s *scanner) peek() byte {
	for ; s.at < len(s.data); s.at++ {
		if s.data[s.at] > ' ' {
			return s.data[s.at]
		}
	}
	return 0
}

func (s *scanner) expect(c byte) {
	if s.peek() != c {
		s.fail()
		return
	}
	s.at++
}

// text reads a string.
func (s *scanner) text() []byte {
	s.expect('"')
	n := bytes.IndexByte(s.data[s.at:], '"')
	if n < 0 || bytes.IndexByte(s.data[s.at:s.at+n], '\\') >= 0 {
		s.fail()
		return nil
	}
	s.at += n + 1
	return s.data[s.at-n-1 : s.at-1]
}

// members reads an object and yields its keys. The caller must read or skip each value.
func (s *scanner) members() iter.Seq[[]byte] {
	return func(yield func([]byte) bool) {
		s.expect('{')
		for first := true; !s.failed && s.peek() != '}'; first = false {
			if !first {
				s.expect(',')
			}
			key := s.text()
			if s.expect(':'); !yield(key) {
				return
			}
		}
		s.expect('}')
	}
}

// skip reads up to the end of an object's member, without validating it.
func (s *scanner) skip() {
	for depth := 0; s.at < len(s.data); {
		switch s.data[s.at] {
		case '"':
			s.text()
			continue
		case '{', '[':
			depth++
		case '}', ']':
			if depth--; depth < 0 {
				return
			}
		case ',':
			if depth == 0 {
				return
			}
		}
		s.at++
	}
}
