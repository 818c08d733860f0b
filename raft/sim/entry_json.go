package sim

import (
	"raftplayground/raft"
	"raftplayground/raft/kv"
)

func (o *object) entries(key string, es []raft.Entry) {
	o.key(key)
	o.b = append(o.b, '[')
	for i := range es {
		if i > 0 {
			o.b = append(o.b, ',')
		}
		o.b = AppendEntryJSON(o.b, &es[i])
	}
	o.b = append(o.b, ']')
}

// AppendEntryJSON appends an entry in the format of events and states.
func AppendEntryJSON(b []byte, e *raft.Entry) []byte {
	o := object{append(b, '{')}
	o.uint("index", uint64(e.Index))
	o.uint("term", uint64(e.Term))
	o.payload(e)
	return append(o.b, '}')
}

// isGap reports whether an entry represents a slot in which a Multi-Paxos server has accepted nothing. A no-op of term
// 0 is not a gap: Raft can create one when a rule is broken.
func isGap(e *raft.Entry) bool { return e.Term == 0 && e.Kind == raft.Normal && len(e.Data) == 0 }

// payload writes an entry's type and its command or configuration.
func (o *object) payload(e *raft.Entry) {
	if isGap(e) {
		o.text("type", typeGap)
		return
	}
	switch e.Kind {
	case raft.NoOp:
		o.text("type", typeNoOp)
	case raft.ConfEntry:
		o.text("type", typeConfig)
		if conf, err := raft.DecodeConf(e.Data); err == nil {
			o.key("data")
			inner := object{append(o.b, '{')}
			inner.conf(&conf)
			o.b = append(inner.b, '}')
		}
	default:
		o.command(e.Data)
	}
}

func (o *object) command(data []byte) {
	command, err := kv.Decode(data)
	if err != nil {
		o.text("type", kv.Put.String())
		return
	}
	o.text("type", command.Op.String())
	o.key("data")
	inner := object{append(o.b, '{')}
	inner.party("client", Client(kv.ClientOf(command.Session)))
	inner.uint("serial", command.Serial)
	if command.Op != kv.Register {
		inner.text("key", command.Key)
		inner.text("value", command.Value)
		inner.optionalText("expect", command.Expect)
	}
	o.b = append(inner.b, '}')
}

func (o *object) conf(c *raft.Conf) {
	o.nodes("voters", c.Voters)
	o.optionalNodes("votersOutgoing", c.Outgoing)
	o.optionalNodes("learners", c.Learners)
	o.optionalNodes("learnersNext", c.LearnersNext)
}

func (o *object) snapshot(s *raft.Snapshot) {
	o.uint("lastIncludedIndex", uint64(s.Index))
	o.uint("lastIncludedTerm", uint64(s.Term))
	o.snapshotConf(&s.Conf)
}

// snapshotConf writes the configuration in a snapshot.
func (o *object) snapshotConf(conf *raft.Conf) {
	o.key("config")
	inner := object{append(o.b, '{')}
	inner.conf(conf)
	o.b = append(inner.b, '}')
}

// optionalSnapshot writes a snapshot's metadata, or nothing if there is no snapshot.
func (o *object) optionalSnapshot(s *raft.Snapshot) {
	if s == nil {
		return
	}
	o.key("snapshot")
	inner := object{append(o.b, '{')}
	inner.snapshot(s)
	o.b = append(inner.b, '}')
}
