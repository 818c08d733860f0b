package figure

import (
	"bytes"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// packer stores events without loss in less than two bytes each. It splits an event into its shape, which is its JSON
// without the numbers, and the numbers. It predicts both, and codes only how far off the prediction was.
// static/src/trace/unpack.ts makes the same predictions to reverse this.
type packer struct {
	count  int // of events
	shapes []shape
	fields []string // by slot
	coder  *coder

	shapeOf map[string]int
	slotOf  map[string]int
	entryOf map[string]int

	latest     map[string]int64 // the latest value of each field
	inFlight   []flight         // in the order of arrival
	last       int              // the latest shape
	successors map[int][]int    // the shapes that have followed each situation, the most recent first
}

// shape is an event's text, cut at its numbers. A number of Slots[i] follows Parts[i]. A slot is one position in all the
// shapes that differ only in names, so that they share what the coder learns.
type shape struct {
	Parts []string `json:"parts"`
	Slots []int    `json:"slots"`
}

// flight is the event that sent a message.
type flight struct {
	id, arrives int64
	shape       int
	numbers     []number
}

type number struct {
	field string
	value int64
}

const (
	// maxDigits keeps numbers and their differences exact in JavaScript.
	maxDigits = 15
	// maxDue is how many of the next messages to arrive an event can refer to by position.
	maxDue = 4
)

// The kinds of the coder's contexts. A context is kind + kinds*n.
const (
	dueContext = iota
	rankContext
	shapeContext
	numberContext
	kinds
)

func newPacker() *packer {
	return &packer{
		shapes: []shape{}, fields: []string{}, coder: newCoder(),
		shapeOf: map[string]int{}, slotOf: map[string]int{}, entryOf: map[string]int{},
		latest: map[string]int64{}, successors: map[int][]int{},
	}
}

// MarshalJSON writes PackedEvents of static/src/trace/unpack.ts.
func (p *packer) MarshalJSON() ([]byte, error) {
	return json.Marshal(map[string]any{"count": p.count, "shapes": p.shapes, "fields": p.fields, "data": p.coder.bytes()})
}

// entryStart starts a log entry. It can't occur in a JSON string, where quotes are escaped.
var entryStart = []byte(`{"index":`)

// add appends an event, given as JSON. A log entry appears in many events, so it is stored once, as a record of its own
// before the first of them, and the events refer to it by number.
func (p *packer) add(event []byte) {
	var short []byte
	for {
		start := bytes.Index(event, entryStart)
		if start < 0 {
			break
		}
		entry := firstObject(event[start:])
		n, known := p.entryOf[string(entry)]
		if !known {
			n = len(p.entryOf)
			p.entryOf[string(entry)] = n
			p.record(entry)
		}
		short = fmt.Appendf(short, `%s{"#":%d}`, event[:start], n)
		event = event[start+len(entry):]
	}
	p.record(append(short, event...))
	p.count++
}

// firstObject returns the JSON object that a text starts with.
func firstObject(text []byte) []byte {
	depth, quoted := 0, false
	for i := 0; ; i++ {
		switch c := text[i]; {
		case c == '\\':
			i++
		case c == '"':
			quoted = !quoted
		case c == '{' && !quoted:
			depth++
		case c == '}' && !quoted:
			if depth--; depth == 0 {
				return text[:i+1]
			}
		}
	}
}

// record codes an event or a log entry.
func (p *packer) record(object []byte) {
	text, numbers := split(object)
	index := p.shape(text, numbers)

	// The delivery of a message repeats much of what its sending said, and so do the events that it causes.
	situation, due := 2*p.last, -1
	if id, ok := find(numbers, "message"); ok {
		due = slices.IndexFunc(p.inFlight[:min(maxDue, len(p.inFlight))], func(f flight) bool { return f.id == id })
	}
	p.coder.put(dueContext+kinds*p.last, uint64(due+1))
	if due >= 0 {
		f := p.inFlight[due]
		p.inFlight = slices.Delete(p.inFlight, due, due+1)
		for _, n := range f.numbers {
			if n.field != "seq" && n.field != "id" {
				p.latest[n.field] = n.value
			}
		}
		situation, p.latest["at"], p.latest["message"] = 2*f.shape+1, f.arrives, f.id
	}

	known := p.successors[situation]
	rank := slices.Index(known, index)
	p.coder.put(rankContext+kinds*situation, uint64(rank+1))
	if rank < 0 {
		p.coder.put(shapeContext, uint64(index))
	} else {
		known = slices.Delete(known, rank, rank+1)
	}
	p.successors[situation], p.last = slices.Insert(known, 0, index), index

	// Indexes, serial numbers and values tend to move together, so each difference is the context of the next.
	trend := 0
	for i, n := range numbers {
		predicted := p.latest[n.field]
		if n.field == "arrives" || n.field == "deadline" {
			predicted = p.latest["at"]
		}
		difference := n.value - predicted
		p.coder.putSigned(numberContext+kinds*(5*p.shapes[index].Slots[i]+trend+2), difference)
		p.latest[n.field], trend = n.value, int(max(-2, min(2, difference)))
	}

	for len(p.inFlight) > 0 && p.inFlight[0].arrives < p.latest["at"] { // lost
		p.inFlight = p.inFlight[1:]
	}
	if arrives, ok := find(numbers, "arrives"); ok {
		at := len(p.inFlight)
		for at > 0 && p.inFlight[at-1].arrives > arrives {
			at--
		}
		p.inFlight = slices.Insert(p.inFlight, at, flight{p.latest["id"], arrives, index, numbers})
	}
}

func find(numbers []number, field string) (value int64, ok bool) {
	for _, n := range numbers {
		if n.field == field {
			return n.value, true
		}
	}
	return 0, false
}

// names matches the names of servers and one-letter keys.
var names = regexp.MustCompile(`"(S\d|[a-z])",?`)

// shape returns the index of a shape, and adds the shape if it is new.
func (p *packer) shape(text string, numbers []number) int {
	if index, known := p.shapeOf[text]; known {
		return index
	}
	s := shape{strings.Split(text, "\x00"), []int{}}
	// What a shape starts with says what kind of event it is.
	kind := names.ReplaceAllString(text, "")
	kind = kind[:min(len(kind), 100)]
	for i, n := range numbers {
		key := kind + n.field + strconv.Itoa(min(i, 12))
		slot, known := p.slotOf[key]
		if !known {
			slot = len(p.fields)
			p.slotOf[key], p.fields = slot, append(p.fields, n.field)
		}
		s.Slots = append(s.Slots, slot)
	}
	p.shapeOf[text], p.shapes = len(p.shapes), append(p.shapes, s)
	return len(p.shapes) - 1
}

// split returns an event's numbers, and its text with a zero byte in place of each. JSON has no zero bytes of its own.
func split(event []byte) (string, []number) {
	var (
		text    []byte
		numbers []number
		field   []byte
		quotes  [2]int // the positions of the last two
	)
	for i := 0; i < len(event); {
		switch c := event[i]; {
		case c == '"':
			quotes = [2]int{quotes[1], i}
		case c == ':' && i > 0 && quotes[1] == i-1:
			field = event[quotes[0]+1 : quotes[1]]
		case isDigit(c):
			end, value := i, int64(0)
			for ; end < len(event) && isDigit(event[end]); end++ {
				value = value*10 + int64(event[end]-'0')
			}
			switch {
			case event[i-1] == 'S' || end-i > maxDigits || c == '0' && end-i > 1: // a server's name is part of the shape
				text = append(text, event[i:end]...)
			case event[i-1] == 'C': // an event that names a client several times usually means the same one
				text, numbers = append(text, 0), append(numbers, number{"client", value})
			default:
				text, numbers = append(text, 0), append(numbers, number{string(field), value})
			}
			i = end
			continue
		}
		text = append(text, event[i])
		i++
	}
	return string(text), numbers
}

func isDigit(c byte) bool { return '0' <= c && c <= '9' }
