package session

import (
	"encoding/json"
	"fmt"
	"strconv"

	"raftplayground/raft"
	"raftplayground/raft/sim"
	"raftplayground/session/persist"
	"raftplayground/session/timeline"
)

// Reply is the result of one command.
type Reply struct {
	ID      json.RawMessage // the command's id; nil if it had none or it could not be read
	Seq     uint64          // of the command's last event, if it was executed
	Refusal *sim.Refusal    // nil if it was executed
	Warning string          // why a command that was executed may not do what its sender expects
}

// AppendJSON appends the reply as a frame.
func (r Reply) AppendJSON(b []byte) []byte {
	if r.Refusal != nil {
		return appendRefused(b, r.ID, r.Refusal)
	}
	b = append(b, `{"kind":"ack"`...)
	b = appendID(b, r.ID)
	b = append(b, `,"seq":`...)
	b = appendUint(b, r.Seq)
	if r.Warning != "" {
		b = appendString(append(b, `,"warning":`...), r.Warning)
	}
	return append(b, '}')
}

func appendRefused(b []byte, id json.RawMessage, r *sim.Refusal) []byte {
	b = append(b, `{"kind":"refused"`...)
	b = appendID(b, id)
	b = append(b, `,"code":`...)
	b = appendString(b, r.Code)
	b = append(b, `,"reason":`...)
	b = appendString(b, r.Reason)
	if r.Cause != "" {
		b = append(b, `,"cause":`...)
		b = appendString(b, r.Cause)
		b = appendSubjects(b, r)
	}
	return append(b, '}')
}

// appendSubjects appends the arguments of a refusal's cause.
func appendSubjects(b []byte, r *sim.Refusal) []byte {
	for i, name := range []string{"server", "peer"} {
		if i < len(r.Servers) {
			b = fmt.Appendf(b, `,%q:%q`, name, r.Servers[i].String())
		}
	}
	if r.Count > 0 {
		b = append(b, `,"count":`...)
		b = appendUint(b, r.Count)
	}
	if r.Field != "" {
		b = append(b, `,"key":`...)
		b = appendString(b, r.Field)
	}
	if r.Client != 0 {
		b = fmt.Appendf(b, `,"client":%q`, r.Client.String())
	}
	return b
}

func appendID(b []byte, id json.RawMessage) []byte {
	if id == nil {
		return b
	}
	b = append(b, `,"id":`...)
	return append(b, id...)
}

// playback is how a run is shown: the state of the clock, and the position in the tree of branches.
type playback struct {
	run           string // the run's name
	playing       bool
	speed         float64
	pace          bool   // the speed follows what happens
	limit         string // the refusal code of the limit that stopped the clock, if one did
	branch        timeline.ID
	from          raft.Micros // the oldest moment that can be reached
	end           raft.Micros // the end of the branch
	branches      []timeline.Branch
	restartReason string            // why the run was restarted; empty if it was not
	lesson        *persist.Progress // nil if there is no lesson
}

func (s *playback) append(b []byte) []byte {
	b = append(b, `,"playing":`...)
	b = strconv.AppendBool(b, s.playing)
	b = append(b, `,"speed":`...)
	b = strconv.AppendFloat(b, s.speed, 'f', -1, 64)
	if s.pace {
		b = append(b, `,"pace":true`...)
	}
	if s.limit != "" {
		b = appendString(append(b, `,"limit":`...), s.limit)
	}
	b = append(b, `,"branch":`...)
	b = appendInt(b, int64(s.branch))
	b = append(b, `,"from":`...)
	b = appendInt(b, int64(s.from))
	b = append(b, `,"end":`...)
	b = appendInt(b, int64(s.end))
	if s.restartReason != "" {
		b = append(b, `,"again":"`...)
		b = append(b, s.restartReason...)
		b = append(b, '"')
	}
	if s.lesson != nil {
		b = append(b, `,"lesson":`...)
		b = appendValue(b, s.lesson)
	}
	b = append(b, `,"branches":[`...)
	for i := range s.branches {
		if i > 0 {
			b = append(b, ',')
		}
		b = appendBranch(b, &s.branches[i])
	}
	return append(b, ']')
}

func appendBranch(b []byte, of *timeline.Branch) []byte {
	b = append(b, `{"id":`...)
	b = appendInt(b, int64(of.ID))
	if of.Parent != 0 {
		b = append(b, `,"parent":`...)
		b = appendInt(b, int64(of.Parent))
	}
	b = append(b, `,"at":`...)
	b = appendInt(b, int64(of.At))
	b = append(b, `,"end":`...)
	b = appendInt(b, int64(of.End))
	b = append(b, `,"actions":`...)
	b = appendInt(b, int64(of.Actions))
	if of.Actions > 0 {
		b = append(b, `,"first":`...)
		b = appendValue(b, of.First)
	}
	return append(b, '}')
}

func clockFrame(s playback, now raft.Micros) []byte {
	b := make([]byte, 0, 160+60*len(s.branches))
	b = append(b, `{"kind":"clock"`...)
	b = s.append(b)
	b = append(b, `,"now":`...)
	b = appendInt(b, int64(now))
	return append(b, '}')
}

func appendValue(b []byte, v any) []byte {
	raw, err := json.Marshal(v)
	must(err)
	return append(b, raw...)
}

func appendUint(b []byte, n uint64) []byte { return strconv.AppendUint(b, n, 10) }

func appendInt(b []byte, n int64) []byte { return strconv.AppendInt(b, n, 10) }

func appendString(b []byte, s string) []byte {
	quoted, err := json.Marshal(s)
	if err != nil { // can't happen: every Go string has a JSON form
		return append(b, `""`...)
	}
	return append(b, quoted...)
}
