package sim

import (
	"testing"

	"raftplayground/raft"
	"raftplayground/raft/random"
)

// The running totals behind Backlog match a count of what is waiting, also in a clone.
func TestBacklogMatchesWhatWaits(t *testing.T) {
	var inFlight, onDisks, inInboxes int
	for seed := range uint64(40) {
		cfg, chance := DefaultConfig(), random.Source(seed)
		if cfg.Seed = seed; seed%2 == 0 {
			cfg.Algorithm = MultiPaxos
		} else {
			cfg.SnapshotEvery = 3
		}
		c, err := New(cfg, nil)
		if err != nil {
			t.Fatal(err)
		}
		server := func() raft.NodeID { return raft.NodeID(chance.Between(1, 5)) }
		for range 300 {
			actions := []Action{
				{Do: DoWrite, Key: "x", Value: new("1")}, {Do: DoWrite, Key: "y", Value: new("22")}, {Do: DoHealAll},
				{Do: DoCut, From: server(), To: server()}, {Do: DoDuplicate, Message: c.net.lastID}, {Do: DoDrop, Message: c.net.lastID},
				{Do: DoCrash, Server: server()}, {Do: DoRestart, Server: server()}, {Do: DoRestart, Server: server()},
				{Do: DoFreeze, Server: server()}, {Do: DoThaw, Server: server()}, {Do: DoThaw, Server: server()},
				{Do: DoDisk, Server: server(), Write: new(raft.Micros(chance.Between(0, 40_000))), Flush: true},
			}
			a := actions[chance.Between(0, int64(len(actions)-1))]
			a.At = c.Now() + raft.Micros(chance.Between(0, 30_000))
			_ = c.Do(a) // many are impossible
			c = c.Clone(nil)
			before := inFlight + onDisks + inInboxes
			for _, m := range c.net.flights {
				inFlight += m.payload()
			}
			for _, s := range c.servers {
				for i := range s.disk.writes {
					onDisks += saveSize(&s.disk.writes[i])
				}
				for i := 0; s.frozen() && i < len(s.stall.arrivals); i++ {
					inInboxes += s.stall.arrivals[i].message.payload()
				}
			}
			if want := inFlight + onDisks + inInboxes - before; c.Backlog() != want {
				t.Fatalf("seed %d, after %+v: the backlog is %d, want %d", seed, a, c.Backlog(), want)
			}
		}
	}
	if inFlight == 0 || onDisks == 0 || inInboxes == 0 {
		t.Errorf("bytes seen: %d in flight, %d on disks, %d in inboxes", inFlight, onDisks, inInboxes)
	}
}
