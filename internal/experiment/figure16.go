package experiment

import (
	"fmt"

	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// The two graphs of Figure 16 in the Raft paper, with the setup of its section 9.3 and of section 9.4 in Ongaro's dissertation.
var (
	figure16Top    = figure16("figure16-top", [][2]int{{150, 150}, {150, 151}, {150, 155}, {150, 175}, {150, 200}, {150, 300}}, figure16TopFindings)
	figure16Bottom = figure16("figure16-bottom", [][2]int{{12, 24}, {25, 50}, {50, 100}, {100, 200}, {150, 300}}, figure16BottomFindings)
)

func figure16(name string, ranges [][2]int, findings func(*Result) []Phrase) *Experiment {
	e := &Experiment{
		Name: name, Plot: CDF, Runs: 50 * len(ranges), Paper: true, Source: "https://raft.github.io/raft.pdf",
		Params: []Param{
			{Name: "broadcast", Unit: Milliseconds, Min: 1, Max: 20, Step: 1, Default: 15},
			// The paper gives only the sum of the round trip and the disk write.
			{Name: "disk-share", Unit: Percent, Min: 0, Max: 90, Step: 10, Default: 50},
			choice("logs", "different", "equal"),
		},
		X: downtimeAxis, Y: shareOfRuns, findings: findings,
	}
	timeouts := map[string][2]raft.Micros{}
	for _, r := range ranges {
		series := fmt.Sprintf("%d-%d", r[0], r[1])
		e.Series = append(e.Series, series)
		timeouts[series] = [2]raft.Micros{raft.Micros(r[0]) * millisecond, raft.Micros(r[1]) * millisecond}
	}
	e.plan = func(t *trial) plan { return planFigure16(t, timeouts[t.series]) }
	return e
}

func planFigure16(t *trial, timeouts [2]raft.Micros) plan {
	cfg := t.config()
	broadcast := t.duration("broadcast")
	cfg.DiskWrite = broadcast * raft.Micros(t.number("disk-share")) / 100
	oneWay := (broadcast - cfg.DiskWrite) / 2
	cfg.Latency, cfg.Jitter = max(oneWay*9/10, 100), oneWay/5
	cfg.Heartbeat = timeouts[0] / 2
	cfg.Start = &sim.Start{Servers: make([]sim.ServerStart, cfg.Servers)}
	for i := range cfg.Start.Servers {
		// With four different lengths among the followers, only the two longest logs can win three votes.
		length := cfg.Servers - i
		if t.chosen("logs") == "equal" {
			length = cfg.Servers
		}
		s := &cfg.Start.Servers[i]
		s.HardState.CurrentTerm = 1
		for index := range raft.Index(length) {
			s.Log = append(s.Log, raft.Entry{Index: index + 1, Term: 1, Kind: raft.NoOp})
		}
	}
	gauge := &failover{followers: cfg.Servers - 2}
	return plan{cfg, func(d *driver) {
		d.elect(1)
		for follower := raft.NodeID(2); int(follower) <= cfg.Servers; follower++ {
			d.do(sim.Action{Do: "cut", From: follower, To: 1}) // a leader that gets no replies can't repair the logs
		}
		d.wait(2 * broadcast)
		d.do(sim.Action{Do: "configure", ElectionTimeout: &timeouts})
		d.do(sim.Action{Do: "beat", Server: 1})
		d.wait(t.within(cfg.Heartbeat))
		d.do(sim.Action{Do: "crash", Server: 1})
		d.await(electionLimit, gauge.done)
	}, gauge}
}

func figure16TopFindings(r *Result) []Phrase {
	return []Phrase{
		phrase("figure16-top.result.none", "median", r.median("150-150", 0)),
		phrase("figure16-top.result.little", "median", r.median("150-155", 0)),
		phrase("figure16-top.result.more", "worst", r.group("150-200", 0).Percentile(100)),
	}
}

func figure16BottomFindings(r *Result) []Phrase {
	shortest := r.group("12-24", 0)
	return []Phrase{
		phrase("figure16-bottom.result.shortest", "mean", shortest.Average(), "worst", shortest.Percentile(100)),
		phrase("figure16-bottom.result.usual", "mean", r.group("150-300", 0).Average()),
	}
}
