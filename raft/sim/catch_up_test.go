package sim_test

import (
	"fmt"
	"strings"
	"testing"

	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// A lag is a way for S3 to fall behind while it is down.
type lag struct {
	name     string
	config   string
	writes   int
	snapshot bool
	// multiplied is true if engine 2 needed more than linearly many messages.
	multiplied bool
}

// The messages that a server needs to catch up grow no faster than the data that it missed.
func TestCatchingUpTakesLinearlyManyMessages(t *testing.T) {
	if testing.Short() {
		t.Skip("replicates thousands of entries for each seed")
	}
	const factor, seeds = 4, 8
	for _, l := range []lag{
		{name: "entries", config: `"maxBatch":2,"maxInFlight":16`, writes: 100},
		{name: "entries with the default limits", config: `"maxBatch":0`, writes: 640, multiplied: true},
		{name: "single entries", config: `"maxBatch":1`, writes: 15, multiplied: true},
		{name: "snapshot", config: `"snapshotChunk":8`, writes: 20, snapshot: true, multiplied: true},
		{name: "paxos", config: `"algorithm":"paxos"`, writes: 640, multiplied: true},
	} {
		linear := func(t *testing.T, engine sim.Engine, network string) bool {
			var few, many int
			for seed := range seeds {
				few += l.messages(t, engine, seed+1, l.writes, network)
				many += l.messages(t, engine, seed+1, factor*l.writes, network)
			}
			t.Logf("%d messages for %d writes, %d for %d", few/seeds, l.writes, many/seeds, factor*l.writes)
			return many <= few*factor*3/2
		}
		for name, network := range map[string]string{
			"lossless": `"duplicate":0`, "duplicating": `"duplicate":0.3`, "duplicating and reordering": `"duplicate":0.3,"reorder":0.1`,
		} {
			t.Run(l.name+"/"+name, func(t *testing.T) {
				if !linear(t, sim.EngineVersion, network) {
					t.Error("the messages grow faster than the data")
				}
			})
		}
		if l.multiplied {
			t.Run(l.name+"/engine 2", func(t *testing.T) {
				if linear(t, 2, `"duplicate":0`) {
					t.Error("runs of engine 2 have changed their course")
				}
			})
		}
	}
}

// messages counts what is sent to and from S3 between its restart and the moment when it has caught up.
func (l lag) messages(t *testing.T, engine sim.Engine, seed, writes int, network string) int {
	t.Helper()
	var actions strings.Builder
	at := raft.Micros(200_000)
	for i := range writes {
		fmt.Fprintf(&actions, `{"at":%d,"do":"write","key":"k%d","value":"1"},`, at, i%100)
		at += 60_000
	}
	at += 500_000
	if l.snapshot {
		fmt.Fprintf(&actions, `{"at":%d,"do":"snapshot","server":"S1"},`, at-100_000)
	}
	run, err := sim.ParseScenario(fmt.Appendf(nil, `{"version":1,"engine":%d,"seed":%d,"servers":3,"config":{"latency":10000,%s},
		"actions":[{"at":0,"do":"timeout","server":"S1"},{"at":100000,"do":"crash","server":"S3"},%s
		{"at":%[5]d,"do":"network",%[6]s},{"at":%[5]d,"do":"restart","server":"S3"}],"until":%[5]d}`,
		engine, seed, l.config, &actions, at, network))
	if err != nil {
		t.Fatal(err)
	}
	sent := 0
	c, err := run.Run(func(e *sim.Event) {
		if e.Kind == sim.Sent && e.At >= at && (e.Message.From == 3 || e.Message.To == 3) {
			sent++
		}
	})
	if err != nil {
		t.Fatal(err)
	}
	for c.StateWithoutHash().Servers[2].CommitIndex < raft.Index(writes) {
		if c.Now() > at+60_000_000 {
			t.Fatalf("seed %d: S3 hasn't caught up with %d writes after a minute", seed, writes)
		}
		c.RunUntil(c.Now() + 20_000)
	}
	return sent
}
