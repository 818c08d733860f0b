// Command storyfacts plays seeded runs with random faults, and prints one line of JSON for each: its events, and what
// clusterfacts says after each instant. static/src/words/story.test.ts checks the page's stories against them.
package main

import (
	"encoding/json"
	"flag"
	"fmt"
	"log"
	"os"
	"slices"

	"raftplayground/internal/clusterfacts"
	"raftplayground/raft"
	"raftplayground/raft/kv"
	"raftplayground/raft/random"
	"raftplayground/raft/sim"
)

func main() {
	first := flag.Uint64("seed", 0, "the first seed")
	runs := flag.Uint64("runs", 1, "the number of runs")
	flag.Parse()
	out := json.NewEncoder(os.Stdout)
	for seed := *first; seed < *first+*runs; seed++ {
		check(out.Encode(play(seed)))
	}
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

type run struct {
	Seed    uint64            `json:"seed"`
	Start   sim.State         `json:"start"`
	Events  []json.RawMessage `json:"events"`
	Moments []moment          `json:"moments"`

	cluster *sim.Cluster
	dice    random.Source
	writes  []write
	changed bool
}

// A moment has the facts after an action, or after all events of an instant.
type moment struct {
	Seq     uint64          `json:"seq"`
	Action  json.RawMessage `json:"action,omitempty"`
	Leader  raft.NodeID     `json:"leader,omitempty"`
	Split   []raft.NodeID   `json:"split,omitempty"`
	Servers []server        `json:"servers"`
	Writes  []write         `json:"writes,omitempty"`
}

type server struct {
	Name      raft.NodeID
	Role      string
	Term      raft.Term
	Up        bool
	Frozen    bool
	Last      raft.Index
	Commit    raft.Index
	Reach     clusterfacts.Majority
	Followers int
	Connected bool // to the working leader
}

type write struct {
	sim.Operation
	clusterfacts.Write
	Holders []raft.NodeID

	term raft.Term // of the committed entry
}

// holders searches the logs for the committed entry or, before the commit, for any entry of the write.
func (w *write) holders(servers []sim.ServerState, algorithm sim.Algorithm) []raft.NodeID {
	found := []raft.NodeID{}
	for _, s := range servers {
		if slices.ContainsFunc(s.Log, func(e raft.Entry) bool {
			command, err := kv.Decode(e.Data)
			isIt := err == nil && e.Kind == raft.Normal && command.Serial == w.Serial && sim.Client(kv.ClientOf(command.Session)) == w.Client
			return isIt && (w.Write.Index == 0 || e.Index == w.Write.Index && (e.Term == w.term || algorithm == sim.MultiPaxos))
		}) || w.Write.Index > 0 && w.Write.Index <= compacted(&s) {
			found = append(found, s.Server)
		}
	}
	return found
}

func compacted(s *sim.ServerState) raft.Index {
	if s.Snapshot == nil {
		return 0
	}
	return s.Snapshot.LastIncludedIndex
}

func play(seed uint64) *run {
	r := &run{Seed: seed, dice: random.Source(seed)}
	cfg := sim.DefaultConfig()
	cfg.Seed, cfg.Servers = seed, []int{5, 3, 5, 4, 5, 7, 5}[seed%7]
	if seed%3 == 2 {
		cfg.Algorithm = sim.MultiPaxos
	}
	c, err := sim.New(cfg, r.observe)
	check(err)
	r.cluster, r.Start, r.Events = c, c.State(), nil
	r.wait(400_000)
	if seed%10 < 3 {
		r.demonstrate()
	}
	for range 10 {
		r.do(r.randomCommand())
		r.wait([]raft.Micros{0, 15_000, 30_000, 100_000, 450_000}[r.pick(5)])
	}
	if slices.ContainsFunc(r.writes, func(w write) bool { return w.Outcome == "" }) && seed%4 == 0 {
		r.wait(sim.OperationTimeout + 300_000)
	}
	r.do(`{"do":"healAll"}`)
	for id := 1; id <= c.Count(); id++ {
		r.do(fmt.Sprintf(`{"do":"restart","server":"S%d"}`, id))
	}
	r.wait(500_000)
	return r
}

// demonstrate cuts off the leader, writes to it and heals the network, which random commands would rarely do.
func (r *run) demonstrate() {
	leader := max(clusterfacts.NewestLeader(r.cluster), 1)
	r.do(r.partition(leader, 2-int(r.Seed%2)))
	r.wait(500_000)
	r.do(fmt.Sprintf(`{"do":"write","key":"x","value":"2","to":"%v"}`, leader))
	r.wait(raft.Micros(100_000 + r.Seed%10*250_000))
	r.do(`{"do":"healAll"}`)
	r.wait(400_000)
}

func (r *run) pick(n int) int { return int(r.dice.Between(0, int64(n-1))) }

func (r *run) partition(first raft.NodeID, size int) string {
	var ring []raft.NodeID
	for i := range r.cluster.Count() {
		ring = append(ring, raft.NodeID((int(first)-1+i)%r.cluster.Count()+1))
	}
	groups, err := json.Marshal([][]raft.NodeID{ring[:size], ring[size:]})
	check(err)
	return fmt.Sprintf(`{"do":"partition","groups":%s}`, groups)
}

func (r *run) randomCommand() string {
	c := r.cluster
	other := raft.NodeID(r.pick(c.Count()) + 1)
	target := clusterfacts.NewestLeader(c)
	if target == raft.None || r.pick(2) == 0 {
		target = raft.NodeID(r.pick(c.Count()) + 1)
	}
	on := func(verb string) string { return fmt.Sprintf(`{"do":%q,"server":"%v"}`, verb, target) }
	message := uint64(1)
	if flights := c.InFlight(); len(flights) > 0 {
		message = uint64(flights[r.pick(len(flights))].ID)
	}
	write := fmt.Sprintf(`{"do":"write","key":"x","value":"%d","to":"%v"}`, len(r.writes)+3, target)
	common := []string{
		write, write, write, on("crash"), on("restart"), on("timeout"), r.partition(target, 1+r.pick(2)), `{"do":"healAll"}`,
		fmt.Sprintf(`{"do":"drop","message":%d}`, message),
	}
	rare := []string{
		on("freeze"), on("thaw"), on("snapshot"), on("removeServer"), on("demote"), `{"do":"align"}`,
		fmt.Sprintf(`{"do":"addServer","server":"S%d"}`, c.Count()+1),
		`{"do":"joint","servers":["S1","S2","S3"]}`,
		fmt.Sprintf(`{"do":"transfer","to":"%v"}`, other),
		fmt.Sprintf(`{"do":"cut","from":"%v","to":"%v","both":%v}`, target, other, r.pick(2) == 0),
		fmt.Sprintf(`{"do":"network","from":"%v","to":"%v","loss":1}`, target, other),
		fmt.Sprintf(`{"do":"network","loss":%v}`, []float64{0, 0.2, 1}[r.pick(3)]),
		fmt.Sprintf(`{"do":"disk","server":"%v","write":80000}`, target),
		fmt.Sprintf(`{"do":"read","key":"x","to":"%v"}`, target),
		fmt.Sprintf(`{"do":"read","key":"x","level":"stale","to":"%v"}`, other),
		`{"do":"cas","key":"x","expect":"3","value":"0"}`,
		`{"do":"configure","preVote":true,"checkQuorum":true}`, `{"do":"configure","snapshotEvery":2}`,
	}
	if r.pick(3) == 0 {
		return rare[r.pick(len(rare))]
	}
	return common[r.pick(len(common))]
}

// do skips a command that is impossible now.
func (r *run) do(command string) {
	a, err := sim.ParseAction([]byte(command))
	check(err)
	seq := r.cluster.Seq()
	if a.At = r.cluster.Now(); r.cluster.Do(a) == nil && r.cluster.Seq() > seq {
		r.note(json.RawMessage(command))
	}
}

func (r *run) wait(span raft.Micros) {
	c := r.cluster
	end := c.Now() + span
	for next, ok := c.Next(); ok && next <= end; next, ok = c.Next() {
		if c.RunUntil(next); r.changed {
			r.note(nil)
		}
	}
	c.RunUntil(end)
}

func (r *run) observe(e *sim.Event) {
	r.Events = append(r.Events, e.AppendJSON(nil))
	routine := []sim.Kind{sim.TimerSet, sim.TimerFired, sim.Sent, sim.Delivered, sim.Lost, sim.Queued, sim.Progressed, sim.Persisted}
	r.changed = r.changed || !slices.Contains(routine, e.Kind)
	if e.Kind == sim.Invoked {
		r.writes = append(r.writes, write{Write: clusterfacts.FollowWrite(e.Operation)})
	}
	if e.Kind == sim.Invoked || e.Kind == sim.Returned {
		r.writes[e.Operation.ID-1].Operation = *e.Operation
	}
	for i := range r.writes {
		w := &r.writes[i]
		if w.Observe(e); e.Kind == sim.Applied && e.Entry.Index == w.Write.Index {
			w.term = e.Entry.Term
		}
	}
}

func (r *run) note(action json.RawMessage) {
	c := r.cluster
	m := moment{Seq: c.Seq(), Action: action, Leader: clusterfacts.WorkingLeader(c), Writes: slices.Clone(r.writes)}
	m.Split = clusterfacts.SplitVote(c)
	states := c.State().Servers
	for i := range r.writes {
		m.Writes[i].Holders = r.writes[i].holders(states, c.Settings().Algorithm)
	}
	for i, state := range states {
		id := raft.NodeID(i + 1)
		status, up := c.StatusOf(id)
		s := server{
			Name: id, Role: status.Role.String(), Term: status.CurrentTerm, Up: up, Frozen: c.IsFrozen(id),
			Commit: status.CommitIndex, Reach: clusterfacts.Reach(c, id, &status.Conf),
			Connected: m.Leader != raft.None && clusterfacts.Connected(c, id, m.Leader),
			Followers: clusterfacts.Count(&status.Conf, func(v raft.NodeID) bool { return clusterfacts.Follows(c, v, id) }).Have,
		}
		s.Last = compacted(&state) + raft.Index(len(state.Log))
		m.Servers = append(m.Servers, s)
	}
	r.Moments, r.changed = append(r.Moments, m), false
}
