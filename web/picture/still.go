package picture

import (
	"raftplayground/internal/draw/ringsvg"
	"raftplayground/raft"
	"raftplayground/raft/sim"
	"raftplayground/web/i18n"
)

// Sizes of an embed's still image in pixels. Scaled to a 360-pixel phone, its smallest text is 12 pixels high.
const (
	stillWidth   = 480
	stillHeight  = 540
	stillText    = 16
	stillLine    = 20
	stillMargin  = 16
	stillRadius  = 34
	stillFooterY = 502
)

var stillRing = ringsvg.Ring{Center: ringsvg.Point{X: stillWidth / 2, Y: 235}, RadiusX: 180, RadiusY: 165}

// Still draws a cluster in its initial state, with a title and a label for the link that starts it.
func Still(servers int, title, begin string, o Options) string {
	var state sim.State
	for i := range servers {
		state.Servers = append(state.Servers, sim.ServerState{Server: raft.NodeID(i + 1), Role: "follower", Status: sim.StatusUp})
	}
	return still(&state, stillTexts{title: title, description: title, begin: begin}, o)
}

// StillOf is like Still, but draws a moment of a run. broken are the rules that are turned off at some time of the run.
func StillOf(cluster *sim.Cluster, broken raft.RuleSet, title, begin string, o Options) string {
	state := cluster.State()
	o = o.in(cluster)
	return still(&state, stillTexts{title, o.described(&state), begin, o.warning(cluster, broken)}, o)
}

type stillTexts struct{ title, description, begin, warning string }

func still(state *sim.State, texts stillTexts, o Options) string {
	s := &stage{canvas: &canvas{palette: o.palette()}, o: &o, state: state, radius: stillRadius}
	for _, p := range stillRing.Servers(len(state.Servers)) {
		s.places = append(s.places, point{p.X, p.Y})
	}
	var warning []string
	if texts.warning != "" {
		warning = wrap(texts.warning, stillText, stillWidth-2*stillMargin, 3)
	}
	s.begin(stillWidth, float64(stillHeight+len(warning)*stillLine), texts.title, texts.description)
	s.links()
	for i := range state.Servers {
		s.stillServer(&state.Servers[i])
	}

	button := 48 + textWidth(texts.begin, 20)
	left := stillWidth - stillMargin - button
	s.rect(left, stillFooterY-24, button, 48, 12, s.accent, "")
	s.canvas.text(left+button/2, stillFooterY+7, 20, "middle", s.onColour, true, texts.begin)
	title := wrap(texts.title, stillText, left-2*stillMargin, 3)
	for i, line := range title {
		y := stillFooterY + 6 + i*stillLine - (len(title)-1)*stillLine/2
		s.canvas.text(stillMargin, float64(y), stillText, "start", s.palette.text, true, line)
	}
	for i, line := range warning {
		s.canvas.text(stillMargin, float64(stillHeight+10+i*stillLine), stillText, "start", s.danger, true, line)
	}
	s.end()
	return s.String()
}

// stillServer draws a server as the live ring does: only its name at first, and later its term and role too.
func (s *stage) stillServer(of *sim.ServerState) {
	at, look := s.places[of.Server-1], lookOf(of)
	ink := s.disc(look, at.x, at.y, s.radius)
	s.timer(of, at)
	if of.CurrentTerm == 0 && look == "follower" {
		s.canvas.text(at.x, at.y+7, 20, "middle", ink, true, of.Server.String())
		return
	}
	s.canvas.text(at.x, at.y-3, 20, "middle", ink, true, of.Server.String())
	term := s.o.Words.T("ui.picture.term", i18n.A("n", int64(of.CurrentTerm)))
	if textWidth(term, stillText) <= 2*s.radius {
		s.canvas.text(at.x, at.y+15, stillText, "middle", ink, false, term)
	}
	y := at.y - s.radius - 13
	if at.y > stillRing.Center.Y+1 {
		y = at.y + s.radius + 25
	}
	s.haloed(at.x, y, stillText, "middle", s.roleColor(look), s.o.role(of))
}
