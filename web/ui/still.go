package ui

import (
	"cmp"

	"raftplayground/raft/sim"
)

func (d StillData) title() string {
	if d.Lesson != nil {
		return d.Lesson.Title
	}
	return d.Printer.T("ui.title")
}

// target returns the target of the link that starts the embed.
func (d StillData) target() string {
	if d.Outside {
		return "_blank"
	}
	return ""
}

func (d StillData) servers() int { return cmp.Or(d.Servers, sim.DefaultConfig().Servers) }
