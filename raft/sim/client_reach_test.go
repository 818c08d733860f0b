package sim_test

import (
	"slices"
	"testing"

	"raftplayground/raft"
	"raftplayground/raft/random"
	"raftplayground/raft/sim"
)

// strandedWrites cuts off or crashes a random minority, usually with the leader in it, and waits until the majority has a
// leader. Then it writes once to each server. It returns how many of those writes fail, and whether the leader was stable.
func strandedWrites(t *testing.T, engine sim.Engine, seed uint64) (failed int, stable bool) {
	dice := random.Source(seed)
	servers := int(dice.Between(3, sim.MaxServers))
	b := newBox(t, func(c *sim.Config) {
		c.Engine, c.Seed, c.Servers = engine, seed, servers
		c.ClientTimeout = []raft.Micros{0, 0, 1_000_000, 3_000_000}[dice.Between(0, 3)]
		if dice.Happens(0.25) {
			c.Algorithm = sim.MultiPaxos
		} else {
			c.PreVote, c.CheckQuorum = dice.Happens(0.5), dice.Happens(0.3)
		}
	})
	b.RunUntil(2_000_000)
	var minority []raft.NodeID
	if dice.Happens(0.8) {
		minority = append(minority, leaderOf(b.State()).Server)
	}
	for size := int(dice.Between(1, int64(servers-1)/2)); len(minority) < size; {
		if id := raft.NodeID(dice.Between(1, int64(servers))); !slices.Contains(minority, id) {
			minority = append(minority, id)
		}
	}
	b.do(sim.Action{Do: sim.DoPartition, Groups: [][]raft.NodeID{minority}})
	for _, id := range minority {
		if dice.Happens(0.2) {
			b.do(sim.Action{Do: sim.DoCrash, Server: id})
		}
	}
	b.RunUntil(4_000_000)
	majority := func() sim.State {
		s := b.State()
		s.Servers = slices.DeleteFunc(s.Servers, func(s sim.ServerState) bool { return slices.Contains(minority, s.Server) })
		return s
	}
	leader := leaderOf(majority())
	for id := range raft.NodeID(servers) {
		b.write("x", "1", id+1)
	}
	for slices.ContainsFunc(b.State().Operations, func(op sim.Operation) bool { return op.Outcome == "" }) {
		b.RunUntil(b.Now() + 500_000)
	}
	end := majority()
	for _, op := range end.Operations {
		if op.Outcome != sim.OutcomeOK {
			failed++
		}
	}
	last := leaderOf(end)
	return failed, leader != nil && last != nil && last.CurrentTerm == leader.CurrentTerm
}

// While a majority has a stable leader, every write succeeds, whichever server its client asks first. Engine 3 shows that the
// test can fail.
func TestWritesSucceedWhileAMajorityHasALeader(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a large sample")
	}
	const seeds = 100
	tested, strandedBefore := 0, 0
	for seed := range uint64(seeds) {
		if failed, stable := strandedWrites(t, sim.EngineVersion, seed); stable {
			tested++
			if failed > 0 {
				t.Errorf("seed %d: %d writes failed", seed, failed)
			}
		}
		if failed, stable := strandedWrites(t, 3, seed); stable && failed > 0 {
			strandedBefore++
		}
	}
	t.Logf("%d runs had a stable leader; with engine 3, writes failed in %d", tested, strandedBefore)
	if tested < seeds*9/10 || strandedBefore == 0 {
		t.Error("the runs don't test the property")
	}
}

func TestClientGivesUpOnlyAfterTryingEveryServer(t *testing.T) {
	b := newBox(t, func(c *sim.Config) { c.ClientTimeout = 2_000_000 })
	for id := range raft.NodeID(5) {
		b.do(sim.Action{Do: sim.DoCrash, Server: id + 1})
	}
	b.write("x", "1", 3)
	b.RunUntil(20_000_000)
	if op := b.State().Operations[0]; op.Outcome != sim.OutcomeUnknown || op.Returned != 10_000_000 || len(b.asked(0)) != 5 {
		t.Errorf("%+v, after asking %v", op, b.asked(0))
	}
}

func TestPinnedWriteStaysWithTheOldLeader(t *testing.T) {
	for _, heals := range []bool{false, true} {
		b := newBox(t, nil)
		old := b.leader(firstLeader).Server
		b.do(sim.Action{Do: sim.DoPartition, Groups: [][]raft.NodeID{{old}}})
		b.RunUntil(b.Now() + 1_000_000)
		since := len(b.events)
		b.do(sim.Action{Do: sim.DoWrite, Key: "x", Value: new("1"), To: old, Pinned: true})
		b.RunUntil(b.Now() + 1_000_000)
		if heals {
			b.do(sim.Action{Do: sim.DoHealAll})
		}
		b.RunUntil(b.Now() + 3_000_000)
		s := b.State()
		op, asked := s.Operations[0], b.asked(since)
		if len(asked) != 1 || asked[old.String()] != 1 || op.Outcome != sim.OutcomeUnknown || (op.Returned-op.Invoked < sim.OperationTimeout) != heals {
			t.Errorf("heals: %v: %+v, after asking %v", heals, op, asked)
		}

		// The pin applies to one operation.
		b.write("y", "2", old)
		b.RunUntil(b.Now() + 1_000_000)
		if op := b.State().Operations[1]; op.Outcome != sim.OutcomeOK {
			t.Errorf("heals: %v: the next write: %+v", heals, op)
		}
		if err := b.Do(sim.Action{At: b.Now(), Do: sim.DoWrite, Key: "x", Value: new("1"), Pinned: true}); err == nil {
			t.Error("a write was pinned to no server")
		}
	}
}
