package labtrace

import (
	"fmt"
	"reflect"
)

// progress says where a leader keeps one number for each server.
type progress struct {
	list   *field
	member *field // nil unless the list holds a struct for each server
}

func progressOf(all []field, name pattern) progress {
	if list := name.find(all, isNumbers); list != nil {
		return progress{list: list}
	}
	hasMember := func(t reflect.Type) bool {
		return t.Kind() == reflect.Slice && pointee(t.Elem()).Kind() == reflect.Struct && isOpen(pointee(t.Elem())) &&
			name.find(fieldsOf(t.Elem()), isNumber) != nil
	}
	if list := stateTrackers.find(all, hasMember); list != nil {
		return progress{list, name.find(fieldsOf(list.typ.Elem()), isNumber)}
	}
	return progress{}
}

func (s *Server) observeProgress(line fields) {
	if s.state.role != leader || learned.isCommitRelative || s.unknown[unknownCommit] {
		s.state.next, s.state.match = "", ""
		return
	}
	observe := func(name string, p progress, known *string) {
		list := p.list.in(s.raft)
		if !list.IsValid() || list.Len() != s.size {
			return
		}
		indexes := make([]int, s.size)
		for i := range indexes {
			own, _ := numberOf(list.Index(i))
			if p.member != nil {
				own, _ = p.member.number(list.Index(i))
			}
			indexes[i] = paperIndex(own)
		}
		if text := fmt.Sprint(indexes); text != *known {
			line[name], *known = indexes, text
		}
	}
	observe("nextIndex", s.layout.next, &s.state.next)
	observe("matchIndex", s.layout.match, &s.state.match)
}
