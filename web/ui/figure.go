package ui

import (
	"encoding/json"
	"fmt"
	"math"
	"reflect"
	"slices"
	"sync"

	"raftplayground/internal/draw/ringsvg"
	"raftplayground/lesson"
	"raftplayground/raft/sim"
	"raftplayground/web/i18n"
)

// Figure is the cluster at the start of a step, as a lesson's text version draws it.
type Figure struct {
	now         picture
	terms, logs bool
	timers      bool
	replaced    bool // the step's own figure or experiment takes the place of the cluster
	flights     []printedMessage
	drawn       func(*i18n.Printer) stepDrawings
	state       *sim.State
	solved      func() *sim.State // simulates the step's solution on first use
}

// solvedLogs returns the cluster after the step's solution if its logs are worth showing, or else nil.
func (f Figure) solvedLogs() *sim.State {
	if f.solved == nil || f.replaced {
		return nil
	}
	return f.solved()
}

func solvedLogsOf(l *lesson.Lesson, s *lesson.Step, before *sim.State) *sim.State {
	var cluster *sim.Cluster
	if _, _, err := l.Show(s, func(c *sim.Cluster) { cluster = c }, func(*sim.Event) {}); err != nil {
		return nil // `lesson check` reports solutions that fail
	}
	now, state, err := pictureOfCluster(cluster)
	unchanged := slices.EqualFunc(state.Servers, before.Servers, func(a, b sim.ServerState) bool {
		return a.CommitIndex == b.CommitIndex && reflect.DeepEqual(a.Log, b.Log)
	})
	if err != nil || unchanged || !now.worthLogs(s) {
		return nil
	}
	return state
}

// FiguresOf simulates the start of each step and returns the figures by step id. A lesson about a trace has none.
func FiguresOf(l *lesson.Lesson) (map[string]Figure, error) {
	figures := make(map[string]Figure)
	if l.Trace != nil {
		return figures, nil
	}
	for _, s := range l.Steps {
		cluster, err := openingOf(l, s)
		if err != nil {
			return figures, fmt.Errorf("draw step %s: %w", s.ID, err)
		}
		now, state, err := pictureOfCluster(cluster)
		if err != nil {
			return figures, fmt.Errorf("draw step %s: %w", s.ID, err)
		}
		figures[s.ID] = Figure{now: now, terms: !slices.Contains(s.Hides, "terms"), logs: now.worthLogs(s),
			timers: !slices.Contains(s.Hides, "timers"), replaced: s.Experiment != nil || slices.Contains(s.Figures.Alone, s.Figures.Default),
			flights: flightsOf(cluster, s, l.Text("").Steps[s.ID].Body), drawn: drawingsOf(l, s),
			state: state, solved: sync.OnceValue(func() *sim.State { return solvedLogsOf(l, s, state) })}
	}
	return figures, nil
}

func openingOf(l *lesson.Lesson, s *lesson.Step) (*sim.Cluster, error) {
	run, err := l.Opening(s)
	if err != nil {
		return nil, err
	}
	return run.Run(nil)
}

func pictureOfCluster(cluster *sim.Cluster) (picture, *sim.State, error) {
	var now picture
	state := cluster.State()
	wire, err := json.Marshal(&state)
	if err == nil {
		err = json.Unmarshal(wire, &now)
	}
	return now, &state, err
}

// worthLogs reports whether the logs hold anything that the step is about.
func (p picture) worthLogs(step *lesson.Step) bool {
	asked := slices.Contains(step.Shows, "logs")
	return slices.ContainsFunc(p.Servers, func(s server) bool {
		return asked && s.lastIndex() > 0 || slices.ContainsFunc(s.Log, func(e entry) bool { return e.Type != "noop" })
	})
}

// The ring is drawn in a box no wider than a phone, so its labels never shrink.
const (
	figureWidth  = 300
	figureHeight = 290
)

func (f Figure) viewBox() string {
	return fmt.Sprintf("%d %d %d %d", -figureWidth/2, -figureHeight/2-8, figureWidth, figureHeight)
}

func (f Figure) radius() float64 {
	if len(f.now.Servers) > 6 {
		return 27
	}
	return 32
}

// figureRing is rounder than the page's ring, to fit a phone.
var figureRing = ringsvg.Ring{RadiusX: 104, RadiusY: 90}

// spot returns the center of the i-th server.
func (f Figure) spot(i int) ringsvg.Point { return figureRing.Servers(len(f.now.Servers))[i] }

// roleY puts a server's role above it in the upper half of the ring, and below it in the lower half.
func (f Figure) roleY(i int) float64 {
	y := f.spot(i).Y
	if math.Round(y) < 0 {
		return y - f.radius() - 11
	}
	return y + f.radius() + 20
}

// isCut reports whether a link is cut in at least one direction.
func (f Figure) isCut(l ringsvg.Link) bool {
	a, b := f.now.Servers[l.A].Server, f.now.Servers[l.B].Server
	return slices.Contains(f.now.Cuts, [2]string{a, b}) || slices.Contains(f.now.Cuts, [2]string{b, a})
}
