package experiment

import (
	"raftplayground/raft"
	"raftplayground/raft/sim"
)

const (
	seriesNeither    = "neither"
	seriesBatching   = "batching"
	seriesPipelining = "pipelining"
	seriesBoth       = "both"

	mostClients = 9
)

var throughput = &Experiment{
	Name: "throughput", Plot: Curve, Runs: 225,
	Params: []Param{
		// Each of nine clients may start a write every 9 ms. A shorter round trip would measure that limit, not the cluster.
		{Name: "rtt", Unit: Milliseconds, Min: 10, Max: 50, Step: 2, Default: 10},
		{Name: "disk", Unit: Milliseconds, Min: 1, Max: 20, Step: 1, Default: 5},
	},
	Series:  []string{seriesNeither, seriesBatching, seriesPipelining, seriesBoth, seriesPaxos},
	Setting: "clients", Settings: []float64{1, 2, 3, 4, 5, 6, 7, 8, mostClients},
	X: Axis{Name: "throughput", Unit: PerSecond}, Y: Axis{Name: "write", Unit: Milliseconds},
	plan: planThroughput, findings: throughputFindings,
}

func planThroughput(t *trial) plan {
	cfg := t.config()
	steady(&cfg)
	cfg.Servers, cfg.DiskWrite, cfg.ClientTimeout = 3, t.duration("disk"), 2*second
	cfg.Latency, cfg.Jitter = 100, 400 // the clients are next to the leader
	if t.series == seriesNeither || t.series == seriesPipelining {
		cfg.MaxEntriesPerAppend = 1
	} else {
		cfg.GroupCommit = true
	}
	if t.series == seriesNeither || t.series == seriesBatching {
		cfg.MaxInFlight = 1
	}
	gauge := &closedLoop{clients: make([]clientTimes, int(t.setting))}
	return plan{cfg, func(d *driver) {
		eachLink(cfg.Servers, func(from, to raft.NodeID) { // without jitter, a link delivers in order, as TCP does
			d.do(sim.Action{Do: "network", From: from, To: to, Latency: new(t.duration("rtt") / 2), Jitter: new(raft.Micros(0))})
		})
		d.elect(1)
		d.wait(cfg.Heartbeat + t.within(cfg.Heartbeat))
		d.do(sim.Action{Do: "to", Server: 1})
		d.do(sim.Action{Do: "workload", Clients: new(len(gauge.clients)), Rate: new(1000.0)})
		d.await((warmUpWrites+measuredWrites)*sim.OperationTimeout, gauge.done)
	}, gauge}
}

func throughputFindings(r *Result) []Phrase {
	var rates []Phrase
	for _, s := range r.Series {
		g := r.group(s.Name, mostClients)
		rates = append(rates, phrase("throughput.result."+s.Name, "value", Quantity{Value: g.X}))
	}
	return []Phrase{phrase("throughput.result", "clients", mostClients, "rates", rates)}
}

// Each client's first writes fill the queues, and the following ones are measured.
const warmUpWrites, measuredWrites = 3, 12

// closedLoop measures clients that each send a new write as soon as the last one returns. It times a fixed number of writes per
// client, because a fixed window would cut through a batch and miscount.
type closedLoop struct {
	clients  []clientTimes
	finished int
	latency  raft.Micros // the sum over all measured writes
	slowest  sim.Operation
}

type clientTimes struct {
	writes     int
	began, end raft.Micros
}

func (c *closedLoop) done() bool { return c.finished == len(c.clients) }

func (c *closedLoop) observe(e *sim.Event) {
	if e.Kind != sim.Returned {
		return
	}
	op := e.Operation
	client := &c.clients[op.Client-sim.Client(1)]
	client.writes++
	switch n := client.writes - warmUpWrites; {
	case n <= 0:
		client.began = e.At
	case n <= measuredWrites:
		client.end = e.At
		c.latency += op.Returned - op.Invoked
		if op.Returned-op.Invoked > c.slowest.Returned-c.slowest.Invoked {
			c.slowest = *op
		}
		if n == measuredWrites {
			c.finished++
		}
	}
}

// read points to the middle of the slowest write.
func (c *closedLoop) read() reading {
	var rate float64
	for _, client := range c.clients {
		rate += float64(measuredWrites*second) / float64(client.end-client.began)
	}
	return reading{
		value: toMillis(c.latency) / float64(measuredWrites*len(c.clients)), x: &rate,
		moment: (c.slowest.Invoked + c.slowest.Returned) / 2, why: about(&c.slowest),
	}
}
