package labtrace

import (
	"fmt"
	"reflect"
	"strings"
)

const (
	follower  = "follower"
	candidate = "candidate"
	leader    = "leader"
)

// roles learns what the values of the student's role field mean, because constants have no names at run time. A server
// starts as a follower, raises its term as a candidate, and goes from there to leader without changing its term.
type roles struct {
	meanings map[string]string // "" for a value that has been seen, but not explained
	current  string
	answered int // the latest term in which a vote request has had a reply
}

// of returns the current role. value is invalid if Raft has no role field.
func (r *roles) of(value reflect.Value, before, after state, campaigns bool) string {
	previous := r.current
	r.current = ""
	if number, ok := numberOf(value); ok {
		r.current = fmt.Sprint(number)
	} else if value.IsValid() {
		r.current = strings.ToLower(fmt.Sprint(value))
	}
	if r.meanings == nil {
		r.meanings = map[string]string{r.current: follower, follower: follower, candidate: candidate, leader: leader}
	}
	isNewTerm, isAnswered := after.term != before.term, r.answered >= after.term
	if !value.IsValid() || value.Kind() == reflect.Bool {
		return roleByBehavior(value, before.role, isNewTerm, campaigns)
	}
	meaning, isSeen := r.meanings[r.current]
	// If replies arrived before the lock was released, the server may have won already.
	if meaning == "" && campaigns && !isAnswered {
		meaning = candidate
	} else if !isSeen && before.role == candidate && !isNewTerm && isAnswered {
		meaning = leader
	}
	r.meanings[r.current] = meaning
	switch {
	case meaning != "":
		return meaning
	case campaigns || r.current == previous && before.role == candidate && !isNewTerm:
		return candidate
	}
	return follower // such as a pre-candidate
}

// roleByBehavior is for a Raft with no role field, or with only a flag for leadership.
func roleByBehavior(isLeader reflect.Value, before string, isNewTerm, campaigns bool) string {
	switch {
	case isLeader.IsValid() && isLeader.Bool():
		return leader
	case campaigns:
		return candidate
	case isNewTerm || before == "" || isLeader.IsValid() && before == leader:
		return follower
	}
	return before
}

// leads is called when a server sends AppendEntries in its current term. That explains a role that nothing else has.
func (s *Server) leads() {
	if role := s.layout.role; s.state.role == leader || role != nil && (isBool(role.typ) || s.roles.meanings[s.roles.current] != "") {
		return
	}
	s.roles.meanings[s.roles.current] = leader
	s.state.role = leader
	s.emit(now(), fields{"role": leader})
}
