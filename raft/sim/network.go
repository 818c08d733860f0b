package sim

import (
	"slices"

	"raftplayground/raft"
)

// network delivers messages. Each ordered pair of servers is a separate link that can be cut. Clients can reach every
// server.
type network struct {
	Network
	links   []Link                               // links with their own values, sorted by From and To
	link    Network                              // reused for the result of settingsFor
	cut     [MaxServers + 1][MaxServers + 1]bool // [from][to]
	flights []*Message                           // by id
	removed *Message                             // the last one removed from flights; lent to its receiver
	spare   []*Message                           // earlier ones, for reuse
	lastID  uint64
	backlog int // the payload of the flights
}

// maxSpare bounds the messages kept for reuse after a burst.
const maxSpare = 64

func (n *network) init(cfg Config) { n.Network = cfg.Network }

// Reasons for the loss of a message.
const (
	lostCut     = "cut"
	lostLoss    = "loss"
	lostDown    = "down"
	lostStopped = "stopped"
	lostDropped = "dropped"
	lostFull    = "full"
)

// newMessage returns a message to fill in and send. Set Raft or, for messages of clients, Client as a whole; the other
// one is empty.
func (n *network) newMessage(t MessageType, from, to Party) *Message {
	last := len(n.spare) - 1
	if last < 0 {
		return &Message{Type: t, From: from, To: to}
	}
	m := n.spare[last]
	n.spare = n.spare[:last]
	if m.Type.isClient() != t.isClient() {
		*m = Message{}
	}
	m.Type = t
	m.From = from
	m.To = to
	return m
}

// send sends a message and decides its fate. The network then owns the message.
func (c *Cluster) send(m *Message) {
	on := c.net.settingsFor(m.From, m.To)
	c.launch(m, on)
	e := c.newEvent(Sent)
	e.Message = m
	e.Rule = m.Raft.Why[0]
	e.Also[0] = m.Raft.Why[1]
	if m.Paxos != nil {
		e.PaxosRule = m.Paxos.Why
	}
	c.publish()
	if on.Duplicate > 0 && m.Dies == "" && c.random.Happens(on.Duplicate) {
		c.duplicate(m)
	}
}

// duplicate duplicates a message in flight.
func (c *Cluster) duplicate(m *Message) {
	twin := c.net.newMessage(m.Type, m.From, m.To)
	twin.Raft = m.Raft
	twin.Paxos = m.Paxos
	twin.Client = m.Client
	c.launch(twin, c.net.settingsFor(m.From, m.To))
	c.emit(Event{Kind: Duplicated, Message: m, Copy: twin})
}

// launch decides when a message arrives, or that it is lost, according to its link.
func (c *Cluster) launch(m *Message, on *Network) {
	n := &c.net
	n.lastID++
	m.ID = n.lastID
	m.Sent = c.now
	m.Dies = ""
	travel := c.randomLatency(on)
	switch {
	case !m.Type.isClient() && n.cut[m.From][m.To]:
		m.Dies = lostCut
	case on.Loss > 0 && c.random.Happens(on.Loss):
		m.Dies = lostLoss
	}
	if m.Dies != "" {
		travel /= 2
	}
	c.schedule(m, travel)
	n.flights = append(n.flights, m)
	n.backlog += m.payload()
}

// randomLatency returns a random flight time. For a reordered message it is longer than a heartbeat interval, so that
// on a link with heartbeats the next one overtakes it.
func (c *Cluster) randomLatency(on *Network) raft.Micros {
	travel := raft.Micros(c.random.Between(int64(on.Latency), int64(on.Latency+on.Jitter)))
	if on.Reorder > 0 && c.random.Happens(on.Reorder) {
		travel += on.Jitter + raft.Micros(c.random.Between(int64(c.cfg.Heartbeat), 2*int64(c.cfg.Heartbeat)))
	}
	return travel
}

// schedule sets when a message arrives or is lost. In manual mode that never happens by itself, except on a cut link.
func (c *Cluster) schedule(m *Message, in raft.Micros) {
	if c.manual && m.Dies == "" {
		m.Ends = raft.Never
		return
	}
	m.Ends = c.now + in
	c.queue.push(occurrence{at: m.Ends, kind: messageEnds, id: m.ID})
}

// messageEnds delivers or loses a message. It ignores messages that were already lost, delivered or delayed.
func (c *Cluster) messageEnds(id uint64) {
	i, ok := c.net.find(id)
	if !ok || c.net.flights[i].Ends != c.now {
		return
	}
	if m := c.net.remove(i); m.Dies != "" {
		c.lose(m, m.Dies)
	} else {
		c.arrive(m)
	}
}

// arrive passes a message to its receiver.
func (c *Cluster) arrive(m *Message) {
	if m.To.isClient() {
		c.clients[m.To-firstClient-1].reply(m)
		return
	}
	s := c.server(raft.NodeID(m.To))
	switch {
	case !s.up():
		c.lose(m, lostDown)
	case s.frozen():
		s.queueUp(m)
	default:
		s.receive(m)
	}
}

func (c *Cluster) lose(m *Message, why string) {
	e := c.newEvent(Lost)
	e.Message, e.Reason = m, why
	c.publish()
}

func (n *network) find(id uint64) (int, bool) {
	for i, m := range n.flights { // messages that end are usually among the first
		if m.ID >= id {
			return i, m.ID == id
		}
	}
	return 0, false
}

// remove removes a message from the network. The message remains valid until the next call.
func (n *network) remove(i int) *Message {
	if n.removed != nil && len(n.spare) < maxSpare {
		n.spare = append(n.spare, n.removed)
	}
	flights, last := n.flights, len(n.flights)-1
	n.removed = flights[i]
	n.backlog -= n.removed.payload()
	for ; i < last; i++ { // only a few elements, for which slices.Delete is slower
		flights[i] = flights[i+1]
	}
	flights[last] = nil
	n.flights = flights[:last]
	return n.removed
}

// setCut cuts or heals one direction of a link. Cutting it loses the messages in flight there.
func (c *Cluster) setCut(from, to raft.NodeID, cut bool) {
	c.net.cut[from][to] = cut
	if !cut {
		return
	}
	var lost []*Message
	c.net.flights = slices.DeleteFunc(c.net.flights, func(m *Message) bool {
		hit := m.From == Server(from) && m.To == Server(to)
		if hit {
			lost = append(lost, m)
			c.net.backlog -= m.payload()
		}
		return hit
	})
	for _, m := range lost {
		c.lose(m, lostCut)
	}
}

// cuts returns the cut links in order.
func (c *Cluster) cuts() [][2]raft.NodeID {
	cuts := [][2]raft.NodeID{}
	for from := range c.net.cut {
		for to, cut := range c.net.cut[from] {
			if cut {
				cuts = append(cuts, [2]raft.NodeID{raft.NodeID(from), raft.NodeID(to)})
			}
		}
	}
	return cuts
}

func (n *network) clone() network {
	c := *n
	c.removed, c.spare = nil, nil
	c.links = slices.Clone(n.links)
	copies := make([]Message, len(n.flights))
	c.flights = make([]*Message, len(n.flights))
	for i, m := range n.flights {
		copies[i] = *m
		c.flights[i] = &copies[i]
	}
	return c
}
