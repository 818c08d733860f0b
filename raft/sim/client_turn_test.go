package sim

import (
	"testing"

	"raftplayground/raft"
	"raftplayground/raft/kv"
)

// Both S3 and S4 were removed and receive nothing. S4 still considers S3 the leader, and S3 knows none. A client that reaches
// them must continue with the server after S4, so that it eventually tries all servers.
func TestClientTriesAllServersDespiteWrongLeader(t *testing.T) {
	c, err := New(DefaultConfig(), nil)
	if err != nil {
		t.Fatal(err)
	}
	cl := c.idleClient()
	cl.start(clientRequest{Op: kv.Put, Key: "x"}, 4, false)
	notLeader := func(leader raft.NodeID) {
		cl.reply(&Message{From: Server(cl.asked), Client: ClientMessage{clientOp: clientOp{cl.id, cl.serial}, Outcome: OutcomeNotLeader, Leader: leader}})
	}
	asked := map[raft.NodeID]bool{}
	for range 10 {
		asked[cl.asked] = true
		if cl.asked == 4 {
			notLeader(3)
		} else {
			notLeader(raft.None)
			cl.endWait(cl.waitID)
		}
	}
	if len(asked) != 5 {
		t.Errorf("it asked only %v", asked)
	}
}

// Two servers name each other as the leader, which is possible after a lost disk. A client that they redirect to each other
// pauses in between, and gives up in the end.
func TestRedirectLoopEnds(t *testing.T) {
	c, err := New(DefaultConfig(), nil)
	if err != nil {
		t.Fatal(err)
	}
	cl := c.idleClient()
	cl.start(clientRequest{Op: kv.Put, Key: "x"}, 3, false)
	for sent := 0; cl.busy; sent++ {
		c.now += 1_000
		if cl.noLeader {
			c.now += clientPause
			cl.endWait(cl.waitID)
			continue
		}
		if sent > 1_000 {
			t.Fatal("it goes on for ever")
		}
		other := raft.NodeID(3)
		if cl.asked == 3 {
			other = 4
		}
		cl.reply(&Message{From: Server(cl.asked), Client: ClientMessage{clientOp: clientOp{cl.id, cl.serial}, Outcome: OutcomeNotLeader, Leader: other}})
	}
	if cl.op.Outcome != OutcomeUnknown {
		t.Errorf("%+v", cl.op)
	}
}
