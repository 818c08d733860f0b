package sim_test

import (
	"fmt"
	"slices"
	"testing"

	"raftplayground/raft"
	"raftplayground/raft/random"
	"raftplayground/raft/sim"
)

// Ten writes at one instant are ten writes, although there are only nine clients. The tenth starts when the first client is free.
func TestTenWritesAtOnce(t *testing.T) {
	b := newBox(t, nil)
	b.leader(firstLeader)
	for i := range 10 {
		b.write("x", fmt.Sprint(i+1), raft.None)
	}
	if line := b.Waiting(); len(line) != 1 || line[0] != (sim.WaitingState{ID: 10, Op: "write", Key: "x", Value: "10"}) {
		t.Fatalf("in line: %+v", line)
	}
	if waiting := b.clientEvents("waiting", 0); len(waiting) != 1 || waiting[0].ID != 10 || waiting[0].Value != "10" || waiting[0].Client != "" {
		t.Errorf("%+v", waiting)
	}
	s := b.until("ten answers", 2_000_000, func(s sim.State) bool {
		return len(s.Operations) == 10 && !slices.ContainsFunc(s.Operations, func(o sim.Operation) bool { return o.Outcome != sim.OutcomeOK })
	})
	if len(s.Waiting) > 0 {
		t.Errorf("still in line: %+v", s.Waiting)
	}
	committed := map[string]bool{}
	for _, e := range leaderOf(s).Log[:leaderOf(s).CommitIndex] {
		committed[string(e.Data)] = e.Kind == raft.Normal
	}
	if len(committed) != 11 { // the leader's own entry is the eleventh
		t.Errorf("%d entries are committed", len(committed))
	}
	first, last := b.clientEvents("return", 0)[0], b.clientEvents("invoke", 0)[9]
	if last.ID != 10 || last.At != first.At || last.Client != first.Client {
		t.Errorf("the tenth write began with %+v, after %+v", last, first)
	}
}

func TestLineHasLimit(t *testing.T) {
	b := newBox(t, nil)
	for i := range 109 {
		b.write("x", fmt.Sprint(i), raft.None)
	}
	value := "1"
	b.refused(sim.CodeImpossible, "100 operations are already queued", sim.Action{Do: "write", Key: "x", Value: &value})
	b.refused(sim.CodeImpossible, "100 operations are already queued", sim.Action{Do: "read", Key: "x"})
	b.until("an empty line", 10_000_000, func(s sim.State) bool { return len(s.Waiting) == 0 })
	b.write("x", "1", raft.None)
}

// In manual mode a client becomes free by what the user picks. The next operation starts at once, and its request waits to be
// picked.
func TestLineInManualMode(t *testing.T) {
	b := newBox(t, nil)
	b.leader(firstLeader)
	b.manual(true)
	for i := range 11 {
		b.write("x", fmt.Sprint(i+1), raft.None)
	}
	b.RunUntil(b.Now() + 5_000_000)
	if line := b.Waiting(); len(line) != 2 {
		t.Fatalf("in line: %+v", line)
	}
	for range 5 { // it gives up after trying every server
		b.wake(4)
	}
	invoked := b.clientEvents("invoke", 0)
	if last := invoked[len(invoked)-1]; len(invoked) != 10 || last.ID != 10 || last.Client != "C4" || b.last().Type != sim.ClientRequest {
		t.Fatalf("after wake C4: %+v", last)
	}
	b.manual(false)
	b.until("an empty line", 1_000_000, func(s sim.State) bool { return len(s.Waiting) == 0 })
}

// A workload that takes over all clients must not keep what already waits from its turn.
func TestLineUnderWorkload(t *testing.T) {
	b := newBox(t, nil)
	b.leader(firstLeader)
	for i := range 20 {
		b.write("mine", fmt.Sprint(i+1), raft.None)
	}
	b.do(workload(9, 1000, 0))
	value := "21"
	b.refused(sim.CodeImpossible, "workload", sim.Action{Do: "write", Key: "mine", Value: &value})
	b.until("an empty line", 1_000_000, func(s sim.State) bool { return len(s.Waiting) == 0 })
	var mine []uint64
	for _, op := range b.clientEvents("invoke", 0) {
		if op.Key == "mine" {
			mine = append(mine, op.ID)
			if op.Workload {
				t.Errorf("%+v is marked as the workload's", op)
			}
		}
	}
	if len(mine) != 20 || !slices.IsSorted(mine) {
		t.Errorf("the order is %v", mine)
	}
}

