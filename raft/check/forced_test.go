package check_test

import (
	"testing"

	"raftplayground/raft/check"
	"raftplayground/raft/sim"
)

// S3 has missed the writes, and the first forced cluster gives them up. The second one has them in S2's snapshot.
func TestForcingTwiceIsNoViolation(t *testing.T) {
	run, err := sim.ParseScenario([]byte(`{"version": 1, "engine": 2, "seed": 8, "servers": 3, "until": 2000000, "actions": [
		{"at": 400000, "do": "crash", "server": "S3"},
		{"at": 400000, "do": "write", "key": "x", "value": "1", "to": "S1"}, {"at": 400000, "do": "write", "key": "x", "value": "2", "to": "S1"},
		{"at": 600000, "do": "snapshot", "server": "S2"},
		{"at": 700000, "do": "force", "server": "S3", "lose": true}, {"at": 700000, "do": "force", "server": "S2", "lose": true}]}`))
	if err != nil {
		t.Fatal(err)
	}
	c, err := sim.New(run.Begin(), func(e *sim.Event) {
		if e.Violation != nil {
			t.Error(e.Violation.Detail)
		}
	}, check.All())
	if err != nil {
		t.Fatal(err)
	}
	for _, a := range run.Actions {
		if err := c.Do(a); err != nil {
			t.Fatal(err)
		}
	}
	c.RunUntil(run.Until)
	if status, _ := c.StatusOf(2); status.LastApplied < 5 {
		t.Errorf("S2 has applied only %d entries", status.LastApplied)
	}
}
