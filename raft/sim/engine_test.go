package sim_test

import (
	"encoding/json"
	"testing"

	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// engines returns a run with the first and with the current engine.
func engines(t *testing.T, scenario string) (first, current sim.Scenario) {
	t.Helper()
	current, err := sim.ParseScenario([]byte(scenario))
	if err != nil {
		t.Fatal(err)
	}
	first = current
	first.Engine = 1
	return first, current
}

// Runs name their engine. One that names none and has a hash was recorded with the first; without a hash it is new.
func TestRunsNameTheirEngine(t *testing.T) {
	const run = `{"version":1,"seed":7,"servers":3,"until":2000000,"actions":[{"at":600000,"do":"disk","server":"S1","write":900000}]`
	first, current := engines(t, run+"}")
	for _, s := range []sim.Scenario{first, current} {
		c, err := s.Run(nil)
		if err != nil {
			t.Fatal(err)
		}
		text, err := json.Marshal(c.Scenario(s.Actions))
		if err != nil {
			t.Fatal(err)
		}
		again, err := sim.ParseScenario(text)
		if err == nil {
			_, err = again.Run(nil)
		}
		if err != nil || again.Engine != s.Engine {
			t.Errorf("engine %d, want %d: %v", again.Engine, s.Engine, err)
		}
		unnamed, err := sim.ParseScenario([]byte(run + `,"hash":"` + c.Hash() + `"}`))
		if err != nil || unnamed.Engine != 1 {
			t.Errorf("with a hash it is of engine %d: %v", unnamed.Engine, err)
		}
	}
}

// Under steady writes a follower that waits for a snapshot gets one whole, and then the entries or snapshots after it. With the
// first engine each snapshot is given up for a newer one.
func TestSnapshotsThatHaveBegunAreSentToTheirEnd(t *testing.T) {
	first, current := engines(t, `{"version":1,"seed":1,"servers":3,"until":12000000,"actions":[
		{"at":0,"do":"configure","snapshotEvery":5,"snapshotChunk":64},
		{"at":500000,"do":"crash","server":"S3"},
		{"at":500000,"do":"workload","clients":9,"rate":80,"keys":26},
		{"at":3000000,"do":"restart","server":"S3"},
		{"at":10000000,"do":"workload","clients":0}]}`)
	for _, s := range []sim.Scenario{first, current} {
		installed, reached := 0, raft.Index(0)
		c, err := s.Run(func(e *sim.Event) {
			if e.Kind == sim.Installed && e.Server == 3 && e.At < 10_000_000 {
				installed, reached = installed+1, e.Fact.Index
			}
		})
		if err != nil {
			t.Fatal(err)
		}
		if s.Engine == 1 {
			if installed != 0 {
				t.Errorf("engine 1: %d installed", installed)
			}
			continue
		}
		t.Logf("%d installed, up to entry %d of %d", installed, reached, c.LastIndex())
		if installed < 10 || reached+100 < c.LastIndex() {
			t.Errorf("%d installed, up to entry %d of %d", installed, reached, c.LastIndex())
		}
		if state := c.State(); state.Servers[2].CommitIndex != c.LastIndex() {
			t.Errorf("S3 has committed %d of %d at the end", state.Servers[2].CommitIndex, c.LastIndex())
		}
	}
}

// A disk that is made fast serves what waits for it at its new pace. At most the write that has begun is slow.
func TestADiskMadeFastServesItsQueueFast(t *testing.T) {
	first, current := engines(t, `{"version":1,"seed":1,"servers":3,"until":9000000,"actions":[
		{"at":1000000,"do":"disk","server":"S1","write":1000000},
		{"at":1000000,"do":"disk","server":"S2","write":1000000},
		{"at":1000000,"do":"disk","server":"S3","write":1000000},
		{"at":1000000,"do":"workload","clients":5,"rate":50},
		{"at":3000000,"do":"workload","clients":0},
		{"at":3000000,"do":"disk","server":"S1","write":1000},
		{"at":3000000,"do":"disk","server":"S2","write":1000},
		{"at":3000000,"do":"disk","server":"S3","write":1000}]}`)
	for _, s := range []sim.Scenario{first, current} {
		slow := 0
		if _, err := s.Run(func(e *sim.Event) {
			if e.Kind == sim.Persisted && e.At > 4_000_000 {
				slow++
			}
		}); err != nil {
			t.Fatal(err)
		}
		if (slow > 0) != (s.Engine == 1) {
			t.Errorf("engine %d: %d writes end after more than a second", s.Engine, slow)
		}
	}
}

// joinMoments cover the time between two quorum checks.
func joinMoments() (all []raft.Micros) {
	for at := raft.Micros(1_000_000); at < 1_150_000; at += 10_000 {
		all = append(all, at)
	}
	return all
}

// stepDownAfterJoin grows a cluster with CheckQuorum from one voter to two. It returns how long the leader lasts after
// that, or raft.Never. more are further actions at the same moment.
func stepDownAfterJoin(t *testing.T, engine sim.Engine, at raft.Micros, more ...sim.Action) raft.Micros {
	t.Helper()
	b := newBox(t, func(c *sim.Config) {
		c.Engine = engine
		c.Servers = 1
		c.CheckQuorum = true
	})
	b.RunUntil(at)
	b.do(sim.Action{Do: sim.DoAddServer, Server: 2})
	for _, a := range more {
		b.do(a)
	}
	for b.Now() < at+1_000_000 {
		b.RunUntil(b.Now() + 1_000)
		if b.State().Servers[0].Role != raft.Leader.String() {
			return b.Now() - at
		}
	}
	return raft.Never
}

func TestAddedVoterDoesNotDeposeTheLeader(t *testing.T) {
	deposedEarlier := 0
	for _, at := range joinMoments() {
		if lasted := stepDownAfterJoin(t, 5, at); lasted != raft.Never {
			t.Errorf("added at %d µs: the leader stepped down after %d µs", at, lasted)
		}
		if stepDownAfterJoin(t, 4, at) != raft.Never {
			deposedEarlier++
		}
	}
	if deposedEarlier == 0 {
		t.Error("engine 4 must keep its behavior, but it never lost the leader")
	}
}

func TestAddedVoterThatNeverAnswersDeposesTheLeaderOneCheckLater(t *testing.T) {
	crash, interval := sim.Action{Do: sim.DoCrash, Server: 2}, sim.DefaultConfig().ElectionTimeout[0]
	for _, at := range joinMoments() {
		earlier, now := stepDownAfterJoin(t, 4, at, crash), stepDownAfterJoin(t, 5, at, crash)
		if earlier > interval || now != earlier+interval {
			t.Errorf("added at %d µs: the leader lasted %d µs with engine 4, and %d µs with engine 5", at, earlier, now)
		}
	}
}