// A smaller workload frees clients that have nothing to do: the line must not wait for their next operation to end.
func TestSmallerWorkloadFreesClients(t *testing.T) {
	b := newBox(t, nil)
	b.leader(firstLeader)
	b.do(workload(8, 0.001, 0))
	b.until("idle clients", 1_000_000, func(s sim.State) bool { return len(s.Operations) > 0 && s.Operations[0].Outcome != "" })
	b.write("mine", "1", raft.None)
	b.write("mine", "2", raft.None)
	if line := b.Waiting(); len(line) != 1 {
		t.Fatalf("in line: %+v", line)
	}
	b.stopWorkload()
	if line := b.Waiting(); len(line) > 0 {
		t.Errorf("still in line: %+v", line)
	}
}

// Random runs with many writes, faults, manual mode and changing workloads: nothing waits while a client could start it, and
// nothing is lost, overtaken or done twice. A clone and a replay come to the same state.
func TestLineIsNeitherLostNorStuck(t *testing.T) {
	waited := 0
	for seed := range uint64(12) {
		b := newBox(t, func(c *sim.Config) { c.Seed, c.Sessions = seed, int(seed%3) })
		chance := random.Source(seed)
		var actions []sim.Action
		asked := 0
		for range 300 {
			a := someAction(&chance, b.Cluster)
			switch {
			case chance.Happens(0.03):
				a = workload(int(chance.Between(0, 9)), 20, 0.5)
			case chance.Happens(0.03):
				on := chance.Happens(0.4)
				a = sim.Action{Do: "manual", On: &on}
			case chance.Happens(0.1):
				a = sim.Action{Do: "wake", Client: sim.Client(uint64(chance.Between(1, 9)))}
			case a.Do == "wipe": // may violate a property
				a.Do = "crash"
			}
			a.At = max(a.At, b.Now())
			if b.Do(a) != nil {
				continue
			}
			actions = append(actions, a)
			if a.Do == "write" {
				asked++
			}
			if b.HasIdleClient() && len(b.Waiting()) > 0 {
				t.Fatalf("seed %d: something waits after %+v, although a client is idle", seed, a)
			}
			if chance.Happens(0.05) {
				b.Cluster = b.Clone(func(e *sim.Event) { b.events = append(b.events, string(e.AppendJSON(nil))) })
			}
		}
		if s, err := b.Scenario(actions).Run(nil); err != nil {
			t.Fatalf("seed %d: a replay ends at %d: %v", seed, s.Now(), err)
		}
		off, none := false, 0
		_ = b.Do(sim.Action{At: b.Now(), Do: "manual", On: &off}) // refused if it is off
		_ = b.Do(sim.Action{At: b.Now(), Do: "workload", Clients: &none})
		for end := b.Now() + 60_000_000; !b.HasIdleClient() && b.Now() < end; {
			b.RunUntil(b.Now() + 500_000)
		}
		if line := b.Waiting(); len(line) > 0 {
			t.Fatalf("seed %d: still in line: %+v", seed, line)
		}
		var mine []uint64
		for _, op := range b.clientEvents("invoke", 0) {
			if !op.Workload {
				mine = append(mine, op.ID)
			}
		}
		if len(mine) != asked || !slices.IsSorted(mine) || len(slices.Compact(mine)) != asked {
			t.Fatalf("seed %d: %d writes, but these operations began: %v", seed, asked, mine)
		}
		waited += len(b.clientEvents("waiting", 0))
	}
	if waited < 200 {
		t.Errorf("only %d operations had to wait", waited)
	}
}
