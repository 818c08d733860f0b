package critical

import (
	"slices"

	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// catchUp follows a server's commit index. It keeps the catch-up after the server's latest return, or, if the server
// never came back to a backlog, the time that it lagged the longest.
type catchUp struct {
	server raft.NodeID

	committed raft.Index // on any server
	known     raft.Index // on this one
	cut       int        // its links that are cut
	comeback  *episode
	lag       *episode // in progress
	longest   *episode
}

// episode is a time in which the server had to reach an index.
type episode struct {
	start    raft.Micros
	index    raft.Index
	progress *step // the latest one in which its commit index rose
	done     bool
}

func (c *catchUp) observe(t *Tracker, e *sim.Event) {
	switch own := e.Server == c.server; {
	case e.Kind == sim.Committed:
		c.committed = max(c.committed, e.Fact.Index)
		if own {
			c.advance(t.current, e.Fact.Index)
		}
		if c.lag == nil && c.known < c.committed {
			c.lag = &episode{start: e.At, index: c.committed}
		}
	case own && e.Kind == sim.Loaded:
		c.advance(t.current, e.Snapshot.Index)
	case own && e.Kind == sim.Crashed:
		c.known = 0
	case own && (e.Kind == sim.Restarted || e.Kind == sim.Thawed || e.Kind == sim.Added),
		e.Kind == sim.LinkChanged && e.Reason == "healed" && (e.From == c.server || e.To == c.server):
		c.returned(e.At)
	case e.Kind == sim.LinkChanged && (e.From == c.server || e.To == c.server):
		c.cut++
	case e.Kind == sim.NetworkChanged:
		before := c.cut
		c.countCuts(e.Network.Cuts)
		if c.cut < before && e.Reason != "changed" {
			c.returned(e.At)
		}
	}
}

func (c *catchUp) resume(state *sim.State) {
	for _, s := range state.Servers {
		if c.committed = max(c.committed, s.CommitIndex); s.Server == c.server {
			c.known = s.CommitIndex
		}
	}
	c.countCuts(state.Cuts)
}

func (c *catchUp) countCuts(cuts [][2]raft.NodeID) {
	c.cut = 0
	for _, link := range cuts {
		if slices.Contains(link[:], c.server) {
			c.cut++
		}
	}
}

func (c *catchUp) returned(at raft.Micros) {
	if c.known < c.committed {
		c.comeback = &episode{start: at, index: c.committed}
	}
}

func (c *catchUp) advance(s *step, index raft.Index) {
	c.known = max(c.known, index)
	for _, ep := range []*episode{c.comeback, c.lag} {
		if ep != nil && !ep.done && s != nil {
			ep.progress, ep.done = s, c.known >= ep.index
		}
	}
	if c.lag != nil && c.lag.done {
		if c.longest == nil || c.lag.took(0) > c.longest.took(0) {
			c.longest = c.lag
		}
		c.lag = nil
	}
}

func (ep *episode) took(now raft.Micros) raft.Micros {
	if ep.done {
		now = ep.progress.at
	}
	return now - ep.start
}

func (c *catchUp) path(t *Tracker) (Path, bool) {
	ep := c.comeback
	if ep == nil {
		ep = c.longest
		if ep == nil || c.lag != nil && c.lag.took(t.now) > ep.took(t.now) {
			ep = c.lag
		}
	}
	if ep == nil {
		return Path{}, false
	}
	end, reached := ep.start+ep.took(t.now), ep.start
	if ep.progress != nil {
		reached = ep.progress.at
	}
	parts := append(ep.progress.since(ep.start), Part{Kind: Pending, Server: c.server}.between(reached, end))
	return Path{Subject: CatchUp, Start: ep.start, Done: ep.done, Server: c.server, Index: ep.index}.finish(parts, end), true
}
