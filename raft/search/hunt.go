package search

import (
	"slices"
	"strings"

	"raftplayground/raft"
	"raftplayground/raft/random"
	"raftplayground/raft/sim"
)

// Find is a schedule that violates a property.
type Find struct {
	Config   sim.Config
	Steps    []Step
	Property string
	Seed     uint64 // of the hunt that found it
}

// Scenario returns the run of the schedule, which ends with the step that violates the property.
func (f Find) Scenario() (sim.Scenario, error) {
	p, err := NewPlayer(f.Config, nil)
	if err != nil {
		return sim.Scenario{}, err
	}
	for _, s := range f.Steps {
		p.Play(s)
	}
	return p.Scenario(), nil
}

// Taken returns the number of steps, not counting waits.
func (f Find) Taken() int {
	taken := 0
	for _, s := range f.Steps {
		if s.Verb != Wait {
			taken++
		}
	}
	return taken
}

// Hunt tries one random schedule with the given rules broken. The same arguments give the same result.
//
// It uses swarm testing: the number of servers, the options and the probability of each kind of step (often zero) are
// chosen once per schedule. Half of the schedules are fine, made of single steps. The others are coarse, made of whole
// conversations (see converse.go).
func Hunt(seed uint64, broken ...raft.Rule) (Find, bool) {
	return newHunter(seed, broken).hunt(seed)
}

// hunt plays the schedule.
func (h *hunter) hunt(seed uint64) (Find, bool) {
	p, err := NewPlayer(h.cfg, nil)
	if err != nil {
		return Find{}, false // the ranges are valid
	}
	h.run(p)
	if len(p.Harm()) > 0 {
		return Find{h.cfg, h.steps, p.Harm()[0], seed}, true
	}
	return Find{}, false
}

// hunter generates the steps of one random schedule.
type hunter struct {
	r       random.Source
	cfg     sim.Config
	p       *Player
	steps   []Step
	length  int
	weights [len(huntVerbs)]int64
	doubles float64 // how often a copy of a message stays in flight
	recent  float64 // how often one of the newest messages is picked
	unrest  float64 // how often a timer expires though an active server leads
	coarse  bool
	talks   [talkKinds]int64 // in a coarse schedule, the weight of each kind of conversation
	slow    raft.NodeID      // in a coarse schedule, the server whose messages are late, or None
	deaf    bool             // the slow server hears of few elections
	inOrder bool             // an exchange delivers the oldest message first, not the newest
	open    float64          // how often an exchange follows a fault or a request
	haste   float64          // how often a new leader gets a request before anything else happens
	opening []Step           // the first steps
	waits   int              // steps that only say how much time passed between two others
	active  []raft.NodeID
	span    int64 // how many steps the same servers stay active
	left    int64
}

var huntVerbs = [...]Verb{Deliver, Timeout, Beat, Crash, Restart, Propose, Again, ReadAt, LeaseRead, Snapshot, Change, Transfer, Drift, Wait}

// themes are the sets of verbs that a schedule can use besides messages and timeouts. "" allows all verbs.
var themes = [...]string{"", "", "PQ", "PQLG+", "PLD+", "C", "CP", "PSH", "H", "PX", "P"}

