package picture

import (
	"maps"
	"slices"

	"raftplayground/internal/draw/ringsvg"
	"raftplayground/raft"
	"raftplayground/raft/sim"
	"raftplayground/web/i18n"
)

// Measures of the inline ring in pixels. It fits a narrow phone without scaling.
const (
	inlineWidth  = 286
	inlineHeight = 330
	inlineText   = 12
	inlineLabel  = 56
)

var inlineRing = ringsvg.Ring{Center: ringsvg.Point{X: inlineWidth / 2, Y: 152}, RadiusX: 108, RadiusY: 102}

// InlineRing draws each server with its last write and its data, in the colors of the page's theme. Unless viewer is raft.None,
// it draws only that server's state.
func InlineRing(state *sim.State, viewer raft.NodeID, words Words) string {
	o := Options{Words: words.Of(state.Algorithm)}
	s := &stage{canvas: &canvas{palette: themed}, o: &o, state: state, radius: 25}
	for _, p := range inlineRing.Servers(len(state.Servers)) {
		s.places = append(s.places, point{p.X, p.Y})
	}
	s.begin(inlineWidth, inlineHeight, o.Words.T("ui.picture.servers"), o.described(state))
	s.surface = "var(--surface)" // hides the links behind the discs
	if viewer == raft.None {
		s.links()
	}
	for i, at := range s.places {
		if server := &state.Servers[i]; viewer == raft.None || viewer == server.Server {
			s.inlineServer(server, at)
		} else {
			s.circle(at.x, at.y, s.radius, s.surface2, s.palette.line, 2, "")
			s.canvas.text(at.x, at.y+5, 15, "middle", s.muted, true, server.Server.String()+"?")
		}
	}
	s.end()
	return s.String()
}

func (s *stage) inlineServer(server *sim.ServerState, at point) {
	look := lookOf(server)
	ink := s.disc(look, at.x, at.y, s.radius)
	s.timer(server, at)
	s.canvas.text(at.x, at.y-2, 15, "middle", ink, true, server.Server.String())
	s.canvas.text(at.x, at.y+12, inlineText, "middle", ink, false, s.o.Words.T("ui.picture.term", i18n.A("n", int64(server.CurrentTerm))))
	if look != "follower" {
		s.haloed(at.x, at.y-s.radius-11, inlineText, "middle", s.roleColor(look), s.o.role(server))
	}
	if len(s.places) > 5 { // the next server is too close
		return
	}
	below := at.y + s.radius + 10
	for _, e := range slices.Backward(newLogTable(s.state, s.o, maxColumns).entries(server)) {
		if kind, _ := s.o.entryLines(&server.Log[e.index-snapshotIndex(server)-1]); kind == "write" {
			ink := s.cell(at.x-inlineLabel/2, below, inlineLabel, 18, s.termColor(e.term), e.known)
			s.canvas.text(at.x, below+13, inlineText, "middle", ink, true, clip(e.text, inlineText, inlineLabel))
			break
		}
	}
	if keys := slices.Sorted(maps.Keys(server.Machine)); len(keys) > 0 {
		s.haloed(at.x, below+33, inlineText, "middle", s.palette.text, clip(keys[0]+": "+server.Machine[keys[0]], inlineText, inlineLabel))
	}
}
