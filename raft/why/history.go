package why

import (
	"maps"
	"slices"

	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// History remembers what the cluster's state has forgotten, with the events that show it. It must observe the run
// from the beginning.
type History struct {
	paxos   bool
	votes   map[uint64]ballotPaper // by event
	fault   map[faultKey]Citation  // the last event that set each fault
	outages []outage
	entryHistory
	clientHistory
	leaderHistory
}

// ballotPaper is a server's reply to a candidate.
type ballotPaper struct {
	event Citation
	facts Facts
}

// outage is a command that crashed a server, froze it, or cut links that all lead to it.
type outage struct {
	server raft.NodeID
	how    string
	event  Citation
}

type faultKey struct {
	kind         sim.Kind
	server, peer raft.NodeID
}

// NewHistory returns an empty History for a run with this configuration.
func NewHistory(cfg sim.Config) *History {
	h := &History{paxos: cfg.Algorithm == sim.MultiPaxos, votes: map[uint64]ballotPaper{}, fault: map[faultKey]Citation{}}
	h.entryHistory.init(cfg.Start)
	h.clientHistory.init()
	h.firstCampaign = map[raft.Term]campaign{}
	return h
}

// Clone returns an independent copy.
func (h *History) Clone() *History {
	c := *h
	c.votes, c.fault, c.outages = maps.Clone(h.votes), maps.Clone(h.fault), slices.Clone(h.outages)
	c.entryHistory, c.clientHistory = h.entryHistory.clone(), h.clientHistory.clone()
	c.leaders, c.firstCampaign = slices.Clone(h.leaders), maps.Clone(h.firstCampaign)
	return &c
}

// Observe records the next event.
func (h *History) Observe(e *sim.Event) {
	switch e.Kind {
	case sim.TimerSet, sim.Progressed, sim.Persisted:
	case sim.Sent, sim.Delivered, sim.Lost, sim.Queued:
		h.observeMessage(e)
		h.observeLink(e)
	case sim.VoteDecided, sim.Ignored, sim.Promised:
		h.observeVote(e)
	case sim.Waiting, sim.Invoked, sim.Retried, sim.Returned:
		h.observeOperation(e)
	default:
		h.observeLog(e)
		h.observeLeader(e)
		h.observeFault(e)
	}
}

func citation(e *sim.Event) Citation { return Citation{Seq: e.Seq, At: e.At} }

func (h *History) observeVote(e *sim.Event) {
	f := Facts{Server: e.Server, Event: e.Seq, Reason: "granted"}
	switch vote := e.Fact; {
	case e.Kind == sim.Promised:
		f.Peer, f.Term, f.PeerTerm, f.Rule = e.Paxos.Peer, raft.Term(e.Paxos.Ballot), raft.Term(e.Paxos.Own), e.PaxosRule.String()
		if !e.Paxos.OK {
			f.Reason = "promised"
		}
	case e.Kind == sim.Ignored && vote.Reason != raft.ReasonLed:
		return // a late reply, not a request for a vote
	default:
		f.Peer, f.PeerTerm, f.Rule = vote.Peer, vote.Term, e.Rule.String()
		f.Index, f.LogTerm, f.PeerIndex, f.PeerLog = vote.OwnIndex, vote.OwnTerm, vote.Index, vote.LogTerm
		if !vote.Granted {
			f.Reason = vote.Reason.String()
		}
		if vote.Reason == raft.ReasonAlreadyVoted && vote.VotedFor != raft.None {
			f.Servers = []raft.NodeID{vote.VotedFor}
		}
	}
	h.votes[e.Seq] = ballotPaper{citation(e), f}
}

func (h *History) observeFault(e *sim.Event) {
	switch e.Kind {
	case sim.Crashed, sim.Frozen, sim.Wiped, sim.DiskChanged, sim.DriftChanged, sim.ServerOptions:
		h.fault[faultKey{kind: e.Kind, server: e.Server}] = citation(e)
		if e.Kind == sim.Crashed || e.Kind == sim.Frozen {
			h.outages = append(h.outages, outage{e.Server, e.Kind.String(), citation(e)})
		}
	case sim.LinkChanged:
		if e.Reason == "cut" {
			h.observeCuts(e, [][2]raft.NodeID{{e.From, e.To}})
		}
	case sim.NetworkChanged:
		if e.Reason == "partition" && len(e.Network.Cuts) > 0 {
			h.observeCuts(e, e.Network.Cuts)
		}
	}
}

func (h *History) observeCuts(e *sim.Event, cuts [][2]raft.NodeID) {
	for _, cut := range cuts {
		h.fault[linkKey(cut[0], cut[1])] = citation(e)
	}
	if id, _ := hub(cuts); id != raft.None {
		h.outages = append(h.outages, outage{id, "cut", citation(e)})
	}
}

func linkKey(a, b raft.NodeID) faultKey { return faultKey{sim.LinkChanged, min(a, b), max(a, b)} }

// origin returns the event that caused a fault, if the history has it.
func (h *History) origin(key faultKey) []Citation {
	if event, ok := h.fault[key]; ok {
		return []Citation{event}
	}
	return nil
}

// Checkpoint lets answers about a long run replay it from here instead of from the beginning. Call it as often as you
// like between two steps of the cluster that h observes, but never from an observer.
func (h *History) Checkpoint(*sim.Cluster) {}