// stages has setups for the rules that most schedules never exercise. Each turns on the feature that its rule protects.
var stages = map[raft.Rule]stage{
	raft.RuleAckVerified:         {theme: "H", servers: 3, set: emptyHeartbeats, deaf: true},
	raft.RuleCommitOwnTerm:       {theme: elections, servers: 3, set: entryByEntry},
	raft.RuleConfOnAppend:        {theme: "CR", servers: 3, set: unbound},
	raft.RuleDurableLog:          {theme: "X", servers: 3, set: unbound},
	raft.RuleExactlyOnce:         {theme: "PpQ", servers: 2, set: unbound},
	raft.RuleJointNeedsBoth:      {theme: "C", servers: 3, set: unbound},
	raft.RuleLeaseDrift:          {theme: "PLHD", servers: 3, set: slowClocks},
	raft.RuleLeaseFromSend:       {theme: "PL+", servers: 3, set: leases},
	raft.RuleLeaseVoidAtTransfer: {theme: "PLGH", servers: 3, set: longLeases},
	raft.RuleLeaveJointCommitted: {theme: "C", servers: 3, set: unbound},
	raft.RuleOnlyVotersCount:     {theme: "C", servers: 3, set: unbound},
	raft.RuleOwnTermBeforeChange: {theme: "C", servers: 4, set: unbound},
	raft.RuleReadConfirmed:       {theme: "PQ", servers: 3, set: unbound, deaf: true},
	raft.RuleReadRoundAfter:      {theme: "PQH", servers: 3, set: unbound},
	raft.RuleSnapshotDone:        {theme: "PSHQ", servers: 3, set: chunks},
	raft.RuleSnapshotKeepsSuffix: {theme: "PSH", servers: 3, set: longAppends, backlog: true},
	raft.RuleStaleAppendReply:    {theme: "P", servers: 5, set: unbound, opening: lateAnswer},
}

// lateAnswer leaves B's acknowledgment of A's entry 2 in flight, while C has become the leader and replaced A's log.
const lateAnswer = "TA vA>B vA>C gB>A gC>A aA>B kB>A PA aA>B TC vC>D vC>E gD>C gE>C aC>A"

// elections is a theme without any verb of its own.
const elections = "-"

type stage struct {
	theme   string
	servers int
	set     func(*sim.Config)
	deaf    bool   // one server is slow, and hears of few elections
	backlog bool   // one server is slow, and exchanges deliver messages in the order in which they were sent
	opening string // the first steps of every schedule, for a state that random steps rarely reach
}

func leases(cfg *sim.Config) { cfg.CheckQuorum, cfg.LeaderLease = true, true }

// longLeases makes a lease long enough to span whole conversations.
func longLeases(cfg *sim.Config) {
	leases(cfg)
	cfg.ElectionTimeout = longReigns
}

func slowClocks(cfg *sim.Config) {
	longLeases(cfg)
	cfg.ClockDrift = halfAsFast
}

// halfAsFast is the clock drift, in parts per million, that allows a clock to run at half speed.
const halfAsFast = 500_000

var longReigns = [2]raft.Micros{1_500_000, 3_000_000}

func chunks(cfg *sim.Config)  { cfg.SnapshotChunk = 8 }
func unbound(cfg *sim.Config) { cfg.CheckQuorum, cfg.LeaderLease = false, false } // voters aren't bound to a leader

func emptyHeartbeats(cfg *sim.Config) {
	unbound(cfg)
	cfg.EmptyHeartbeats = true
}

func entryByEntry(cfg *sim.Config) {
	unbound(cfg)
	cfg.MaxEntriesPerAppend = 1
}

// longAppends lets an AppendEntries hold more entries than a later snapshot, which may overtake it.
func longAppends(cfg *sim.Config) {
	unbound(cfg)
	cfg.MaxEntriesPerAppend, cfg.EmptyHeartbeats = 0, false
}

func newHunter(seed uint64, broken []raft.Rule) *hunter {
	h := &hunter{r: random.Source(seed)}
	h.coarse = h.r.Happens(0.5)
	h.cfg = Config(int(h.among(2, 3, 3, 3, 4, 5)), broken...)
	h.cfg.PreVote = h.r.Happens(0.2)
	h.cfg.CheckQuorum = h.r.Happens(0.3)
	h.cfg.LeaderLease = h.cfg.CheckQuorum && h.r.Happens(0.7)
	h.cfg.ClockDrift = h.among(0, halfAsFast)
	h.cfg.EmptyHeartbeats = h.r.Happens(0.3)
	h.cfg.MaxEntriesPerAppend = int(h.among(0, 1, 1))
	h.cfg.SnapshotChunk = int(h.among(0, 8))
	h.cfg.DiskWrite = raft.Micros(h.among(1_000, 1_000, 25_000))
	if h.r.Happens(0.4) {
		h.cfg.ElectionTimeout = longReigns
	}
	h.length = int(h.among(30, 60, 100))
	theme := themes[h.r.Between(0, int64(len(themes)-1))]
	least := int64(0)
	staged := stage{}
	for _, r := range broken {
		if s, ok := stages[r]; ok {
			theme = s.theme
			h.cfg.Servers = s.servers
			least = 1
			staged = s
			s.set(&h.cfg)
		}
	}
	h.draw(theme, least, staged)
	return h
}

