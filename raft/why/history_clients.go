package why

import (
	"cmp"
	"maps"
	"slices"

	"raftplayground/raft"
	"raftplayground/raft/kv"
	"raftplayground/raft/sim"
)

// clientHistory follows each client operation from its invocation to its effect.
type clientHistory struct {
	operations map[uint64]*operation
	byEvent    map[uint64]uint64
	bySerial   map[serial]uint64
	current    map[sim.Party]uint64
	forwarded  map[forwardedRead]uint64
	served     map[sim.Party]bool // the client's last operation got a reply
	serving    uint64             // the operation whose request was the last message delivered, or 0
}

type serial struct {
	client sim.Party
	number uint64
}

// forwardedRead identifies a read that a follower passed on to its leader.
type forwardedRead struct {
	follower sim.Party
	id       raft.ReadID
}

type operation struct {
	sim.Operation
	invoked, returned Citation

	command int         // the position of the command that started it, or initial
	first   raft.NodeID // the first server that its client asked, if it knew no leader
	known   raft.Index  // the highest index that was marked as committed when the operation began
	placed  []record    // the entries that leaders created for it
	effects []effect

	// The latest attempt.
	asked    raft.NodeID
	previous raft.NodeID // the server that was asked before
	reason   string      // why the client retried
	serial   uint64
	read     raft.ReadID // if a follower forwarded it
	trail    []Claim     // what has happened to the request
}

// effect is the first time that an entry with the operation's command was applied.
type effect struct {
	record
	outcome string // empty if the command changed the state machine
	result  string
}

func (o *operation) isRead() bool { return o.Op == kv.Get.String() }

// inLine reports whether the operation is still waiting for an idle client.
func (o *operation) inLine() bool { return o.Client == 0 }

func (o *operation) facts() Facts {
	f := Facts{Operation: o.ID, Key: o.Key}
	if !o.inLine() {
		f.Client = o.Client.String()
	}
	return f
}

func (h *clientHistory) init() {
	h.operations, h.byEvent, h.bySerial = map[uint64]*operation{}, map[uint64]uint64{}, map[serial]uint64{}
	h.current, h.forwarded, h.served = map[sim.Party]uint64{}, map[forwardedRead]uint64{}, map[sim.Party]bool{}
}

func (h *clientHistory) clone() clientHistory {
	c := clientHistory{maps.Clone(h.operations), maps.Clone(h.byEvent), maps.Clone(h.bySerial), maps.Clone(h.current), maps.Clone(h.forwarded), maps.Clone(h.served), h.serving}
	for id, o := range c.operations {
		own := *o
		own.trail = slices.Clone(o.trail)
		c.operations[id] = &own
	}
	return c
}

// OperationOf returns the operation that a client's event belongs to. ok is false for any other event.
func (h *History) OperationOf(event uint64) (id uint64, ok bool) {
	id, ok = h.byEvent[event]
	return id, ok
}

func (h *History) observeOperation(e *sim.Event) {
	id := e.Operation.ID
	h.byEvent[e.Seq] = id
	if e.Kind == sim.Waiting || e.Kind == sim.Invoked {
		o := &operation{invoked: citation(e), known: h.highest, command: initial}
		if waited := h.operations[id]; waited != nil {
			o.command = waited.command
		} else if !e.Operation.Workload {
			o.command = len(h.commands) - 1
		}
		h.operations[id] = o
	}
	o := h.operations[id]
	o.Operation = *e.Operation
	switch e.Kind {
	case sim.Invoked:
		h.current[o.Client], h.bySerial[serial{o.Client, o.Serial}] = id, id
	case sim.Retried:
		o.previous, o.reason = o.asked, e.Reason
	case sim.Returned:
		o.returned, h.served[o.Client] = citation(e), o.Outcome != sim.OutcomeUnknown
		delete(h.current, o.Client)
		delete(h.forwarded, forwardedRead{sim.Server(o.asked), o.read})
		if o.Outcome != sim.OutcomeUnknown {
			o.trail = nil // a long run has too many answered operations to keep their trails
		}
	}
}

