package session

import (
	"fmt"
	"sync"

	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// maxInlineKeyframe is the estimated size in bytes up to which a keyframe is encoded under the session's lock. That
// takes about a millisecond.
const maxInlineKeyframe = 128 << 10

// keyframe is a frame with the whole state of a cluster. A large one is encoded from a copy of the cluster by the first
// viewer that needs it, so that the session's lock isn't held for that.
type keyframe struct {
	size  int                    // in bytes; an estimate unless the frame is already encoded
	bytes func() ([]byte, error) // safe for concurrent use
	seq   uint64                 // of the last event that it includes

	// For sharing, guarded by the session's lock.
	moment     []byte   // differs between keyframes that differ
	since      []queued // the frames of events that have followed it
	bytesSince int

	mu        sync.Mutex
	receivers int
}

// newKeyframe captures a cluster's present state. extra has further fields for the frame, each with a leading comma.
func newKeyframe(epoch string, p playback, c *sim.Cluster, extra []byte) *keyframe {
	header, size := keyframeHeader(epoch, c.Seq(), p), stateSize(c)
	inline := size <= maxInlineKeyframe && c.Config().Start == nil // initial snapshots can have any size
	if !inline {
		c = c.Clone(nil)
	}
	k := &keyframe{size: size, seq: c.Seq(), bytes: sync.OnceValues(func() (frame []byte, err error) {
		defer func() {
			if fault := recover(); fault != nil {
				err = fmt.Errorf("panic while encoding the cluster's state: %v", fault)
			}
		}()
		state := c.State()
		if frame, err = state.AppendJSON(append(make([]byte, 0, len(header)+size), header...)); err != nil {
			return nil, fmt.Errorf("encoding the cluster's state: %w", err)
		}
		return append(append(frame, extra...), '}'), nil
	})}
	if inline {
		frame, _ := k.bytes() // whoever sends the frame gets the error
		k.size = len(frame)
	}
	return k
}

// storedKeyframe returns the keyframe of a state that is already encoded.
func storedKeyframe(header []byte, seq uint64, state []byte) *keyframe {
	return &keyframe{size: len(header) + len(state), seq: seq, bytes: sync.OnceValues(func() ([]byte, error) {
		frame := make([]byte, 0, len(header)+len(state)+1)
		return append(append(append(frame, header...), state...), '}'), nil
	})}
}

// stateSize estimates the length of a cluster's state as JSON.
func stateSize(c *sim.Cluster) int {
	entries := 0
	for id := raft.NodeID(1); int(id) <= c.Count(); id++ {
		if status, up := c.StatusOf(id); up {
			entries += len(status.Log)
		} else {
			entries += int(c.LastIndex())
		}
	}
	return 8192 + 100*entries + 200*len(c.InFlight()) + c.Backlog()
}

func keyframeHeader(epoch string, seq uint64, p playback) []byte {
	b := make([]byte, 0, 256+60*len(p.branches))
	b = append(b, `{"kind":"keyframe","epoch":"`...)
	b = append(b, epoch...)
	b = append(b, `","run":"`...)
	b = append(b, p.run...)
	b = append(b, `","seq":`...)
	b = appendUint(b, seq)
	b = p.append(b)
	return append(b, `,"state":`...)
}
