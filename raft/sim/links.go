package sim

import (
	"slices"

	"raftplayground/raft"
)

// Link contains a directed link's own values. Where a field is nil, the network's value applies.
type Link struct {
	From      raft.NodeID  `json:"from"`
	To        raft.NodeID  `json:"to"`
	Latency   *raft.Micros `json:"latency,omitempty"`
	Jitter    *raft.Micros `json:"jitter,omitempty"`
	Loss      *float64     `json:"loss,omitempty"`
	Duplicate *float64     `json:"duplicate,omitempty"`
	Reorder   *float64     `json:"reorder,omitempty"`
}

// usesDefaults reports whether the link has no values of its own.
func (l *Link) usesDefaults() bool { return *l == Link{From: l.From, To: l.To} }

// over returns the network's values overridden by the link's own.
func (l *Link) over(n Network) Network {
	set(&n.Latency, l.Latency)
	set(&n.Jitter, l.Jitter)
	set(&n.Loss, l.Loss)
	set(&n.Duplicate, l.Duplicate)
	set(&n.Reorder, l.Reorder)
	return n
}

// findLink returns the index of a link with its own values, and whether it exists.
func (n *network) findLink(from, to raft.NodeID) (int, bool) {
	return slices.BinarySearchFunc(n.links, Link{From: from, To: to}, func(a, b Link) int {
		if a.From != b.From {
			return int(a.From) - int(b.From)
		}
		return int(a.To) - int(b.To)
	})
}

// settingsFor returns the values for a message, valid until the next call. Messages of clients use the network's
// values.
func (n *network) settingsFor(from, to Party) *Network {
	if len(n.links) == 0 || from.isClient() || to.isClient() {
		return &n.Network
	}
	if i, ok := n.findLink(raft.NodeID(from), raft.NodeID(to)); ok {
		n.link = n.links[i].over(n.Network)
		return &n.link
	}
	return &n.Network
}

// setLink sets or removes a link's own values.
func (n *network) setLink(l Link) {
	i, ok := n.findLink(l.From, l.To)
	switch {
	case !ok:
		n.links = slices.Insert(n.links, i, l)
	case l.usesDefaults():
		n.links = slices.Delete(n.links, i, i+1)
	default:
		n.links[i] = l
	}
}

// doLink changes the values of a directed link. Without any values, the link uses the network's again.
func (c *Cluster) doLink(a *Action) error {
	if a.From == raft.None || a.To == raft.None {
		return bad("halfLink",
			`network: specify both "from" and "to" to change one link, or neither to change all links`)
	}
	if err := c.checkLink(a); err != nil {
		return err
	}
	asked := Link{a.From, a.To, a.Latency, a.Jitter, a.Loss, a.Duplicate, a.Reorder}
	changed, reason := Link{From: a.From, To: a.To}, "followed"
	i, own := c.net.findLink(a.From, a.To)
	switch {
	case !asked.usesDefaults():
		if own {
			changed = c.net.links[i]
		}
		changed.merge(&asked)
		reason = "link"
	case !own:
		return impossible("noOwnValues", a.From, a.To)
	}
	now := changed.over(c.net.Network)
	if err := now.Validate(); err != nil {
		return outOfRange(DoNetwork, err)
	}
	c.net.setLink(changed)
	e := c.networkEvent(reason, nil)
	e.From, e.To = a.From, a.To
	c.emit(e)
	return nil
}

// merge overwrites the values that are set in other.
func (l *Link) merge(other *Link) {
	copyIfSet(&l.Latency, other.Latency)
	copyIfSet(&l.Jitter, other.Jitter)
	copyIfSet(&l.Loss, other.Loss)
	copyIfSet(&l.Duplicate, other.Duplicate)
	copyIfSet(&l.Reorder, other.Reorder)
}

// copyIfSet copies a value unless it is nil, so that it is not shared.
func copyIfSet[T any](field **T, value *T) {
	if value != nil {
		own := *value
		*field = &own
	}
}

func (l *Link) appendDigest(d *digest) {
	d.uint(uint64(l.From))
	d.uint(uint64(l.To))
	for _, v := range []*raft.Micros{l.Latency, l.Jitter} {
		d.bool(v != nil)
		if v != nil {
			d.time(*v)
		}
	}
	for _, v := range []*float64{l.Loss, l.Duplicate, l.Reorder} {
		d.bool(v != nil)
		if v != nil {
			d.float(*v)
		}
	}
}
