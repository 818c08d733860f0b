package picture

import (
	"cmp"
	"encoding/json"
	"fmt"

	"raftplayground/paxos"
	"raftplayground/raft"
	"raftplayground/raft/kv"
	"raftplayground/raft/sim"
	"raftplayground/web/i18n"
)

const (
	pillTextSize = 13
	widestPill   = 76
	// With more servers or with a workload, words would cover each other, so messages are glyphs.
	mostServersForWords = 7
)

// pillWords maps the name of a glyph to what the page writes on such a message.
var pillWords = map[string]string{
	"ui.message.requestVote":   "ui.says.vote",
	"ui.message.preVote":       "ui.says.preVote",
	"ui.message.voteGranted":   "ui.says.yes",
	"ui.message.voteRefused":   "ui.says.no",
	"ui.message.appendOk":      "ui.says.saved",
	"ui.message.appendRefused": "ui.label.refused",
	"ui.message.clientOk":      "ui.label.ok",
}

// shortNames are for the legend, where a long pill leaves little room.
var shortNames = map[paxos.MessageKind]string{paxos.Prepare: "ui.picture.prepare", paxos.Accept: "ui.picture.entries"}

// symbol returns how a message looks on the ring: with words if there's room for them, and otherwise as a glyph.
func (o *Options) symbol(m *sim.Message, state *sim.State) glyph {
	g := glyphOf(m)
	if len(state.Servers) > mostServersForWords || state.Workload != nil {
		return g
	}
	switch key, ok := pillWords[g.word]; {
	case g.shape == heart:
		g.says = "♥"
	case m.Paxos != nil:
		g.says, g.word = o.proposalWords(m.Paxos), cmp.Or(shortNames[m.Paxos.Kind], g.word)
	case ok:
		g.says = o.Words.T(key)
	case g.shape == card:
		_, lines := o.entryLines(&m.Raft.Entries[0])
		g.says, g.word = clip(lines[len(lines)-1], pillTextSize, widestPill), "ui.picture.entries"
	case m.Type == sim.ClientRequest && m.Client.Op == kv.Put:
		g.says = clip(o.Words.Entry("write", m.Client.Key, m.Client.Value), pillTextSize, widestPill)
	}
	return g
}

// proposalWords returns what the page writes on a message of Multi-Paxos.
func (o *Options) proposalWords(m *paxos.Message) string {
	if (m.Kind == paxos.Promise || m.Kind == paxos.Accepted) && !m.OK {
		return o.Words.T("ui.asks.refused", i18n.A("promised", int64(m.Promised)))
	}
	text := ""
	if m.Kind == paxos.Accept {
		entry := raft.Entry{Kind: raft.Normal, Data: m.Entries[0].Data}
		if m.Entries[0].Kind == paxos.NoOp {
			entry.Kind = raft.NoOp
		}
		_, lines := o.entryLines(&entry)
		text = clip(lines[len(lines)-1], pillTextSize, widestPill)
	}
	return o.Words.T("ui.asks."+m.Kind.String(), i18n.A("text", text), i18n.A("index", int64(m.Slot)))
}

// entryLines returns the type of an entry, and its command after its condition if it has one.
func (o *Options) entryLines(e *raft.Entry) (kind string, lines []string) {
	var wire struct {
		Type string
		Data struct{ Key, Value, Expect string }
	}
	_ = json.Unmarshal(sim.AppendEntryJSON(nil, e), &wire) // the simulator's own encoding is always valid
	return wire.Type, o.Words.EntryLines(wire.Type, wire.Data.Key, wire.Data.Value, wire.Data.Expect)
}

// width is how wide a symbol is.
func (g glyph) width() float64 { return max(2*glyphRadius, 0.9*textWidth(g.says, pillTextSize)+12) }

// pill draws a message with its words around the origin. Requests are filled, replies are hollow, and refusals are red
// with pointed ends.
func (c *canvas) pill(g glyph) {
	if g.sign == cross {
		outline := fmt.Sprintf("M-%.1[1]f-12.5H%.1[1]fl7 12.5-7 12.5H-%.1[1]fl-7-12.5z", g.width()/2-5)
		c.path(outline, c.surface, c.danger, 2, "")
		c.text(0, 4.8, pillTextSize, "middle", c.danger, true, g.says)
		return
	}
	fill, stroke, ink := c.colour(g.family), c.surface, c.onColour
	if g.reply {
		fill, stroke, ink = stroke, fill, fill
	}
	corner := 12.5
	if g.family == asking {
		corner = 4
	}
	c.rect(-g.width()/2, -12.5, g.width(), 25, corner, fill, stroke)
	c.text(0, 4.8, pillTextSize, "middle", ink, true, g.says)
}
