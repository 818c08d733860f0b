package figures

import (
	"slices"

	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// An election is one candidate's attempt in one term.
type election struct {
	candidate raft.NodeID
	term      raft.Term
	conf      *raft.Conf // the candidate's; nil until the instant in which the election began is over
	granted   []raft.NodeID
	refused   map[raft.NodeID]raft.Reason
	counted   []raft.NodeID // the votes that have reached the candidate; a broken rule can count one twice
	won       bool
}

// elections records a run's elections. A server forgets its votes once it has won or lost, but figures still show them.
type elections struct{ all []*election }

// latest returns the last election of a candidate, or of any candidate for raft.None. It is nil if there has been none.
func (h *elections) latest(candidate raft.NodeID) *election {
	for _, e := range slices.Backward(h.all) {
		if candidate == raft.None || e.candidate == candidate {
			return e
		}
	}
	return nil
}

func (h *elections) observe(e *sim.Event) {
	f := e.Fact
	if f == nil {
		return
	}
	switch {
	case e.Kind == sim.TermChanged && f.Reason == raft.ReasonCampaign:
		h.all = append(h.all, &election{candidate: e.Server, term: f.Term, granted: []raft.NodeID{e.Server}, refused: map[raft.NodeID]raft.Reason{}})
	case e.Kind == sim.VoteDecided && f.Message == raft.RequestVote:
		one := h.latest(f.Peer)
		switch {
		case one == nil || one.term != f.Term || slices.Contains(one.granted, e.Server):
		case f.Granted:
			one.granted = append(one.granted, e.Server)
		default:
			one.refused[e.Server] = f.Reason
		}
	case e.Kind == sim.Tallied || e.Kind == sim.RoleChanged && f.Reason == raft.ReasonWon:
		// Tallies of pre-votes come later than the candidate's last real election, and would shrink its count.
		if one := h.latest(e.Server); one != nil && !one.won {
			if !slices.ContainsFunc(f.Servers, func(id raft.NodeID) bool { return !slices.Contains(one.granted, id) }) && len(f.Servers) > len(one.counted) || e.Kind == sim.RoleChanged {
				one.counted = slices.Clone(f.Servers)
			}
			one.won = e.Kind == sim.RoleChanged
		}
	}
}

func (h *elections) step(c *sim.Cluster) {
	for _, e := range slices.Backward(h.all) {
		if e.conf != nil {
			return
		}
		e.conf = &serversOf(c)[e.candidate-1].Conf
	}
}
