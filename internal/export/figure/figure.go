// Package figure exports a recorded run as one HTML file. The file holds the page's own views and the run's events, so it
// plays from a disk or any static host and makes no network requests.
package figure

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"

	"raftplayground/internal/budget"
	"raftplayground/raft"
	"raftplayground/raft/check"
	"raftplayground/raft/sim"
	"raftplayground/static"
	"raftplayground/web/i18n"
	"raftplayground/web/picture"
	"raftplayground/web/ui"
)

// MaxEvents is how many events a figure can hold. The page remembers no more: see eventsKept in static/src/run/past.ts.
const MaxEvents = 50_000

// ErrRange means that a figure can't show the time range that was asked for.
var ErrRange = errors.New("unusable time range")

// ErrTooLong means that the time range has more than MaxEvents events. It matches ErrRange too.
var ErrTooLong = fmt.Errorf("%w: a figure holds at most %d events", ErrRange, MaxEvents)

// Options control what a figure shows.
type Options struct {
	Words *i18n.Printer
	// Theme is auto, light or dark.
	Theme string
	// Title appears above the cluster. It may be empty.
	Title string
	// From and To are the time range. A To of 0 means the end of the run.
	From, To raft.Micros
}

// HTML replays a run within the budget of ctx and returns the figure.
func HTML(ctx context.Context, run sim.Scenario, o Options) ([]byte, error) {
	meter := budget.From(ctx)
	rec, end, err := record(meter, run, o.From, o.To)
	if err != nil {
		return nil, err
	}
	if _, err := meter.State(end); err != nil { // pays for the still picture
		return nil, err
	}
	boot, err := ui.RecordingBoot(o.Words, run.Config.Algorithm)
	if err != nil {
		return nil, err
	}
	packed, err := compress(payload{Style: static.Text("recording.css"), Script: static.Text("recording.js"), Boot: boot, Run: rec})
	if err != nil {
		return nil, err
	}
	var page bytes.Buffer
	err = ui.RecordingPage(ui.RecordingData{
		Printer: o.Words.Of(run.Config.Algorithm), Theme: o.Theme, Title: o.Title, Payload: packed,
		Still: picture.Stage(end, run.Breaks(), picture.Options{Dark: o.Theme == "dark", Words: o.Words}),
	}).Render(ctx, &page)
	return page.Bytes(), err
}

// payload is the compressed part of a figure. static/src/recording-loader.ts unpacks it.
type payload struct {
	Style  string          `json:"style"`
	Script string          `json:"script"`
	Boot   json.RawMessage `json:"boot"`
	Run    *recording      `json:"run"`
}

func compress(p payload) (string, error) {
	var out bytes.Buffer
	zip := gzip.NewWriter(&out)
	encoder := json.NewEncoder(zip)
	encoder.SetEscapeHTML(false)
	if err := errors.Join(encoder.Encode(p), zip.Close()); err != nil {
		return "", fmt.Errorf("compress the figure: %w", err)
	}
	return base64.StdEncoding.EncodeToString(out.Bytes()), nil
}

// recording is a time range of a run. static/src/exported-figure/run.ts reads it.
type recording struct {
	State  json.RawMessage   `json:"state"` // at the start of the range
	Seq    uint64            `json:"seq"`   // of the last event that State includes
	End    raft.Micros       `json:"end"`
	Events []json.RawMessage `json:"events"`
}

// compressionCost is the cost of compressing the script and the catalog, which every figure has.
const compressionCost = 300_000

// record returns the events of a time range, and the cluster at its end.
func record(meter *budget.Meter, run sim.Scenario, from, to raft.Micros) (*recording, *sim.Cluster, error) {
	if to == 0 {
		to = run.Until
	}
	switch {
	case to > run.Until:
		return nil, nil, fmt.Errorf("%w: the range ends at %s, but the run ends at %s", ErrRange, seconds(to), seconds(run.Until))
	case from < 0 || from >= to:
		return nil, nil, fmt.Errorf("%w: there is nothing to play from %s to %s", ErrRange, seconds(from), seconds(to))
	}
	meter.Spend(compressionCost)
	rec := &recording{End: to}
	var fullAt raft.Micros
	cluster, err := meter.NewCluster(run.Begin(), func(e *sim.Event) {
		if rec.Events == nil || len(rec.Events) > MaxEvents {
			return
		}
		line := e.AppendJSON(nil)
		meter.Spend(4 * budget.Encoding(line))
		rec.Events, fullAt = append(rec.Events, line), e.At
	}, check.All())
	if err != nil {
		return nil, nil, err
	}
	next := 0
	advance := func(actionsUntil, until raft.Micros) error {
		for ; next < len(run.Actions) && run.Actions[next].At <= actionsUntil; next++ {
			a := run.Actions[next]
			if err := meter.Do(cluster, a); err != nil {
				return fmt.Errorf("action %d (%s at %d): %w", next+1, a.Do, a.At, err)
			}
		}
		return meter.RunUntil(cluster, until)
	}
	if from > 0 {
		if err := advance(from-1, from); err != nil {
			return nil, nil, err
		}
	}
	state, err := meter.State(cluster)
	if err != nil {
		return nil, nil, err
	}
	if rec.State, err = json.Marshal(&state); err != nil {
		return nil, nil, err
	}
	rec.Seq, rec.Events = cluster.Seq(), []json.RawMessage{}
	// A second at a time, so that a run of hours fails at once.
	for now := from; now < to; {
		now = min(now+1_000_000, to)
		if err := advance(now, now); err != nil {
			return nil, nil, err
		}
		if len(rec.Events) > MaxEvents {
			return nil, nil, fmt.Errorf("%w, and from %s this run has that many by %s", ErrTooLong, seconds(from), seconds(fullAt))
		}
	}
	if to == run.Until && run.Hash != "" && cluster.Hash() != run.Hash {
		return nil, nil, fmt.Errorf("%w: expected %s, got %s", sim.ErrHash, run.Hash, cluster.Hash())
	}
	return rec, cluster, nil
}

func seconds(at raft.Micros) string { return fmt.Sprintf("%gs", float64(at/1000)/1000) }
