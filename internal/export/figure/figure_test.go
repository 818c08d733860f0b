package figure

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftplayground/internal/budget"
	"raftplayground/raft"
	"raftplayground/raft/check"
	"raftplayground/raft/sim"
	"raftplayground/static"
	"raftplayground/web/i18n"
)

func scenario(t *testing.T, fields string) sim.Scenario {
	t.Helper()
	run, err := sim.ParseScenario([]byte(`{"version":1,"engine":2,"seed":7,` + fields + `}`))
	if err != nil {
		t.Fatal(err)
	}
	return run
}

func english() Options { return Options{Words: i18n.For(i18n.English), Theme: "auto"} }

// exportedRun is a recording as the figure's script reads it.
type exportedRun struct {
	Seq    uint64
	End    raft.Micros
	Events []json.RawMessage
}

func runOf(t *testing.T, page []byte) exportedRun {
	t.Helper()
	found := regexp.MustCompile(`type="text/plain">([^<]+)`).FindSubmatch(page)
	if found == nil {
		t.Fatal("the figure has no payload")
	}
	zip, err := gzip.NewReader(base64.NewDecoder(base64.StdEncoding, bytes.NewReader(found[1])))
	if err != nil {
		t.Fatal(err)
	}
	var p struct{ Run exportedRun }
	if err := json.NewDecoder(zip).Decode(&p); err != nil {
		t.Fatal(err)
	}
	return p.Run
}

// eventsOf returns a run's events after a sequence number and up to a time, as JSON.
func eventsOf(t *testing.T, run sim.Scenario, after uint64, until raft.Micros) (events []string) {
	t.Helper()
	_, err := run.Run(func(e *sim.Event) {
		if e.Seq > after && e.At <= until {
			events = append(events, string(e.AppendJSON(nil)))
		}
	}, check.All())
	if err != nil {
		t.Fatal(err)
	}
	return events
}

func TestFigureHoldsExactlyTheEventsOfItsRange(t *testing.T) {
	run := scenario(t, `"servers":5,"until":1300000,"actions":[
		{"at":0,"do":"timeout","server":"S2"},
		{"at":400000,"do":"write","key":"007","value":"12345678901234567890"},
		{"at":500000,"do":"write","key":"余额 S1","value":"</script>\":-1.50e3"},
		{"at":600000,"do":"network","loss":0.05},
		{"at":700000,"do":"crash","server":"S2"}]`)
	for _, part := range [][2]int64{{0, 0}, {500_000, 900_000}} {
		o := english()
		o.From, o.To = raft.Micros(part[0]), raft.Micros(part[1])
		page, err := HTML(t.Context(), run, o)
		if err != nil {
			t.Fatal(err)
		}
		rec := runOf(t, page)
		events := eventsOf(t, run, rec.Seq, rec.End)
		if !slices.EqualFunc(rec.Events, events, func(got json.RawMessage, want string) bool { return string(got) == want }) {
			t.Errorf("range %v: the figure's events differ from the run's %d", part, len(events))
		}
		// An action at the very start of the range is part of it.
		if first := map[int64]string{0: `"timerFired"`, 500_000: `"invoke"`}[part[0]]; !strings.Contains(events[0], first) {
			t.Errorf("range %v starts with %s, want %s", part, events[0], first)
		}
	}
}

func TestABusyRunFitsTheRequestBudget(t *testing.T) {
	run := scenario(t, `"servers":5,"until":10000000,"actions":[{"at":700000,"do":"workload","clients":9,"rate":90}]`)
	page, err := HTML(budget.With(t.Context(), budget.Request), run, english())
	if err != nil {
		t.Fatal(err)
	}
	if n := len(runOf(t, page).Events); n < MaxEvents*9/10 {
		t.Errorf("the run has only %d events, so it doesn't test the limit", n)
	}
}

func TestTitleStaysText(t *testing.T) {
	o := english()
	o.Title = `</title><img src=x>`
	page, err := HTML(t.Context(), scenario(t, `"servers":3,"until":1000`), o)
	if err != nil || bytes.Contains(page, []byte("<img")) || !bytes.Contains(page, []byte("&lt;img src=x&gt;")) {
		t.Errorf("the title is not escaped (%v)", err)
	}
}

// The catalog of a figure is cut down to the groups that the script names in full.
func TestScriptNamesItsLabelGroups(t *testing.T) {
	if found := regexp.MustCompile("`ui\\.\\w*\\$\\{").FindString(static.Text("recording.js")); found != "" {
		t.Errorf("the script computes a group of labels (%s…), so a figure would lack them", found)
	}
}

func TestRefusals(t *testing.T) {
	short := scenario(t, `"servers":5,"until":1000000`)
	changed := short
	changed.Hash = strings.Repeat("0", 32)
	for name, c := range map[string]struct {
		ctx      context.Context
		run      sim.Scenario
		from, to int64
		want     error
	}{
		"past the end":    {t.Context(), short, 0, 2_000_000, ErrRange},
		"backward":        {t.Context(), short, 600_000, 500_000, ErrRange},
		"negative":        {t.Context(), short, -1, 0, ErrRange},
		"too many events": {t.Context(), scenario(t, `"servers":9,"until":3600000000`), 0, 0, ErrTooLong},
		"another hash":    {t.Context(), changed, 0, 0, sim.ErrHash},
		"over budget":     {budget.With(t.Context(), 1000), short, 0, 0, budget.ErrExceeded},
	} {
		o := english()
		o.From, o.To = raft.Micros(c.from), raft.Micros(c.to)
		if _, err := HTML(c.ctx, c.run, o); !errors.Is(err, c.want) {
			t.Errorf("%s: %v, want %v", name, err, c.want)
		}
	}
}
