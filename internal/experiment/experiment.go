// Package experiment answers questions such as "how long is the outage after a leader crash?" by simulating many runs and
// measuring each one.
//
// A run is identified by its request and its index, and depends on nothing else. Runs can therefore be simulated in any order,
// in any number of pieces, and each one can be turned into a scenario that replays it. The package starts no goroutines.
// Package report turns results into text and files. docs/guides/experiments.md describes the experiments.
package experiment

import (
	"cmp"
	"errors"
	"fmt"
	"strings"

	"raftplayground/internal/text/usertext"
)

// Plot is the kind of plot that suits an experiment.
type Plot string

const (
	// CDF plots the share of runs whose value is at most x.
	CDF Plot = "cdf"
	// Curve plots the median value at each of the experiment's settings.
	Curve Plot = "curve"
)

// Units of parameters and axes.
const (
	Milliseconds = "ms"
	Percent      = "%"
	PerSecond    = "ops/s"
)

// Experiment is a question with its parameters. Experiments are shared and must not be modified.
type Experiment struct {
	Name     string
	Plot     Plot
	Params   []Param
	Series   []string
	X, Y     Axis
	Settings []float64 // what a curve varies from point to point, such as the number of servers; empty for a CDF
	Setting  string    // the name of that quantity
	Runs     int       // the default number of runs, over all series and settings
	Paper    bool      // the experiment reproduces a figure of the Raft paper
	Source   string    // the URL of published data that the experiment uses or is compared with

	labels   string // the catalog group with the names of its series; empty: the experiment's name
	plan     func(*trial) plan
	findings func(*Result) []Phrase
}

// Axis is a quantity on a plot. If it has categories, its values are indexes into them.
type Axis struct {
	Name       string
	Unit       string
	Categories []string
}

// Measured returns the axis that shows the runs' values.
func (e *Experiment) Measured() Axis {
	if e.Plot == CDF {
		return e.X
	}
	return e.Y
}

// settings is Settings, with a single setting for a CDF.
func (e *Experiment) settings() []float64 {
	if len(e.Settings) == 0 {
		return []float64{0}
	}
	return e.Settings
}

// shareOfRuns is the vertical axis of every CDF.
var shareOfRuns = Axis{Name: "share", Unit: Percent}

// All returns the experiments in the order in which to present them.
func All() []*Experiment {
	return []*Experiment{downtime, commitLatency, throughput, packetLoss, flappingLink, regions, figure16Top, figure16Bottom}
}

// ErrUnknown means that there is no experiment with the requested name.
var ErrUnknown = errors.New("unknown experiment")

// Named returns an experiment, or an error that wraps ErrUnknown.
func Named(name string) (*Experiment, error) {
	var names []string
	for _, e := range All() {
		if e.Name == name {
			return e, nil
		}
		names = append(names, e.Name)
	}
	if nearest := usertext.Nearest(name, names); nearest != "" {
		return nil, fmt.Errorf("%w %q; did you mean %s?", ErrUnknown, name, nearest)
	}
	return nil, fmt.Errorf("%w %q; the experiments are %s", ErrUnknown, name, strings.Join(names, ", "))
}

// SeriesLabel returns the name of a series as people read it.
func (e *Experiment) SeriesLabel(series string) Phrase {
	if e.Paper {
		return phrase("series.range", "range", strings.Replace(series, "-", "–", 1))
	}
	return phrase(cmp.Or(e.labels, e.Name) + ".series." + series)
}
