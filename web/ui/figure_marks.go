package ui

import (
	"context"
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"

	"raftplayground/internal/draw/ringsvg"
	"raftplayground/internal/draw/routine"
	"raftplayground/internal/store/movedsteps"
	"raftplayground/lesson"
	"raftplayground/raft"
	"raftplayground/raft/sim"
	"raftplayground/web/i18n"
)

// timerArc returns the path of the arc that shows how much is left of the i-th server's election timer, or "" if it has none.
// A full circle is the longest timeout, so that arcs can be compared.
func (f Figure) timerArc(i int) string {
	s := f.state.Servers[i]
	timer, running := s.Timers["election"]
	if !f.timers || !running || s.Status != sim.StatusUp {
		return ""
	}
	left := float64(timer.Deadline-f.state.Now) / float64(max(f.state.ElectionTimeout[1], timer.Deadline-timer.Set))
	angle, at, r := 2*math.Pi*min(left, 0.999), f.spot(i), f.radius()+4
	large := 0
	if angle > math.Pi {
		large = 1
	}
	return fmt.Sprintf("M%.1f %.1fA%.1f %.1f 0 %d 1 %.1f %.1f", at.X, at.Y-r, r, r, large, at.X+r*math.Sin(angle), at.Y-r*math.Cos(angle))
}

// A printedMessage is a message on its way, drawn as a numbered arrow.
type printedMessage struct{ from, to, kind string }

// maxFlights is how many arrows stay readable.
const maxFlights = 6

// flightsOf returns the messages that a step's text points to, and unless the step hides messages, any others that carry news.
func flightsOf(c *sim.Cluster, s *lesson.Step, text string) (pointed []printedMessage) {
	var others []printedMessage
	for _, m := range c.InFlight() {
		f := printedMessage{m.From.String(), m.To.String(), m.Type.String()}
		if strings.Contains(text, `data-ref="message:`+f.from+"-"+f.to+`"`) {
			// A pointer means the oldest message on its link.
			if !slices.ContainsFunc(pointed, func(g printedMessage) bool { return g.from == f.from && g.to == f.to }) {
				pointed = append(pointed, f)
			}
		} else if !slices.Contains(s.Hides, "messages") && !slices.Contains(others, f) && !routine.Is(m, func(reply *raft.Message) raft.Index { return reply.Index }) {
			others = append(others, f)
		}
	}
	return append(pointed, others[:min(len(others), max(0, maxFlights-len(pointed)))]...)
}

// place returns where a server or a client is. Clients are in the middle.
func (f Figure) place(name string) (at ringsvg.Point, radius float64) {
	if i := slices.IndexFunc(f.now.Servers, func(s server) bool { return s.Server == name }); i >= 0 {
		return f.spot(i), f.radius() + 7
	}
	return ringsvg.Point{}, 13
}

// hasClient reports whether a message is from or to a client.
func (f Figure) hasClient() bool {
	return slices.ContainsFunc(f.flights, func(m printedMessage) bool { return m.from[0] == 'C' || m.to[0] == 'C' })
}

// arrow returns the path of a message's arrow and the place for its number. It keeps to one side, so that a reply doesn't cover it.
func (f Figure) arrow(m printedMessage) (path string, label ringsvg.Point) {
	from, start := f.place(m.from)
	to, end := f.place(m.to)
	length := max(1, math.Hypot(to.X-from.X, to.Y-from.Y))
	dx, dy := (to.X-from.X)/length, (to.Y-from.Y)/length
	point := func(along, aside float64) ringsvg.Point {
		return ringsvg.Point{X: from.X + dx*along - dy*(aside+6), Y: from.Y + dy*along + dx*(aside+6)}
	}
	tip := length - end
	for i, p := range []ringsvg.Point{point(start, 0), point(tip, 0), point(tip-8, 5), point(tip, 0), point(tip-8, -5)} {
		path += fmt.Sprintf("%c%.1f %.1f", "MLMLL"[i], p.X, p.Y)
	}
	return path, point(start+(tip-start)*0.35, 0)
}

// captions explain the marks that the figure has.
func (f Figure) captions(p *i18n.Printer) (all []string) {
	for i := range f.now.Servers {
		if f.timerArc(i) != "" {
			all = append(all, p.T("ui.handout.arcs"))
			break
		}
	}
	if len(f.now.Cuts) > 0 {
		all = append(all, p.T("ui.handout.cut"))
	}
	for i, m := range f.flights {
		all = append(all, p.T("ui.handout.flight", i18n.A("i", i+1), i18n.A("type", m.kind), i18n.A("from", m.from), i18n.A("to", m.to)))
	}
	return all
}

// stepDrawings has the figures of a step's cards as SVG, by the goal or answer that they explain. Those of the opening cards are under "".
type stepDrawings map[string][]string

// solvedOpening is the key for the solutions to the opening cards' figures, which only the answer key shows. It is not a valid ID.
const solvedOpening = "(solved)"

// drawingsOf returns a function that draws a step's figures, once for each language.
func drawingsOf(l *lesson.Lesson, s *lesson.Step) func(*i18n.Printer) stepDrawings {
	var byLanguage sync.Map
	return func(p *i18n.Printer) stepDrawings {
		draw, _ := byLanguage.LoadOrStore(p.Lang(), sync.OnceValue(func() stepDrawings { return drawStep(l, s, p) }))
		return draw.(func() stepDrawings)()
	}
}

// drawStep leaves out what can't be drawn. `lesson check` reports that.
func drawStep(l *lesson.Lesson, s *lesson.Step, p *i18n.Printer) stepDrawings {
	all := stepDrawings{}
	cards, _ := l.FigureCards(s, p.Lang())
	for _, card := range cards {
		if card.Kind == lesson.ActCard { // a handout doesn't print their text
			continue
		}
		card.Request.Words, card.Request.Still = p.Fill, true
		add := func(key string, unsolved bool) {
			card.Request.Unsolved = unsolved
			drawn, err := s.Figures.Named(card.Figure).Draw(context.Background(), card.Request)
			if err == nil && !slices.Contains(all[key], drawn[0].HTML) {
				all[key] = append(all[key], drawn[0].HTML)
			}
		}
		add(card.Goal, card.Goal == "")
		if card.Goal == "" {
			add(solvedOpening, false)
		}
	}
	all[solvedOpening] = slices.DeleteFunc(all[solvedOpening], func(svg string) bool { return slices.Contains(all[""], svg) })
	return all
}

// drawings returns the figures for one of the step's goals or answers, or for its opening text if that is "".
func (f Figure) drawings(p *i18n.Printer, goal string) []string {
	if f.drawn == nil {
		return nil
	}
	return f.drawn(p)[goal]
}

// movesFrom returns the steps that have moved to other lessons, so that links to their old anchors still lead to them.
func movesFrom(name string) []movedsteps.Move {
	return slices.DeleteFunc(slices.Clone(movedsteps.Moves), func(m movedsteps.Move) bool { return m.From != name })
}
