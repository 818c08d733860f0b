package ui

import (
	"cmp"

	"github.com/a-h/templ"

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

// resumption tells static/src/embed/still.ts which lesson the link may resume, and its label for that.
func (d StillData) resumption() templ.Attributes {
	if d.Lesson == nil {
		return nil
	}
	return templ.Attributes{"data-lesson": d.Lesson.Name, "data-resume": d.Printer.T("ui.player.continue")}
}

func (d StillData) servers() int { return cmp.Or(d.Servers, sim.DefaultConfig().Servers) }