// draw chooses the weights of a theme's steps, and the schedule's other probabilities.
func (h *hunter) draw(theme string, least int64, staged stage) {
	for i, verb := range huntVerbs {
		switch {
		case verb == Drift && h.cfg.LeaderLease && h.cfg.ClockDrift == 0: // these leases assume that no clock drifts
		case verb == Deliver:
			h.weights[i] = h.among(40, 80)
		case verb == Timeout:
			h.weights[i] = h.among(2, 4, 8)
		case theme == "" || strings.ContainsRune(theme, rune(verb)):
			h.weights[i] = max(h.among(0, 2, 6), least)
		case verb == Wait && h.cfg.LeaderLease && !h.coarse: // without waits, leases block every election after the first
			h.weights[i] = 4
		}
	}
	h.doubles = float64(h.among(0, 0, 10)) / 100
	h.recent = float64(h.among(30, 60, 90)) / 100
	h.unrest = float64(h.among(5, 20, 100)) / 100
	h.span = h.among(4, 8, 16, 1000)
	if h.r.Happens(0.5) || staged.backlog || staged.deaf {
		h.slow = raft.NodeID(h.r.Between(1, int64(h.cfg.Servers)))
	}
	h.open = float64(h.among(0, 30, 70)) / 100
	h.inOrder, h.deaf = staged.backlog, staged.deaf
	h.opening, _ = Parse(staged.opening) // the openings are constants, and TestFinds plays them
	h.haste = float64(h.among(0, 50)) / 100
	for i := range h.talks {
		h.talks[i] = h.among(1, 3, 6)
	}
	h.talks[talkElect] = h.among(1, 2, 5)
}

// run plays random steps until a safety property is violated or the schedule is long enough.
func (h *hunter) run(p *Player) {
	h.p = p
	for _, s := range h.opening {
		h.play(s)
	}
	for tries := 0; len(h.steps)-h.waits < h.length && tries < 5*h.length && len(p.Harm()) == 0; tries++ {
		if h.coarse {
			h.converse()
		} else if s, ok := h.next(); ok {
			h.play(s)
		}
	}
}

func (h *hunter) among(values ...int64) int64 { return values[h.r.Between(0, int64(len(values)-1))] }

// next picks a random step, which may be impossible.
func (h *hunter) next() (Step, bool) {
	h.left--
	if h.left <= 0 {
		h.attend()
	}
	return h.step(huntVerbs[h.weighed(h.weights[:])])
}

// step picks a random step with this verb for an active server.
func (h *hunter) step(verb Verb) (Step, bool) {
	s := Step{Verb: verb, Server: h.active[h.r.Between(0, int64(len(h.active)-1))]}
	switch s.Verb {
	case Deliver:
		return h.message()
	case Timeout:
		_, led := h.byLeader(s)
		return s, !led || h.r.Happens(h.unrest)
	case Propose:
		s.Keep = h.r.Happens(h.doubles)
		return h.byLeader(s)
	case Beat:
		return h.byLeader(s)
	case Change:
		s, ok := h.byLeader(s)
		if ok {
			s.Conf = h.target(s.Server)
		}
		return s, ok
	case Transfer:
		s, ok := h.byLeader(s)
		s.To = raft.NodeID(h.r.Between(1, int64(h.p.c.Count())))
		return s, ok
	case Drift:
		s.Rate = []float64{0.5, 1}[h.r.Between(0, 1)]
	case Wait:
		s = Step{Verb: Wait, Millis: int(h.among(100, 200))}
	}
	return s, true
}

