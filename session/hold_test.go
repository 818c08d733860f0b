package session

import (
	"testing"
	"time"

	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// lingers returns how long the 5 ms after a cluster time took on the wall.
func (s *spectator) lingers(at raft.Micros) time.Duration { return s.wall(at + 5_000).Sub(s.wall(at)) }

func TestAutoSpeedHoldsWhenAnEntryIsOverwritten(t *testing.T) {
	paced(t, 7, func(s *spectator) {
		for _, command := range []string{
			`{"do":"timeout","server":"S1"}`, `{"do":"partition","groups":[["S1","S2"],["S3","S4","S5"]]}`,
			`{"do":"write","key":"x","value":"1","to":"S1"}`, `{"do":"healAll"}`,
		} {
			mustDo(s.t, s.session, command)
			s.watchFor(20 * time.Second)
		}
		if took := s.lingers(s.first["truncate"]); took < 2*time.Second || took > 2*holdTime {
			s.t.Errorf("the overwritten entry is shown for %v", took)
		}
		if took := s.lingers(s.first["return"]); took > time.Second {
			s.t.Errorf("the reply to the client is shown for %v", took)
		}
	})
}

func TestAutoSpeedHoldsOnASplitVote(t *testing.T) {
	paced(t, 7, func(s *spectator) {
		for _, server := range []string{"S1", "S2", "S3", "S4", "S5"} {
			mustDo(s.t, s.session, `{"do":"timeout","server":"`+server+`"}`)
		}
		s.watchFor(10 * time.Second)
		var counted raft.Micros
		for _, f := range s.flights[:5*4*2] {
			counted = max(counted, f.ends)
		}
		if took := s.lingers(counted); took < 2*time.Second {
			s.t.Errorf("the split vote is shown for %v", took)
		}
	})
}

func TestHoldOnAWriteToAnOldLeader(t *testing.T) {
	for _, algorithm := range []sim.Algorithm{sim.Raft, sim.MultiPaxos} {
		for to, wantHold := range map[raft.NodeID]bool{1: true, 3: false} {
			value := "1"
			run := sim.Scenario{Version: 1, Seed: 7, Servers: 5, Config: sim.DefaultConfig(), Until: 300_000, Actions: []sim.Action{
				{Do: "timeout", Server: 1},
				{At: 100_000, Do: "partition", Groups: [][]raft.NodeID{{1, 2}, {3, 4, 5}}},
				{At: 130_000, Do: "timeout", Server: 3},
				{At: 250_000, Do: "write", Key: "x", Value: &value, To: to},
			}}
			run.Config.Algorithm = algorithm
			var h hold
			if _, err := run.Run(h.observe); err != nil {
				t.Fatal(err)
			}
			if held := h.used == strandedWrite && h.at > 250_000; held != wantHold {
				t.Errorf("%v, write to %v: held = %v, want %v", algorithm, to, held, wantHold)
			}
		}
	}
}

func TestHoldOnAStepDownUnlessTheElectionWasRequested(t *testing.T) {
	for wantHold, action := range map[bool]sim.Action{
		false: {At: 100_000, Do: "timeout", Server: 2},
		true:  {At: 100_000, Do: "cut", From: 1, To: 2},
	} {
		run := sim.Scenario{Version: 1, Seed: 7, Servers: 5, Config: sim.DefaultConfig(), Until: 600_000,
			Actions: []sim.Action{{Do: "timeout", Server: 1}, action}}
		var h hold
		if _, err := run.Run(h.observe); err != nil {
			t.Fatal(err)
		}
		if held := h.used&steppedDown != 0; held != wantHold {
			t.Errorf("after %s: held = %v, want %v", action.Do, held, wantHold)
		}
	}
}