func (h *History) observeMessage(e *sim.Event) {
	m := e.Message
	if e.Kind == sim.Delivered {
		h.serving = 0
	}
	switch {
	case m.Type == sim.ClientRequest:
		h.observeRequest(e)
	case m.Type == sim.ClientReply:
		h.observeReply(e)
	case m.Paxos == nil && (m.Raft.Kind == raft.ReadIndex || m.Raft.Kind == raft.ReadIndexReply):
		h.observeForwarding(e)
	}
}

func (h *History) observeRequest(e *sim.Event) {
	m := e.Message
	if e.Kind == sim.Delivered {
		number := m.Client.Serial()
		if m.Client.Op == kv.Register {
			number++ // a registration takes the serial before its command's
		}
		h.serving = h.bySerial[serial{m.From, number}]
	}
	o := h.operations[h.current[m.From]]
	if o == nil {
		return
	}
	if e.Kind == sim.Sent {
		delete(h.forwarded, forwardedRead{sim.Server(o.asked), o.read})
		if !h.served[m.From] {
			o.first = cmp.Or(o.first, raft.NodeID(m.To))
		}
		o.asked, o.serial, o.read, o.trail = raft.NodeID(m.To), m.Client.Serial(), 0, o.trail[:0]
	}
	if m.Client.Serial() == o.serial && m.To == sim.Server(o.asked) {
		o.trail = o.trail[:0]
		o.reach(e, "request", Facts{Server: o.asked, Reason: e.Kind.String()})
	}
}

func (h *History) observeReply(e *sim.Event) {
	m := e.Message
	o := h.operations[h.current[m.To]]
	if o == nil || m.Client.Serial() != o.serial || m.From != sim.Server(o.asked) || e.Kind == sim.Delivered {
		return
	}
	f := Facts{Server: o.asked, Reason: e.Kind.String()}
	if e.Kind == sim.Sent && m.Client.Outcome == sim.OutcomeNotLeader {
		f.Reason = "rejected"
		if leader := m.Client.Leader; leader != raft.None && leader != o.asked {
			f.Reason, f.Peer = "redirected", leader
		}
	}
	o.trail = o.trail[:0]
	o.reach(e, "reply", f)
}

func (h *History) observeForwarding(e *sim.Event) {
	m := e.Message
	key := forwardedRead{m.From, m.Raft.Read}
	if m.Raft.Kind == raft.ReadIndexReply {
		key.follower = m.To
	}
	f := Facts{Server: m.Raft.From, Peer: m.Raft.To}
	if e.Kind == sim.Sent && m.Raft.Kind == raft.ReadIndex {
		if o := h.operations[h.serving]; o != nil && o.Outcome == "" && o.asked == f.Server && o.read == 0 {
			h.forwarded[key], o.read = o.ID, key.id
			o.reach(e, "forwarded", f)
		}
		return
	}
	switch o := h.operations[h.forwarded[key]]; {
	case o == nil:
	case e.Kind == sim.Lost:
		f.Reason, f.Type = e.Reason, m.Type.String()
		o.reach(e, "messageLost", f)
	case e.Kind == sim.Sent && m.Raft.Success:
		f.Index = m.Raft.Index
		o.reach(e, "confirmed", f)
	}
}

// reach records a milestone of the current request.
func (o *operation) reach(e *sim.Event, code string, f Facts) {
	f.Client, f.Operation, f.Events = o.Client.String(), o.ID, []Citation{citation(e)}
	o.trail = append(o.trail, Claim{Kind: Past, Code: code, Facts: f})
}

func (h *History) observeEffect(e *sim.Event) {
	command, ok := commandOf(e.Entry)
	if !ok || command.Op == kv.Register || e.Reason == "again" {
		return
	}
	if o := h.operations[h.bySerial[serial{clientOf(command), command.Serial}]]; o != nil {
		o.effects = append(slices.Clip(o.effects), effect{record{e.Server, *e.Entry, citation(e)}, e.Reason, e.Result})
	}
}

// commandOf decodes the client command in an entry.
func commandOf(e *raft.Entry) (kv.Command, bool) {
	if e.Kind != raft.Normal {
		return kv.Command{}, false
	}
	command, err := kv.Decode(e.Data)
	return command, err == nil
}

func clientOf(c kv.Command) sim.Party { return sim.Client(kv.ClientOf(c.Session)) }
