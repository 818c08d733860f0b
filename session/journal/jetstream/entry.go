package jetstream

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"raftplayground/session/journal"
)

// entry is a message of a journal's log. Its text is the header, if it begins the log, and records, each with a line
// break.
type entry struct {
	state
	seq  uint64 // in the stream
	time time.Time
	text []byte
}

// state is in the header of each message, so that the last one tells all about the journal but its contents:
//
//	Playground: {"format":1,"owner":7316842,"write":2095117,"first":51,"reached":2,"size":4711}
type state struct {
	Format      int              `json:"format"`
	Owner       journal.Token    `json:"owner"`             // who wrote this
	Write       uint64           `json:"write"`             // a random number, by which a write finds itself
	First       uint64           `json:"first,omitempty"`   // the message with which the log begins; 0: this one
	Reached     journal.Position `json:"reached,omitempty"` // with this message
	Size        int64            `json:"size"`              // of the header and all records
	Changed     *time.Time       `json:"changed,omitempty"` // the last change; nil: this is one
	Quarantined string           `json:"quarantined,omitempty"`
	Removed     bool             `json:"removed,omitempty"`
}

// stateHeader is the name of the header.
const stateHeader = "Playground"

// next returns a message of an owner that follows e and changes nothing.
func (e *entry) next(owner journal.Token) entry {
	n := entry{state: e.state}
	n.Format = format
	n.Owner = owner
	n.Write = rand.Uint64()
	if n.First == 0 {
		n.First = e.seq
	}
	changed := e.changed().UTC()
	n.Changed = &changed
	return n
}

// changed returns the time of the last change.
func (e *entry) changed() time.Time {
	if e.Changed != nil {
		return *e.Changed
	}
	return e.time
}

// join returns values as lines.
func join(values ...[]byte) []byte {
	size := len(values)
	for _, v := range values {
		size += len(v)
	}
	text := make([]byte, 0, size)
	for _, v := range values {
		text = append(append(text, v...), '\n')
	}
	return text
}

const (
	// mostText is the maximum size of the text of a message: a record and its line break.
	mostText = journal.MaxRecord + 1
	// maxPayload is what the servers must allow for a message with its headers. It is their default.
	maxPayload = 1 << 20
)

// messages returns the messages of an entry. It needs several if its text is large.
func (e *entry) messages(name string) (all []*nats.Msg) {
	for rest := e.text; ; {
		end := len(rest)
		if end > mostText {
			end = bytes.LastIndexByte(rest[:mostText], '\n') + 1
		}
		text := rest[:end]
		rest = rest[end:]
		s := e.state
		s.Reached -= journal.Position(bytes.Count(rest, lineBreak))
		all = append(all, newMessage(logSubject.of(name), s, text))
		if len(rest) == 0 {
			break
		}
	}
	if e.First == 0 {
		all[0].Header.Set(jetstream.MsgRollup, jetstream.MsgRollupSubject)
	}
	return all
}

var lineBreak = []byte{'\n'}

func newMessage(subject string, state any, data []byte) *nats.Msg {
	header, err := json.Marshal(state)
	if err != nil { // not for these types
		panic(err)
	}
	m := nats.NewMsg(subject)
	m.Header.Set(stateHeader, string(header))
	m.Data = data
	return m
}

// entryOf reads a message of a log. The error is a *journal.DamageError, errLater or nil.
func entryOf(name string, m *message) (entry, error) {
	e := entry{seq: m.seq, time: m.time, text: m.data}
	if err := json.Unmarshal([]byte(m.header.Get(stateHeader)), &e.state); err != nil {
		e.state = state{First: 1}
		return e, &journal.DamageError{Name: name, Line: 1, Reason: fmt.Sprintf("message %d of the stream was not written by the playground", m.seq)}
	}
	if e.Format > format {
		return e, errLater
	}
	return e, nil
}
