package check

import (
	"context"
	"fmt"
	"html"
	"io"
	"slices"
	"strings"

	"github.com/anishathalye/porcupine"

	"raftplayground/internal/budget"
	"raftplayground/raft"
	"raftplayground/raft/kv"
	"raftplayground/raft/sim"
)

// Window is a History that takes bounded memory however long the run is. It keeps the last operations of a time range.
type Window struct {
	history History
	part    part
	limit   int
	next    int             // the number of operations at which to drop old ones
	used    map[string]bool // keys of dropped operations
	dropped bool            // operations in the range were left out
	unseen  bool            // writes that are not in the history may have taken effect
}

// NewWindow returns a window for the last `limit` operations between two cluster times, as in History.Visualize.
func NewWindow(from, to raft.Micros, limit int) *Window {
	return &Window{part: part{from, to}, limit: limit, next: 2 * limit, used: map[string]bool{}}
}

// StartAt tells the window that it has missed what happened up to a time. For 0, that is the data the run starts with.
func (w *Window) StartAt(at raft.Micros) {
	w.unseen = true
	if at > w.part.from {
		w.part.from, w.dropped = at, true
	}
}

// Observe records an event of the run.
func (w *Window) Observe(e *sim.Event) {
	h := &w.history
	switch e.Kind {
	case sim.Invoked:
		if _, checked := operationOf(e.Operation); !checked || w.part.to != 0 && e.At > w.part.to {
			return
		}
		if len(h.operations) >= w.next {
			w.trim()
		}
	case sim.Returned:
		if _, known := h.invoked[e.Operation.ID]; !known && w.unseen && e.Operation.Invoked <= w.part.from {
			h.Invoke(*e.Operation)
			h.operations[len(h.operations)-1].began = 0
		}
	}
	h.Observe(e)
}

// trim drops all but the last operations. It keeps older ones that may still affect those: unfinished operations, and as
// many writes with an unknown outcome as the limit allows.
func (w *Window) trim() {
	h := &w.history
	if extra := len(h.operations) - w.limit; extra > 0 {
		if from := h.operations[extra].Invoked; from > w.part.from {
			w.part.from, w.dropped = from, true
		}
	}
	open := 0
	h.operations = slices.DeleteFunc(h.operations, func(o recorded) bool {
		switch {
		case o.Outcome == "" || o.Returned >= w.part.from:
			return false
		case !settled(o.Outcome) && o.Op != kv.Get.String():
			open++
			if open <= w.limit/10 {
				return false
			}
			w.unseen = true
		}
		w.used[o.Key] = true
		return true
	})
	clear(h.invoked)
	for i := range h.operations {
		h.invoked[h.operations[i].ID] = i
	}
	w.next = len(h.operations) + w.limit
}

// Captions are the texts with which the page reports its verdict.
type Captions struct {
	Linearizable, NotLinearizable string
	Timeout                       string // the verdict is unknown because the search was cut short
	Incomplete                    string // the verdict is unknown because earlier writes are missing
	// Shortened says that only the last operations are shown. It gets their number and the time from which they are shown.
	Shortened func(operations int, from raft.Micros) string
}

var english = Captions{
	Linearizable:    "Linearizable.",
	NotLinearizable: "Not linearizable.",
	Timeout:         "Unknown: the check stopped before it had an answer.",
}

// Visualize writes porcupine's page as History.Visualize does, with the verdict in a banner. The search is bounded by
// ctx instead of a timeout. If the server's work budget in ctx runs out, the verdict is Unknown.
func (w *Window) Visualize(ctx context.Context, out io.Writer, captions Captions) (Verdict, error) {
	w.trim()
	all := w.history.within(w.part, func(key string) bool { return w.unseen || w.used[key] })
	meter := budget.From(ctx)
	meter.Spend(renderCost * budget.Units(len(all)))
	if err := meter.Err(); err != nil {
		return Unknown, err
	}
	verdict, found := searchWithin(ctx, all, min(meter.Left(), maxSearch))
	if err := ctx.Err(); err != nil {
		return Unknown, err
	}
	caption := captions.of(verdict)
	if verdict == NotLinearizable && w.unseen {
		verdict, caption = Unknown, captions.Incomplete
	}
	if w.dropped {
		caption += " " + captions.Shortened(len(all), w.part.from)
	}
	return verdict, w.history.render(out, found, verdict, caption)
}

func (c *Captions) of(v Verdict) string {
	return [...]string{Unknown: c.Timeout, Linearizable: c.Linearizable, NotLinearizable: c.NotLinearizable}[v]
}

const (
	// renderCost is the cost of putting one operation on the page.
	renderCost = 100
	// maxSearch limits a search, which keeps everything that it allocates.
	maxSearch = budget.Request * 6 / 10
)

// searchWithin runs porcupine within a budget. Porcupine searches all keys in parallel, so each key gets its own share: the
// verdict must not depend on scheduling.
func searchWithin(ctx context.Context, all []porcupine.Operation, work budget.Units) (Verdict, porcupine.LinearizationInfo) {
	type share struct {
		operations, left budget.Units
		exhausted        bool
	}
	shares := map[string]*share{}
	for _, o := range all {
		key := o.Input.(asked).key
		if shares[key] == nil {
			shares[key] = &share{}
		}
		shares[key].operations++
		shares[key].left += work / budget.Units(len(all))
	}
	model := keyModel
	model.Step = func(state, input, output any) (bool, any) {
		s := shares[input.(asked).key]
		s.exhausted = s.exhausted || s.left <= 0 || ctx.Err() != nil
		if s.exhausted {
			return false, state // with no step left to take, porcupine backtracks and ends
		}
		ok, next := keyModel.Step(state, input, output)
		s.left--
		if ok {
			s.left -= 12 + s.operations/40 // porcupine remembers the state with one bit for each operation
		}
		return ok, next
	}
	result, found := porcupine.CheckOperationsVerbose(model, all, 0)
	if result == porcupine.Ok {
		return Linearizable, found
	}
	// A key has a violation if its search has ended by itself without ordering all operations.
	longest := found.PartialLinearizations()
	for i, ofKey := range keyModel.Partition(all) {
		ordered := slices.ContainsFunc(longest[i], func(order []int) bool { return len(order) == len(ofKey) })
		if !ordered && !shares[ofKey[0].Input.(asked).key].exhausted {
			return NotLinearizable, found
		}
	}
	return Unknown, found
}

// render writes porcupine's page. That page has no verdict of its own, and an unfinished search looks like any other.
func (h *History) render(w io.Writer, found porcupine.LinearizationInfo, verdict Verdict, caption string) error {
	found.AddAnnotations(h.annotations())
	var page strings.Builder
	if err := porcupine.Visualize(keyModel, found, &page); err != nil {
		return err
	}
	banner := fmt.Sprintf(`<p id="verdict" data-verdict="%s" style="%s">%s</p>`, verdict, bannerStyle, html.EscapeString(caption))
	_, err := io.WriteString(w, strings.Replace(page.String(), "<body>", "<body>"+banner, 1))
	return err
}

const bannerStyle = "position:fixed;left:0;right:0;bottom:0;z-index:1;margin:0;padding:8px 12px;background:#222;color:#fff"
