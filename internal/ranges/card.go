package ranges

import (
	"slices"

	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// Card says what the latest action has led to. card_test.go has a condition for each of its statements.
type Card struct {
	Title Line   `json:"title"`
	Lines []Line `json:"lines,omitempty"`
	Focus int    `json:"focus"` // the index of the range that it is most about
}

// Line is a statement. Its text is ranges.card.<Says> in the catalogs, and the other fields fill the text's placeholders.
type Line struct {
	Says     string `json:"says"`
	N        int    `json:"n,omitempty"` // also selects the plural
	Have     int    `json:"have,omitempty"`
	Of       int    `json:"of,omitempty"`
	Servers  Set    `json:"servers,omitempty"`
	Range    string `json:"range,omitempty"`
	Key      string `json:"key,omitempty"`
	Value    string `json:"value,omitempty"`
	Transfer int    `json:"transfer,omitempty"`
	By       int    `json:"by,omitempty"` // the transfer whose client acted, or 0 for the user's read
	Amount   int    `json:"amount,omitempty"`
}

// maxLines is how many of a transfer's latest steps the card shows.
const maxLines = 8

// chapter is what the card remembers since the action that began it.
type chapter struct {
	action Action // the zero value at the start of a run
	before []Row  // just before the action

	reply *sim.Operation // of a write or a read

	steps    []Line    // of transfers and readers
	transfer *transfer // the one that the latest step is about
}

func (a Action) isAboutMoney() bool {
	return a.Do == DoTransfer || a.Do == DoCrashClient || isAccount(a.Key)
}

// turnPage begins a new chapter, unless the action is part of the story of an unfinished transfer.
func (w *World) turnPage(a Action) {
	inProgress := w.chapter.action.isAboutMoney() && len(w.clients) > 0
	switch {
	case inProgress && a.Servers != 0:
		w.tell(Line{Says: a.Do, Servers: a.Servers})
	case a.isAboutMoney() && (inProgress || w.chapter.action.isAboutMoney() && len(w.lockedAccounts()) > 0):
	default:
		w.chapter = &chapter{action: a, before: w.Rows()}
	}
}

// tell adds a step to the story of the transfers.
func (w *World) tell(step Line) {
	c := w.chapter
	if n := len(c.steps); n > 0 && step.Says == "balance" && c.steps[n-1].Key == step.Key && c.steps[n-1].Amount == step.Amount {
		return // the card has just said so
	}
	if c.steps = append(c.steps, step); step.Transfer > 0 {
		c.transfer = w.transfers[step.Transfer-1]
	}
}

func (w *World) card() Card {
	switch a := w.chapter.action; {
	case a.isAboutMoney():
		return w.moneyCard()
	case a.Key != "":
		return w.keyCard()
	case a.Rule != "":
		return Card{Title: Line{Says: "title." + a.Do + "." + a.Rule}, Focus: w.groupOf(accounts[0]).index}
	}
	return w.serversCard()
}

func (w *World) keyCard() Card {
	a, reply := w.chapter.action, w.chapter.reply
	g := w.groupOf(a.Key)
	card := Card{Title: Line{Key: a.Key, Value: a.Value}, Lines: []Line{{Says: "belongs", Key: a.Key, Range: g.name}}, Focus: g.index}
	switch title := &card.Title; {
	case reply == nil:
		title.Says = "title." + a.Do
	case reply.Outcome != sim.OutcomeOK:
		title.Says = "title.noReply"
	case a.Do == DoWrite:
		title.Says = "title.written"
	case reply.Result == "":
		title.Says = "title.empty"
	default:
		title.Says, title.Value = "title.value", reply.Result
	}
	if g.row.Stopped {
		card.Lines = append(card.Lines, g.whyStopped())
	}
	return card
}

func (g *group) whyStopped() Line {
	return Line{Says: "minority", Range: g.name, Have: g.row.Live.len(), Of: g.row.copies().len(), N: g.row.copies().len()/2 + 1}
}

func (w *World) lockedAccounts() (keys []string) {
	for _, key := range accounts {
		if w.committedBalance(key).locked {
			keys = append(keys, key)
		}
	}
	return keys
}

// runningTransfer returns the transfer in progress that the card is about, or else the oldest one, or nil.
func (w *World) runningTransfer() *transfer {
	if t := w.chapter.transfer; t != nil && t.running() {
		return t
	}
	if i := slices.IndexFunc(w.transfers, (*transfer).running); i >= 0 {
		return w.transfers[i]
	}
	return nil
}

func (w *World) moneyCard() Card {
	// This runs on every tick, and frames keep their cards, so a card must not copy the whole history.
	steps := w.chapter.steps
	card := Card{Lines: slices.Clip(steps[max(0, len(steps)-maxLines):]), Focus: w.groupOf(accounts[0]).index}
	for _, step := range slices.Backward(steps) {
		if step.Key != "" {
			card.Focus = w.groupOf(step.Key).index
		}
		if step.Key != "" || step.Range != "" {
			break
		}
	}
	sum := w.committedBalance(accounts[0]).amount + w.committedBalance(accounts[1]).amount
	locked, running, t := w.lockedAccounts(), w.runningTransfer(), w.chapter.transfer
	stuck := slices.IndexFunc(w.clients, func(c *client) bool { return c.needs != nil && c.needs.row.Stopped })
	switch {
	case stuck >= 0:
		g := w.clients[stuck].needs
		card = Card{Line{Says: "title.stuck", Range: g.name}, append(card.Lines, g.whyStopped()), g.index}
	case running != nil:
		card.Title = Line{Says: "title.transfer", Transfer: running.id, Amount: running.amount, Key: running.from, Value: running.to}
	case len(locked) > 0:
		key := locked[len(locked)-1]
		card.Title, card.Focus = Line{Says: "title.locked", N: len(locked), Key: key}, w.groupOf(key).index
	case sum != total:
		card.Title = Line{Says: "title.wrongTotal", Amount: sum, Of: total}
	case t == nil || t.changed == 1: // two wrong guesses can cancel out
		card.Title = Line{Says: "title.total", Amount: sum}
	case t.changed == 0:
		card.Title = Line{Says: "title.unchanged", Transfer: t.id}
	case t.crashed:
		card.Title = Line{Says: "title.outlived", Transfer: t.id, Amount: sum}
	default:
		card.Title = Line{Says: "title.transferred", Transfer: t.id, Amount: sum}
	}
	card.Lines = card.Lines[max(0, len(card.Lines)-maxLines):]
	return card
}

// tally counts the ranges that match, and names the first.
func (w *World) tally(says string, match func(*group) bool) (line Line, first *group) {
	for _, g := range w.groups {
		if match(g) {
			if line.N++; first == nil {
				line.Says, line.Range, first = says, g.name, g
			}
		}
	}
	return line, first
}

func (w *World) serversCard() Card {
	a, before, healthy := w.chapter.action, w.chapter.before, w.servers.healthy()
	card := Card{Title: w.workTitle()}
	add := func(says string, match func(*group) bool) {
		if line, first := w.tally(says, match); first != nil {
			card.Lines, card.Focus = append(card.Lines, line), first.index
		}
	}
	if a.Do == "" {
		card.Lines = []Line{{Says: "start", N: len(w.groups), Of: w.run.Settings.Copies}}
	} else {
		card.Lines = []Line{{Says: a.Do, Servers: a.Servers}}
		isZone := slices.ContainsFunc(zones, func(zone Set) bool { return zone&w.servers.Present == a.Servers })
		if isZone && a.Servers.len() > 1 && (a.Do == DoCrash || a.Do == DoCut) &&
			!slices.ContainsFunc(before, func(row Row) bool { return (row.copies() & a.Servers).len() != 1 }) {
			card.Lines = append(card.Lines, Line{Says: "onePerZone"})
		}
		add("resumed", func(g *group) bool { return before[g.index].Stopped && !g.row.Stopped })
		add("lostLeader", func(g *group) bool {
			old := before[g.index].Leader
			return old != raft.None && !g.row.Stopped && a.Servers.has(old) && !healthy.has(old) && !g.row.Live.has(old)
		})
	}
	add("inside", func(g *group) bool { return !g.row.Stopped && !w.reaches(g) })
	switch {
	case w.planner.idle && a.Do != "":
		gained := func(g *group) bool { return g.row.Live.len() > (before[g.index].copies() & healthy).len() }
		add("moved", func(g *group) bool { return w.reaches(g) && !gained(g) && g.row.copies() != before[g.index].copies() })
		add("repaired", func(g *group) bool { return w.reaches(g) && gained(g) })
		add("noRoom", func(g *group) bool { return w.reaches(g) && g.row.Lost != 0 })
	case w.planner.idle:
	case w.now < w.planner.startsAt:
		add("weakened", func(g *group) bool { return w.reaches(g) && g.row.Lost != 0 })
	case slices.ContainsFunc(w.groups, w.repairs):
		card.Lines = append(card.Lines, Line{Says: "repairing"})
	default:
		card.Lines = append(card.Lines, Line{Says: "balancing"})
	}
	if title, g := w.tally("title.stopped", func(g *group) bool { return g.row.Stopped }); g != nil {
		if w.servers.Cut == 0 && 2*healthy.len() > w.servers.Present.len() {
			title.Says, title.Have, title.Of = "title.stoppedAnyway", healthy.len(), w.servers.Present.len()
		}
		lines := slices.DeleteFunc(card.Lines, func(l Line) bool { return l.Says == "lostLeader" || l.Says == "moved" })
		card = Card{title, append(lines, g.whyStopped(), Line{Says: "noRepair", Range: g.name}), g.index}
	}
	return card
}

// workTitle describes a database in which no range has stopped.
func (w *World) workTitle() Line {
	if w.servers.healthy() != w.servers.Present {
		return Line{Says: "title.majority", N: len(w.groups)}
	}
	used, inAll := Set(0), w.servers.Present
	for _, g := range w.groups {
		used, inAll = used|g.row.Live, inAll&g.row.Live
	}
	if used != w.servers.Present {
		return Line{Says: "title.unused", Have: used.len(), Of: w.servers.Present.len()}
	}
	if inAll != 0 {
		return Line{Says: "title.bottleneck", Servers: inAll, N: inAll.len()}
	}
	return Line{Says: "title.shared", Of: used.len()}
}
