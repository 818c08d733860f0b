package sim

import (
	"fmt"

	"raftplayground/raft"
	"raftplayground/raft/kv"
)

// Workload defines the operations that clients start by themselves. Clients C1 to C<Clients> take turns and start one
// operation per turn. If a client is still busy at its turn, it starts the next operation when it is done; further
// turns until then are skipped.
type Workload struct {
	Clients int     `json:"clients"` // 1 to 9; 0 only in the zero value, which means no workload
	Rate    float64 `json:"rate"`    // operations per second of cluster time, by all clients together
	Reads   float64 `json:"reads"`   // the fraction of reads, 0 to 1; the rest are writes
	Level   string  `json:"level"`   // consistency level of the reads
	Keys    int     `json:"keys"`    // number of keys: x, y, z, a, b, ...
}

const (
	minRate      = 0.001
	maxRate      = 1000
	workloadKeys = "xyzabcdefghijklmnopqrstuvw"
)

// Validate returns an error if the workload is invalid. It names the field as in the command.
func (w Workload) Validate() error {
	switch {
	case w.Clients < 0 || w.Clients > maxClients:
		return wrong("clients", "got %d, but must be between 0 and %d", w.Clients, maxClients)
	case w.Clients > 0 && !(w.Rate >= minRate && w.Rate <= maxRate):
		return wrong("rate", "got %v, but must be between %v and %v operations per simulated second",
			w.Rate, minRate, maxRate)
	case !isFraction(w.Reads):
		return wrong("reads", "got %v, but must be the fraction of reads, between 0 and 1", w.Reads)
	case !isLevel(w.Level):
		return wrong("level", "got %q, but must be linearizable, lease or stale", w.Level)
	case w.Keys < 1 || w.Keys > len(workloadKeys):
		return wrong("keys", "got %d, but must be between 1 and %d", w.Keys, len(workloadKeys))
	}
	return nil
}

// period returns the time between two turns of a client. It is rounded to whole microseconds, so that all machines
// agree.
func (w *Workload) period() raft.Micros {
	return raft.Micros(1e6 * float64(w.Clients) / w.Rate)
}

// setWorkload makes the first clients take part in the workload, and the others no longer. Operations in progress
// continue.
func (c *Cluster) setWorkload(w Workload) {
	c.workload = w
	for len(c.clients) < w.Clients {
		c.newClient()
	}
	for i, cl := range c.clients {
		cl.turnMissed = false
		cl.turnID++ // earlier turns are void
		if i < w.Clients {
			cl.awaitTurn(w.period() * raft.Micros(i) / raft.Micros(w.Clients))
		}
	}
}

// inWorkload reports whether the client takes part in the workload.
func (cl *client) inWorkload() bool { return cl.id <= uint64(cl.c.workload.Clients) }

func (cl *client) awaitTurn(in raft.Micros) {
	cl.turnID++
	cl.c.queue.push(occurrence{at: cl.c.now + in, kind: clientTurn, id: cl.id, generation: cl.turnID})
}

// takeTurn starts an operation unless the turn is void.
func (cl *client) takeTurn(turnID uint64) {
	if turnID != cl.turnID {
		return
	}
	cl.awaitTurn(cl.c.workload.period())
	cl.turnMissed = cl.busy
	if cl.busy {
		cl.c.queue.steps++
		return
	}
	cl.startWorkloadOperation()
}

// catchUp starts the operation whose turn came while the client was busy. In manual mode it must be picked.
func (cl *client) catchUp() {
	if cl.turnMissed && !cl.busy && !cl.c.manual {
		cl.turnMissed = false
		cl.startWorkloadOperation()
	}
}

// startWorkloadOperation starts the next operation of the workload. Values are derived from the operation's id, so each
// is written only once.
func (cl *client) startWorkloadOperation() {
	c, w := cl.c, &cl.c.workload
	r := clientRequest{Op: kv.Put, Key: string(workloadKeys[c.random.Between(0, int64(w.Keys-1))])}
	if w.Reads > 0 && c.random.Happens(w.Reads) {
		r.Op, r.Level = kv.Get, w.Level
	} else {
		r.Value = fmt.Sprintf("v%d", c.ops.count+1)
	}
	cl.start(r, raft.None, true)
}
