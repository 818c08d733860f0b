package sim

import (
	"bytes"
	"encoding/json"
	"fmt"

	"raftplayground/raft"
	"raftplayground/raft/kv"
)

// AppendJSON appends JSON that is equivalent to that of json.Marshal. For long logs it takes a tenth of the time.
func (s *Start) AppendJSON(b []byte) ([]byte, error) {
	w := logWriter{entry: startEntry}
	b = append(b, `{"servers":[`...)
	for i := range s.Servers {
		if i > 0 {
			b = append(b, ',')
		}
		server := s.Servers[i]
		server.Log = nil
		fields, err := json.Marshal(server)
		if err != nil {
			return b, fmt.Errorf("server %d: %w", i+1, err)
		}
		b = append(b, `{"log":`...)
		if b, err = w.append(b, s.Servers[i].Log); err != nil {
			return b, fmt.Errorf("server %d: %w", i+1, err)
		}
		b = appendRest(b, fields)
	}
	others := *s
	others.Servers = nil
	fields, err := json.Marshal(others)
	if err != nil {
		return b, err
	}
	return appendRest(append(b, ']'), bytes.Replace(fields, []byte(`"servers":null`), nil, 1)), nil
}

// appendRest appends the fields of another object to an unclosed one, and closes it.
func appendRest(b, object []byte) []byte {
	if fields := bytes.TrimLeft(object, "{,"); len(fields) > len("}") {
		b = append(b, ',')
		return append(b, fields...)
	}
	return append(b, '}')
}

// startEntry writes an entry in the format of a start.
func startEntry(b []byte, e *raft.Entry) ([]byte, error) {
	if e.Kind != raft.Normal || isGap(e) {
		f, err := entryFileOf(e)
		if err != nil {
			return b, err
		}
		text, err := json.Marshal(f)
		return append(b, text...), err
	}
	command, err := kv.Decode(e.Data)
	if err != nil {
		return b, err
	}
	session := sessionFileOf(command.Session)
	o := object{append(b, '{')}
	o.uint("index", uint64(e.Index))
	o.uint("term", uint64(e.Term))
	o.text("type", command.Op.String())
	o.key("data")
	inner := object{append(o.b, '{')}
	inner.text("client", session.Client.String())
	inner.optionalUint("session", session.Session)
	inner.uint("serial", command.Serial)
	inner.optionalText("key", command.Key)
	inner.optionalText("value", command.Value)
	inner.optionalText("expect", command.Expect)
	return append(inner.b, '}', '}'), nil
}
