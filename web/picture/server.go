package picture

import (
	"fmt"
	"math"

	"raftplayground/raft/sim"
	"raftplayground/web/i18n"
)

// server draws a server as the page does: a disc in its role's color, with its timer around it. The role is also
// written on the disc, because an image may be printed in black and white.
func (s *stage) server(of *sim.ServerState) {
	at, look := s.places[of.Server-1], lookOf(of)
	s.show(lookWord(look))
	ink := s.disc(look, at.x, at.y, s.radius)
	s.timer(of, at)
	role := s.o.role(of)
	s.canvas.text(at.x, at.y-10, 18, "middle", ink, true, of.Server.String())
	s.canvas.text(at.x, at.y+6, min(12, 12*2.2*s.radius/textWidth(role, 12)), "middle", ink, true, role)
	s.canvas.text(at.x, at.y+22, 12, "middle", ink, false, s.o.Words.T("ui.picture.term", i18n.A("n", int64(of.CurrentTerm))))
}

// lookOf returns a server's role, or its status if it isn't running.
func lookOf(server *sim.ServerState) string {
	if server.Status != sim.StatusUp {
		return server.Status
	}
	return server.Role
}

// lookWord returns the catalog key of a role, or of the status of a server that isn't running.
func lookWord(look string) string {
	if look == sim.StatusCrashed || look == sim.StatusFrozen {
		return "ui.status." + look
	}
	return "role." + look
}

// disc draws a server without its text, and returns the color for the text. The legend uses it too, with a small radius.
func (c *canvas) disc(look string, x, y, r float64) (ink string) {
	line := min(4, r/5)
	dash := func(on, off float64) string { return n(on*line) + " " + n(off*line) }
	fill, track, trackDash := c.roleColor(look), c.palette.line, ""
	switch look {
	case "leader":
		track = c.leader
	case sim.StatusCrashed:
		track, trackDash = c.edge, dash(0.75, 1.25)
	case sim.StatusFrozen:
		trackDash = dash(0.75, 1.25)
	}
	c.circle(x, y, r+1.3*line, c.surface, track, line, trackDash)
	switch look {
	case sim.StatusCrashed:
		d := r * 2 / 3
		c.path(fmt.Sprintf("M%s %sL%s %sM%[3]s %[2]sL%[1]s %[4]s", n(x-d), n(y-d), n(x+d), n(y+d)), "", c.palette.line, 2, "")
		return c.muted
	case "learner":
		c.circle(x, y, r-1, c.surface, fill, 0.6*line, "")
		return c.palette.text
	case "candidate", "preCandidate":
		c.circle(x, y, r, fill, c.surface, 0.6*line, dash(1.25, 1))
	default:
		c.circle(x, y, r, fill, "", 0, "")
	}
	return c.onColour
}

func (c *canvas) roleColor(role string) string {
	switch role {
	case "leader":
		return c.leader
	case "candidate", "preCandidate":
		return c.candidate
	}
	return c.follower
}

// timer draws the remaining time of the election timer as an arc around the server.
func (s *stage) timer(of *sim.ServerState, at point) {
	timer, runs := of.Timers["election"]
	if !runs || of.Status != sim.StatusUp || timer.Deadline <= timer.Set {
		return
	}
	left := float64(timer.Deadline-s.state.Now) / float64(timer.Deadline-timer.Set)
	if left = min(max(left, 0), 0.999); left == 0 {
		return
	}
	s.arc(at.x, at.y, s.radius+5.2, left, s.roleColor(of.Role), 4)
	s.show(signTimer)
}

// arc draws this share of a circle, clockwise from the top.
func (c *canvas) arc(x, y, r, share float64, color string, width float64) {
	angle := -math.Pi/2 + share*2*math.Pi
	large := 0
	if share > 0.5 {
		large = 1
	}
	c.path(fmt.Sprintf("M%s %sA%s %[3]s 0 %d 1 %s %s", n(x), n(y-r), n(r), large, n(x+r*math.Cos(angle)), n(y+r*math.Sin(angle))), "", color, width, "")
}

// clientBox draws a client without its name.
func (c *canvas) clientBox(x, y, r float64) {
	c.rect(x-r, y-0.85*r, 2*r, 1.7*r, r/3, c.surface, c.client)
}