// attend picks the servers that are active in the next steps. The others behave as if they were cut off.
func (h *hunter) attend() {
	h.left = h.r.Between(1, h.span)
	h.active = h.active[:0]
	n := h.p.c.Count()
	for len(h.active) == 0 {
		for id := raft.NodeID(1); int(id) <= n; id++ {
			if h.span > 100 || h.r.Happens(0.6) {
				h.active = append(h.active, id)
			}
		}
	}
}

// byLeader gives a leader's step to an active leader.
func (h *hunter) byLeader(s Step) (Step, bool) {
	start := h.r.Between(0, int64(len(h.active)-1))
	for i := range h.active {
		id := h.active[(int(start)+i)%len(h.active)]
		if h.p.c.Leads(id) {
			s.Server = id
			return s, true
		}
	}
	return s, false
}

// message picks a random message between active servers.
func (h *hunter) message() (Step, bool) {
	flights := h.p.c.InFlight()
	var possible []int
	for i := range flights {
		if from, to, ok := between(flights[i]); ok && slices.Contains(h.active, from) && slices.Contains(h.active, to) {
			possible = append(possible, i)
		}
	}
	if len(possible) == 0 {
		return Step{}, false
	}
	first := 0
	if h.r.Happens(h.recent) {
		first = max(0, len(possible)-4)
	}
	at := possible[h.r.Between(int64(first), int64(len(possible)-1))]
	s := stepOf(flights, at)
	s.Keep = h.r.Happens(h.doubles)
	return s, true
}

// stepOf returns the step that delivers a message in flight.
func stepOf(flights []*sim.Message, at int) Step {
	from, to, _ := between(flights[at])
	s := Step{Verb: Deliver, Server: from, To: to, Type: typeOf(flights[at])}
	for i := range at {
		if isLike(flights[i], flights[at]) {
			s.Nth++
		}
	}
	return s
}

// target picks a random configuration for the leader to change to.
func (h *hunter) target(leader raft.NodeID) raft.Conf {
	status, _ := h.p.c.StatusOf(leader)
	now := status.Conf
	if now.Joint() {
		return raft.Conf{Voters: now.Voters}
	}
	to := raft.Conf{Voters: slices.Clone(now.Voters), Learners: slices.Clone(now.Learners)}
	id := raft.NodeID(h.r.Between(1, int64(min(h.p.c.Count()+1, 5))))
	remove := func(ids []raft.NodeID) []raft.NodeID {
		return slices.DeleteFunc(ids, func(other raft.NodeID) bool { return other == id })
	}
	switch h.r.Between(0, 3) {
	case 0, 1: // add or remove a server
		member := slices.Contains(now.Members(), id)
		to.Voters, to.Learners = remove(to.Voters), remove(to.Learners)
		if !member {
			to.Voters = append(to.Voters, id)
		}
	case 2: // a learner, or a learner's promotion
		if slices.Contains(to.Learners, id) {
			to.Learners = remove(to.Learners)
			to.Voters = append(to.Voters, id)
		} else if !slices.Contains(to.Voters, id) {
			to.Learners = append(to.Learners, id)
		}
	default:
		to.Voters = nil
		for other := raft.NodeID(1); int(other) <= h.p.c.Count(); other++ {
			if h.r.Happens(0.5) {
				to.Voters = append(to.Voters, other)
			}
		}
		if h.r.Happens(0.5) && len(to.Voters) > 0 {
			to.Outgoing = slices.Clone(now.Voters)
		}
	}
	slices.Sort(to.Voters)
	slices.Sort(to.Learners)
	return to
}
