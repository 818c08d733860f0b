package sim

import "raftplayground/raft/random"

// Foresight previews what happens next in a cluster, without its checkers. It reuses its memory for each preview.
type Foresight struct {
	cluster  Cluster
	machines [MaxServers]serverBuffer
	spare    []*Message
}

// Of returns a copy of a cluster, which continues independently and is valid until Forget.
func (f *Foresight) Of(c *Cluster, observe func(*Event)) *Cluster {
	d := &f.cluster
	c.copyTo(d, observe, func(i int) *serverBuffer { return &f.machines[i] })
	d.checkedKinds = [kindsEnd]bool{}
	d.net.spare = f.spare
	return d
}

// Vary gives the copy's network different random numbers, to tell a reliable outcome from a lucky one. Variant 0 is the
// run itself.
func (f *Foresight) Vary(variant int) {
	f.cluster.random ^= random.Source(variant) * 0x2545f4914f6cdd1d
}

// Forget discards the copy.
func (f *Foresight) Forget() {
	spare := f.cluster.net.spare
	for _, m := range spare {
		*m = Message{}
	}
	*f = Foresight{spare: spare}
}
