package session

import (
	"sync"

	"raftplayground/raft"
)

// batch collects encoded events until they are sent.
type batch struct {
	first  uint64   // seq of the first event
	data   []byte   // the events, separated by commas
	ends   []uint32 // the end offset of each event in data
	pooled *batch   // what the pool returned, which is reused to put the memory back
}

func (b *batch) empty() bool { return len(b.ends) == 0 }

// batches are pooled, because each playing session needs one briefly, at least once a second.
var batches = sync.Pool{New: func() any { return new(batch) }}

// reset empties the batch. Its memory goes to the next one that needs some, unless it was a large burst.
func (b *batch) reset() {
	if b.pooled != nil && cap(b.data) <= 64<<10 {
		b.pooled.data, b.pooled.ends = b.data[:0], b.ends[:0]
		batches.Put(b.pooled)
	}
	*b = batch{}
}

// encodable is the part of a sim.Event that a batch needs.
type encodable interface {
	AppendJSON([]byte) []byte
}

// encoded is an event in its final form.
type encoded []byte

// AppendJSON implements encodable.
func (e encoded) AppendJSON(b []byte) []byte { return append(b, e...) }

func (b *batch) add(seq uint64, e encodable) {
	if b.empty() {
		if b.pooled == nil {
			b.pooled = batches.Get().(*batch)
			b.data, b.ends = b.pooled.data, b.pooled.ends
		}
		b.first = seq
	} else {
		b.data = append(b.data, ',')
	}
	b.data = e.AppendJSON(b.data)
	b.ends = append(b.ends, uint32(len(b.data)))
}

// chunk is a batch that was sent. It is immutable, so the queued frames and the history share its bytes.
type chunk struct {
	first  uint64
	events []byte // separated by commas
	ends   []uint32
}

func (c chunk) last() uint64 { return c.first + uint64(len(c.ends)) - 1 }

// from drops the events before seq, which must be in the chunk.
func (c chunk) from(seq uint64) chunk {
	skip := int(seq - c.first)
	if skip == 0 {
		return c
	}
	start := c.ends[skip-1] + 1 // after the comma
	ends := make([]uint32, len(c.ends)-skip)
	for i, end := range c.ends[skip:] {
		ends[i] = end - start
	}
	return chunk{first: seq, events: c.events[start:], ends: ends}
}

// each calls yield for each event until yield returns an error.
func (c chunk) each(yield func(event []byte) error) error {
	start := uint32(0)
	for _, end := range c.ends {
		if err := yield(c.events[start:end]); err != nil {
			return err
		}
		start = end + 1
	}
	return nil
}

// historyBytes is the minimum size of the recent events that a session keeps. They serve viewers that reconnect
// quickly, and a new page that asks for the events that it missed.
const historyBytes = 2 << 10

// history keeps the last events of a session, in whole chunks. Older ones are replayed.
type history struct {
	chunks []chunk
	bytes  int
}

func (h *history) add(c chunk) {
	h.chunks = append(h.chunks, c)
	h.bytes += len(c.events)
	drop := 0
	for h.bytes-len(h.chunks[drop].events) >= historyBytes {
		h.bytes -= len(h.chunks[drop].events)
		drop++
	}
	if drop > 0 {
		n := copy(h.chunks, h.chunks[drop:])
		clear(h.chunks[n:])
		h.chunks = h.chunks[:n]
	}
}

// since returns the events after seq `after`, as chunks in order. It returns false if some of them are no longer kept.
// last is the session's last seq.
func (h *history) since(after, last uint64) ([]chunk, bool) {
	if after >= last {
		return nil, after == last
	}
	if len(h.chunks) == 0 || after+1 < h.chunks[0].first {
		return nil, false
	}
	var found []chunk
	for _, c := range h.chunks {
		switch {
		case c.last() <= after:
		case c.first <= after:
			found = append(found, c.from(after+1))
		default:
			found = append(found, c)
		}
	}
	return found, true
}

// eventsFrame encodes consecutive chunks as one frame. It returns the frame and the part of it that holds the events.
func eventsFrame(epoch string, now raft.Micros, chunks ...chunk) (frame, events []byte) {
	return eventsFrameAnd(epoch, now, nil, chunks...)
}

// eventsFrameAnd is eventsFrame with further fields.
func eventsFrameAnd(epoch string, now raft.Micros, fields []byte, chunks ...chunk) (frame, events []byte) {
	size := 96 + len(fields)
	for _, c := range chunks {
		size += len(c.events) + 1
	}
	b := make([]byte, 0, size)
	b = append(b, `{"kind":"events","epoch":"`...)
	b = append(b, epoch...)
	b = append(b, `","seq":`...)
	b = appendUint(b, chunks[0].first)
	b = append(b, `,"now":`...)
	b = appendInt(b, int64(now))
	b = append(b, `,"events":[`...)
	start := len(b)
	for i, c := range chunks {
		if i > 0 {
			b = append(b, ',')
		}
		b = append(b, c.events...)
	}
	end := len(b)
	b = append(b, ']')
	b = append(b, fields...)
	b = append(b, '}')
	return b, b[start:end:end]
}
