package sim

import (
	"slices"

	"raftplayground/raft"
)

// maxWaiting bounds the operations that wait for an idle client. It is far above what people click, and keeps the line
// small in every checkpoint and keyframe. A program that needs more has the workload.
const maxWaiting = 100

// waitingOperation is a user's operation that waits because no client is idle.
type waitingOperation struct {
	id      uint64
	request clientRequest
	to      raft.NodeID // the server that the client asks first; None lets it choose
	pinned  bool        // the client asks no other server
}

// WaitingState is an operation in the line as views see it. It has the id that it keeps when a client starts it.
type WaitingState struct {
	ID     uint64 `json:"id"`
	Op     string `json:"op"`
	Key    string `json:"key"`
	Value  string `json:"value"`
	Expect string `json:"expect,omitempty"`
	Level  string `json:"level,omitempty"`
}

// enqueueOperation puts an operation at the end of the line.
func (c *Cluster) enqueueOperation(r clientRequest, to raft.NodeID, pinned bool) {
	c.ops.count++
	c.line = append(c.line, waitingOperation{c.ops.count, r, to, pinned})
	e := c.newFullEvent(Waiting)
	e.Operation = &Operation{
		ID:     c.ops.count,
		Op:     r.Op.String(),
		Key:    r.Key,
		Value:  r.Value,
		Expect: r.Expect,
		Level:  r.Level,
	}
	c.publish()
}

// startWaitingOperations starts waiting operations as long as a client is idle. It must be called whenever a client may
// have become idle, so that nothing waits longer than it has to.
func (c *Cluster) startWaitingOperations() {
	for len(c.line) > 0 {
		cl := c.idleClient()
		if cl == nil {
			return
		}
		next := c.line[0]
		c.line = slices.Delete(c.line, 0, 1)
		cl.pinned = next.pinned
		cl.begin(next.id, next.request, next.to, false)
	}
}

// Waiting returns the operations that wait for an idle client, oldest first; nil if there are none.
func (c *Cluster) Waiting() []WaitingState {
	var all []WaitingState
	for _, w := range c.line {
		r := w.request
		all = append(all, WaitingState{w.id, r.Op.String(), r.Key, r.Value, r.Expect, r.Level})
	}
	return all
}

// line adds the waiting operations. It adds nothing if there are none, so that runs without any keep their hashes.
func (d *digest) line(c *Cluster) {
	if len(c.line) == 0 {
		return
	}
	d.uint(uint64(len(c.line)))
	for i := range c.line {
		w := &c.line[i]
		d.uint(w.id)
		d.request(&w.request)
		d.uint(uint64(w.to) | bit(w.pinned)<<8)
	}
}
