package sim_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// slowSync returns a cluster whose leader has just begun a write that takes this long.
func slowSync(t *testing.T, change func(*sim.Config), write raft.Micros) (*box, sim.ServerState) {
	b := newBox(t, change)
	leader := b.leader(firstLeader)
	b.RunUntil(b.Now() + 200_000)
	b.disk(leader.Server, write)
	b.write("x", "1", leader.Server)
	b.until("the write", 100_000, func(sim.State) bool { return b.PendingWrites() > 0 })
	return b, leader
}

func waitForDisk(c *sim.Config) { c.WaitForDisk = true }

func TestSlowSyncCostsTheLeadershipOnlyWithWaitForDisk(t *testing.T) {
	for _, algorithm := range []sim.Algorithm{sim.Raft, sim.MultiPaxos} {
		for _, tc := range []struct {
			waits   bool
			write   raft.Micros
			deposed bool
		}{{false, 900_000, false}, {true, 100_000, false}, {true, 900_000, true}} {
			b, old := slowSync(t, func(c *sim.Config) { c.Algorithm, c.WaitForDisk = algorithm, tc.waits }, tc.write)
			if b.WaitsForDisk(old.Server) != tc.waits {
				t.Errorf("%q %+v: WaitsForDisk is %v", algorithm, tc, !tc.waits)
			}
			b.RunUntil(b.Now() + 800_000)
			if now := b.leader(firstLeader); (now.Server != old.Server) != tc.deposed {
				t.Errorf("%q %+v: %v was the leader, and now %v is", algorithm, tc, old.Server, now.Server)
			}
		}
	}
}

func TestWaitingServerIsSilentUntilItsWriteEnds(t *testing.T) {
	b, leader := slowSync(t, waitForDisk, 120_000)
	mark, end := len(b.events), b.DiskBusyUntil(leader.Server)
	b.write("y", "2", leader.Server)
	b.write("z", "3", leader.Server)
	b.drift(leader.Server, 1.1) // sets the timers again
	b.RunUntil(end)
	from, server := fmt.Sprintf(`"from":"%v"`, leader.Server), fmt.Sprintf(`"server":"%v"`, leader.Server)
	for _, words := range [][]string{{`"kind":"sent"`, from}, {`"kind":"timerFired"`, server}, {`"kind":"apply"`, server}} {
		if at := b.times(mark, words...); len(at) == 0 || at[0] != end {
			t.Errorf("%s at %v, want the first at %d", words, at, end)
		}
	}
	if got := b.DiskBusyUntil(leader.Server) - end; got != 120_000 {
		t.Errorf("the two waiting entries take %d µs, want a single write", got)
	}
}

func TestWaitForDiskCanChangeDuringAWrite(t *testing.T) {
	b, leader := slowSync(t, waitForDisk, 60_000_000)
	b.RunUntil(b.Now() + 60_000)
	mark := len(b.events)
	b.do(sim.Action{Do: "configure", Server: leader.Server, WaitForDisk: new(false)})
	if at := b.times(mark, `"kind":"timerFired"`, `"heartbeat"`); len(at) != 1 {
		t.Errorf("the overdue heartbeat timer fires at %v, want now", at)
	}
	b.RunUntil(b.Now() + 1_000_000)
	if now := b.leader(0); now.CurrentTerm != leader.CurrentTerm {
		t.Errorf("the term rose to %d", now.CurrentTerm)
	}
}

func TestWaitForDiskIsPartOfTheRun(t *testing.T) {
	plain, waiting := newBox(t, nil), newBox(t, waitForDisk)
	if plain.Hash() == waiting.Hash() {
		t.Error("the option doesn't affect the hash")
	}
	// An older version refuses the field, so only runs that use the option may have it.
	for b, want := range map[*box]bool{plain: false, waiting: true} {
		b.RunUntil(1_000_000)
		for _, value := range []any{b.Scenario(nil), b.State()} {
			if raw, _ := json.Marshal(value); strings.Contains(string(raw), `"waitForDisk":true`) != want {
				t.Errorf("with the option %v: %s", want, raw)
			}
		}
		raw, _ := json.Marshal(b.Scenario(nil))
		scenario, err := sim.ParseScenario(raw)
		if err == nil {
			_, err = scenario.Run(nil)
		}
		if err != nil {
			t.Error(err)
		}
	}
}
