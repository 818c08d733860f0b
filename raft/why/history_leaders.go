package why

import (
	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// leaderHistory records how each leader came to power and how it lost it.
type leaderHistory struct {
	leaders       []leadership
	firstCampaign map[raft.Term]campaign
	terms         [sim.MaxServers + 1]raft.Term
	campaigns     [sim.MaxServers + 1]campaign // each server's latest
	timeouts      [sim.MaxServers + 1]campaign // the latest election timeout, from which a campaign may follow
	aborted       [sim.MaxServers + 1]Citation // the latest transfer to each server, if the leader has given it up

	// silence holds the last message lost on each link, until a later one arrives.
	silence [sim.MaxServers + 1][sim.MaxServers + 1]lostMessage
}

type leadership struct {
	server   raft.NodeID
	term     raft.Term
	elected  Citation
	campaign campaign

	ended    Citation
	end      Facts    // Reason is crashed or frozen, or why the leader stepped down
	deposing campaign // the election whose term made it step down
}

// campaign is the start of an election.
type campaign struct {
	server         raft.NodeID
	term           raft.Term
	reason         string // expired, forced or told
	fired, started Citation
	missed         lostMessage // from the leader at that time
	aborted        Citation    // of the transfer that asked for it, if the leader had given that up by then
}

type lostMessage struct {
	from   raft.NodeID
	kind   sim.MessageType
	reason string
	event  Citation
}

func (h *History) observeLink(e *sim.Event) {
	m := e.Message
	from, fromServer := m.From.Node()
	to, toServer := m.To.Node()
	switch {
	case !fromServer || !toServer:
	case e.Kind == sim.Delivered:
		h.silence[from][to] = lostMessage{}
	case e.Kind == sim.Lost:
		h.silence[from][to] = lostMessage{from, m.Type, e.Reason, citation(e)}
	}
}

func (h *History) observeLeader(e *sim.Event) {
	switch e.Kind {
	case sim.TermChanged:
		h.terms[e.Server] = e.Fact.Term
	case sim.TimerFired:
		if e.Fact.Timer == raft.ElectionTimer {
			c := campaign{server: e.Server, reason: e.Reason, fired: citation(e)}
			if n := len(h.leaders); n > 0 {
				c.missed = h.silence[h.leaders[n-1].server][e.Server]
			}
			if c.reason == "told" {
				c.aborted = h.aborted[e.Server]
			}
			h.timeouts[e.Server] = c
		}
	case sim.Transferring:
		if h.aborted[e.Fact.Peer] = (Citation{}); e.Fact.Reason == raft.ReasonAborted {
			h.aborted[e.Fact.Peer] = citation(e)
		}
	case sim.Crashed, sim.Frozen:
		h.endLeadership(e, Facts{Server: e.Server, Reason: e.Kind.String()})
	case sim.Thawed:
		if n := len(h.leaders); n > 0 && h.leaders[n-1].server == e.Server && h.leaders[n-1].end.Reason == "frozen" {
			h.leaders[n-1].ended, h.leaders[n-1].end = Citation{}, Facts{}
		}
	case sim.RoleChanged:
		h.observeRole(e)
	}
}

func (h *History) observeRole(e *sim.Event) {
	f := e.Fact
	switch {
	case f.Role == raft.Leader:
		h.leaders = append(h.leaders, leadership{server: e.Server, term: f.Term, elected: citation(e), campaign: h.campaigns[e.Server]})
	case f.Role == raft.Candidate:
		c := h.timeouts[e.Server]
		c.term, c.started = f.Term, citation(e)
		h.campaigns[e.Server] = c
		if _, ok := h.firstCampaign[c.term]; !ok {
			h.firstCampaign[c.term] = c
		}
	case f.FromRole == raft.Leader:
		h.endLeadership(e, stepDown(e, h.terms[e.Server]))
	}
}

// stepDown describes the event in which a leader steps down. term is the server's term by then.
func stepDown(e *sim.Event, term raft.Term) Facts {
	f := Facts{Server: e.Server, Reason: e.Reason}
	if e.Reason == "higherTerm" || e.Reason == "higherBallot" {
		f.Reason, f.Peer, f.PeerTerm = "higherTerm", e.Fact.Peer, term
	}
	return f
}

func (h *History) endLeadership(e *sim.Event, how Facts) {
	for i := len(h.leaders) - 1; i >= 0; i-- {
		if l := &h.leaders[i]; l.server == e.Server {
			if !l.ended.exists() {
				l.ended, l.end, l.deposing = citation(e), how, h.firstCampaign[how.PeerTerm]
			}
			return
		}
	}
}
