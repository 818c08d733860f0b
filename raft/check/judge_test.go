package check_test

import (
	"encoding/json"
	"fmt"
	"time"

	"raftplayground/raft"
	"raftplayground/raft/check"
	"raftplayground/raft/sim"
)

// Expensive checks are only made for some of the schedules. The seed selects them, so that a single failed schedule can be
// repeated.
const (
	cloneEvery   = 5
	replayEvery  = 5
	secondEvery  = 3 // checks the history with porcupine; check.All is always used
	lawlessEvery = 10
)

// failure is a violated property or one of the conditions below.
type failure struct {
	promise string
	detail  string
}

const (
	cloneEqual          = "a clone made half-way ends in the same state"
	replayEqual         = "a replay ends in the same state"
	historyLinearizable = "some order of the operations explains what the clients were told"
	recovery            = "a cluster in peace elects a leader and applies a new write"
)

func (f *failure) String() string { return f.promise + ": " + f.detail }

func isProperty(promise string) bool {
	return promise != cloneEqual && promise != replayEqual && promise != historyLinearizable && promise != recovery
}

// judge returns the first violated condition, or nil: no safety property is violated, the history is linearizable, a clone and a
// replay end in the same state, and after the faults have ended the cluster elects a leader and applies a new write.
//
// Raft depends on its disks and its rules. After a disk was lost or a safety rule was broken, only the properties of single
// servers and the equality of clone and replay are required.
func (s *schedule) judge() *failure {
	if s.clone != nil && s.clone.Hash() != s.c.Hash() {
		return &failure{promise: cloneEqual}
	}
	s.clone = nil
	if s.checkAll || s.seed%replayEvery == 1 || s.unsafe {
		if _, err := s.c.Scenario(s.accepted).Run(nil); err != nil {
			return &failure{replayEqual, err.Error()}
		}
	}
	var stuck *failure
	if !s.excused && s.fell.Property == "" {
		stuck = s.recovers()
	}
	switch {
	case s.fell.Property != "" && !s.fell.excused:
		return &failure{s.fell.Property, fmt.Sprintf("%+v", s.fell.Violation)}
	case s.excused:
		return nil
	case s.checkAll || s.seed%secondEvery == 0:
		switch verdict, v := s.history.Verify(time.Minute); verdict {
		case check.NotLinearizable:
			return &failure{historyLinearizable, v.Detail}
		case check.Unknown:
			return &failure{historyLinearizable, "unknown: porcupine timed out"}
		case check.Linearizable:
		}
	}
	return stuck
}

// recoveryTime is the cluster time within which a cluster without faults must elect a leader and apply a new write on all members. Up to
// four seconds of it may be needed to finish earlier operations that occupy all clients.
const recoveryTime raft.Micros = 10_000_000

// recovers ends all faults and expects a new write to succeed. The client retries if it gives up or its session has expired.
func (s *schedule) recovers() *failure {
	s.pacify()
	value := "in peace"
	for end, failed := s.c.Now()+recoveryTime, -1; s.c.Now() < end; s.c.RunUntil(s.c.Now() + 100_000) {
		if failed != s.expired+s.unknown && s.try(sim.Action{At: s.c.Now(), Do: "write", Key: "new", Value: &value}) {
			failed = s.expired + s.unknown
		}
		if failed >= 0 && s.lacks("new", value) == "" {
			return nil
		}
	}
	return &failure{recovery, s.lacks("new", value)}
}

// pacify ends all faults. It switches on CheckQuorum, because servers that don't know of their removal would otherwise disturb
// the cluster forever (dissertation §4.2.3).
func (s *schedule) pacify() {
	none, calm, fast, exact, idle, on, off := 0.0, raft.Micros(0), raft.Micros(1_000), 1.0, 0, true, false
	do := []sim.Action{{Do: "manual", On: &off}, {Do: "workload", Clients: &idle}, {Do: "healAll"},
		{Do: "network", Loss: &none, Duplicate: &none, Reorder: &none, Jitter: &calm}}
	for _, link := range s.c.StateWithoutHash().Links {
		do = append(do, sim.Action{Do: "network", From: link.From, To: link.To})
	}
	for _, rule := range harmless {
		do = append(do, sim.Action{Do: "mend", Rule: rule})
	}
	if s.changed {
		do = append(do, sim.Action{Do: "configure", PreVote: &on, CheckQuorum: &on})
	}
	for i := range s.servers {
		id := raft.NodeID(i + 1)
		if s.c.StateWithoutHash().Servers[i].Former > 0 {
			do = append(do, sim.Action{Do: "wipe", Server: id})
		}
		if s.c.StateWithoutHash().Servers[i].Options != nil {
			do = append(do, sim.Action{Do: "configure", Server: id})
		}
		do = append(do, sim.Action{Do: "disk", Server: id, Write: &fast}, sim.Action{Do: "drift", Server: id, Rate: &exact},
			sim.Action{Do: "restart", Server: id}, sim.Action{Do: "thaw", Server: id})
	}
	for _, a := range do {
		a.At = s.c.Now()
		s.try(a) // refused if there is nothing to repair
	}
}

// lacks says what is missing until the leader and all members have applied a write; "" if nothing is.
func (s *schedule) lacks(key, value string) string {
	state := s.c.StateWithoutHash()
	for _, leader := range state.Servers {
		if leader.Role != raft.Leader.String() || leader.Machine[key] != value {
			continue
		}
		for member := range leader.Peers {
			if state.Servers[member-1].Machine[key] != value {
				return fmt.Sprintf("%d µs of peace, and %v has not applied the new write", recoveryTime, member)
			}
		}
		return ""
	}
	return fmt.Sprintf("%d µs of peace, and no leader has applied the new write", recoveryTime)
}

func text(s sim.Scenario) string {
	b, err := json.Marshal(s)
	if err != nil {
		return err.Error()
	}
	return string(b)
}
