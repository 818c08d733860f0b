package session

import (
	"bytes"
	"context"
	"time"
	"weak"

	"raftplayground/internal/budget"
	"raftplayground/raft/sim"
)

// A new viewer of a playing cluster can start from an earlier keyframe, if at most this much has been sent since. Both
// limits are well below those of a viewer's queue, so a viewer that has fallen behind is never taken back in time.
const (
	maxFramesSince = maxQueuedFrames / 4
	maxBytesSince  = maxQueuedBytes / 4
)

// latestKeyframe lets viewers share a keyframe. It doesn't keep one alive that nobody is receiving.
type latestKeyframe struct{ frame weak.Pointer[keyframe] }

// capture is like newKeyframe, but returns the latest keyframe if that shows the same moment.
func (l *latestKeyframe) capture(epoch string, p playback, c *sim.Cluster, extra []byte) *keyframe {
	return l.reuse(append(appendInt(keyframeHeader(epoch, c.Seq(), p), int64(c.Now())), extra...), func() *keyframe {
		return newKeyframe(epoch, p, c, extra)
	})
}

func (l *latestKeyframe) reuse(moment []byte, create func() *keyframe) *keyframe {
	k := l.frame.Value()
	if k == nil || !bytes.Equal(k.moment, moment) {
		k = create()
		k.moment, l.frame = moment, weak.Make(k)
	}
	return k
}

func (l *latestKeyframe) forget() { *l = latestKeyframe{} }

// follow records a frame of events that comes after the keyframe.
func (l *latestKeyframe) follow(events []byte) {
	k := l.frame.Value()
	if k == nil {
		return
	}
	k.bytesSince += len(events)
	if !k.isLarge() || len(k.since) == maxFramesSince || k.bytesSince > maxBytesSince {
		l.forget()
		return
	}
	k.since = append(k.since, queued{frame: events})
}

// framesToPresent returns a keyframe no older than the event seq, and any events that have followed it. No two viewers
// of a playing cluster arrive at the same moment, so without those events each would need a large keyframe of its own.
func (a *actor) framesToPresent(seq uint64) []queued {
	if k := a.viewers.latest.frame.Value(); k != nil && k.isLarge() && k.seq >= seq && a.running() {
		return append([]queued{{keyframe: k}}, k.since...)
	}
	return []queued{{keyframe: a.keyframe()}}
}

func (k *keyframe) isLarge() bool { return k.size > maxInlineKeyframe }

// cost is capped so that even the largest keyframe can be sent when no other is.
func (k *keyframe) cost(quota *budget.Quota) int64 { return min(int64(k.size), quota.Limit/2) }

// addReceiver reports whether there is room to send the keyframe. Only its first receiver needs any.
func (k *keyframe) addReceiver(quota *budget.Quota) bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.receivers == 0 && !quota.Take(k.cost(quota), 0) {
		return false
	}
	k.receivers++
	return true
}

func (k *keyframe) removeReceiver(quota *budget.Quota) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.receivers--
	if k.receivers == 0 {
		quota.Return(k.cost(quota))
	}
}

// beginReceiving counts a large keyframe against the server's quota, because slow viewers can each be at another
// moment. If there is no room, it drops the keyframe and returns false after a while, and the viewer catches up with a
// later one.
func (s *Subscriber) beginReceiving(ctx context.Context, k *keyframe) bool {
	if k == nil || !k.isLarge() {
		return true
	}
	s.mu.Lock()
	if s.closed || k.addReceiver(&s.session.live.manager.keyframes) {
		if !s.closed {
			s.receiving = k
		}
		s.mu.Unlock()
		return true
	}
	s.behind = true
	s.keepReplies()
	s.mu.Unlock()
	select {
	case <-ctx.Done():
	case <-time.After(time.Second):
	}
	return false
}

// endReceiving is for a viewer that is done with its last frame. The caller holds mu.
func (s *Subscriber) endReceiving() {
	if s.receiving != nil {
		s.receiving.removeReceiver(&s.session.live.manager.keyframes)
		s.receiving = nil
	}
}
