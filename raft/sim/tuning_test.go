package sim_test

import (
	"slices"
	"strings"
	"testing"

	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// busyDisk returns a single server whose disk has just begun the first of four writes of 10 ms.
func busyDisk(t *testing.T, groupCommit bool) (b *box, began raft.Micros) {
	b = newBox(t, func(c *sim.Config) {
		c.Servers, c.Jitter, c.DiskWrite, c.GroupCommit = 1, 0, 10_000, groupCommit
	})
	b.leader(firstLeader)
	b.RunUntil(b.Now() + 100_000)
	for range 4 {
		b.write("x", "1", 1)
	}
	b.RunUntil(b.Now() + b.Config().Latency)
	return b, b.Now()
}

func TestGroupCommitCompletesWaitingWritesTogether(t *testing.T) {
	for groupCommit, want := range map[bool][]raft.Micros{false: {10_000, 20_000, 30_000, 40_000}, true: {10_000, 20_000, 20_000, 20_000}} {
		b, began := busyDisk(t, groupCommit)
		mark := len(b.events)
		for _, after := range []raft.Micros{0, 15_000} {
			if b.RunUntil(began + after); b.DiskBusyUntil(1) != began+want[3] {
				t.Errorf("group commit %v: after %d µs, the disk expects to take %d µs", groupCommit, after, b.DiskBusyUntil(1)-began)
			}
		}
		b.RunUntil(began + 100_000)
		got := b.times(mark, `"kind":"persisted"`)
		for i := range got {
			got[i] -= began
		}
		if !slices.Equal(got, want) {
			t.Errorf("group commit %v: the writes end after %v µs, want %v", groupCommit, got, want)
		}
	}
}

func TestInterruptedGroupCommitGivesNoFreeWrites(t *testing.T) {
	b, began := busyDisk(t, true)
	b.RunUntil(began + 15_000)
	mark := len(b.events)
	b.do(sim.Action{Do: "disk", Server: 1, Write: new(raft.Micros(2_000)), Flush: true})
	b.RunUntil(began + 30_000)
	if got, end := b.times(mark, `"kind":"persisted"`), began+17_000; !slices.Equal(got, []raft.Micros{end, end, end}) {
		t.Errorf("after a flush, the writes end at %v, want all three at %d", got, end)
	}

	b, began = busyDisk(t, true)
	b.RunUntil(began + 15_000)
	for _, do := range []string{"crash", "restart", "timeout"} {
		b.do(sim.Action{Do: do, Server: 1})
	}
	if got := b.DiskBusyUntil(1) - b.Now(); got != 10_000 {
		t.Errorf("after a crash, the next write takes %d µs", got)
	}
}

func TestClientTimeoutSetsWhenAClientRetries(t *testing.T) {
	hashes := map[string]bool{}
	for timeout, want := range map[raft.Micros]raft.Micros{0: 300_000, 700_000: 700_000} {
		b := newBox(t, func(c *sim.Config) { c.ClientTimeout = timeout })
		hashes[b.Hash()] = true
		b.do(sim.Action{Do: "crash", Server: 1})
		b.write("x", "1", 1)
		if with, _ := b.ConversationOf(sim.Client(1)); with.Waits != want {
			t.Errorf("timeout %d: the client says that it waits %d µs", timeout, with.Waits)
		}
		b.RunUntil(want)
		if got := b.times(0, `"kind":"retry"`); !slices.Equal(got, []raft.Micros{want}) {
			t.Errorf("timeout %d: the client retries at %v", timeout, got)
		}
	}
	if len(hashes) != 2 {
		t.Error("the timeout doesn't affect the hash")
	}
}

func TestInvalidTuningIsRefused(t *testing.T) {
	for text, want := range map[string]string{
		`{"version":1,"config":{"clientTimeout":5}}`:             "between 1000 and 3000000",
		`{"version":1,"config":{"clientTimeout":3000001}}`:       "between 1000 and 3000000",
		`{"version":1,"engine":1,"config":{"groupCommit":true}}`: "requires engine 2",
		`{"version":1,"config":{"groupLimit":2}}`:                "requires groupCommit",
	} {
		if _, err := sim.ParseScenario([]byte(text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got error %v, want %q", text, err, want)
		}
	}
}

func TestProposalsShareWritesUpToTheGroupLimit(t *testing.T) {
	for algorithm, hash := range map[sim.Algorithm]string{
		sim.Raft: "99db234194477647717cf89f90585a40", sim.MultiPaxos: "6cc6803a1a3c3257322d2152b07ac40a",
	} {
		b := newBox(t, func(c *sim.Config) {
			c.Algorithm, c.Servers, c.DiskWrite, c.GroupCommit, c.GroupLimit = algorithm, 1, 10_000, true, 2
		})
		b.refused(sim.CodeImpossible, "leader", sim.Action{Do: "propose"})
		b.leader(firstLeader)
		b.RunUntil(b.Now() + 100_000)
		mark, began := len(b.events), b.Now()
		for range 6 {
			b.do(sim.Action{Do: "propose"})
		}
		if got := b.DiskBusyUntil(1) - began; got != 40_000 {
			t.Errorf("%q: the disk expects to take %d µs", algorithm, got)
		}
		b.RunUntil(began + 100_000)
		got := b.times(mark, `"kind":"apply"`)
		for i := range got {
			got[i] -= began
		}
		if want := []raft.Micros{10_000, 20_000, 20_000, 30_000, 30_000, 40_000}; !slices.Equal(got, want) || b.Hash() != hash {
			t.Errorf("%q: the entries are applied after %v µs, want %v; the hash is %s", algorithm, got, want, b.Hash())
		}
	}
}
