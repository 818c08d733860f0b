package lesson

import (
	"encoding/json"

	"go.yaml.in/yaml/v4"

	"raftplayground/raft"
	"raftplayground/raft/sim"
)

func (r *fileReader) instructions(n *yaml.Node, what string) []*Instruction {
	var all []*Instruction
	for _, item := range r.list(n, what) {
		if d := r.instruction(item, what); d != nil {
			all = append(all, d)
		}
	}
	return all
}

// defaultWithin is how long an entry waits by default.
const defaultWithin raft.Micros = 5_000_000

// instruction reads an entry of a solution: an action, or one of until, wait, mark and back.
func (r *fileReader) instruction(n *yaml.Node, what string) *Instruction {
	d := &Instruction{line: n.Line, within: defaultWithin}
	all := r.fields(n, what)
	for _, f := range all {
		if f.name == "do" {
			return r.action(n, d, what)
		}
	}
	if len(all) == 0 {
		if n.Kind == yaml.MappingNode {
			r.report(n.Line, "%s: the entry is empty", what)
		}
		return nil
	}
	within := false
	for _, f := range all {
		switch f.name {
		case "until":
			d.until = r.predicate(f.value, what+": until")
		case "within":
			d.within, within = r.duration(f.value, what+": within"), true
		case "wait":
			d.wait = r.duration(f.value, what+": wait")
		case "mark":
			d.mark = r.id(f.value, what+": mark")
		case "back":
			d.back = r.id(f.value, what+": back")
		default:
			r.report(f.line, "%s: unknown field %q; each entry needs exactly one of do, until, wait, mark or back", what, f.name)
			return nil
		}
	}
	isUntilWithin := len(all) == 2 && within && (all[0].name == "until" || all[1].name == "until")
	if len(all) != 1 && !isUntilWithin {
		r.report(n.Line, "%s: each entry needs exactly one of do, until, wait, mark or back; within can only be used with until", what)
		return nil
	}
	return d
}

func (r *fileReader) action(n *yaml.Node, d *Instruction, what string) *Instruction {
	for _, f := range new(fileReader).fields(n, what) {
		// Keys and values are text, but the cards write x = 1 without quotes.
		if (f.name == "key" || f.name == "value") && (f.value.Tag == "!!int" || f.value.Tag == "!!float") {
			f.value.Tag = "!!str"
		}
	}
	raw := r.json(n, "", what)
	a, err := sim.ParseAction(raw)
	if err != nil {
		r.report(n.Line, "%s: %v", what, err)
		return nil
	}
	if a.Do == sim.DoGoal {
		r.report(n.Line, "%s: goal is not an action", what)
		return nil
	}
	var timed struct {
		At *raft.Micros `json:"at"`
	}
	if err := json.Unmarshal(raw, &timed); err != nil || timed.At != nil && *timed.At < 0 {
		r.report(n.Line, "%s: at: must be a duration such as 200ms, or a whole number of microseconds, since the start of the step", what)
		return nil
	}
	d.Action, d.At = &a, timed.At
	return d
}

// marks checks that each "back" refers to an earlier mark.
func (r *fileReader) marks(instructions []*Instruction) {
	known := make(map[string]bool)
	for _, d := range instructions {
		if d.mark != "" {
			known[d.mark] = true
		}
		if d.back != "" && !known[d.back] {
			r.report(d.line, "back: %q must be the name of an earlier mark", d.back)
		}
	}
}
