package session

import (
	"log/slog"
	"slices"
	"time"

	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// viewers are a session's subscribers and the stream of events that they share.
type viewers struct {
	subs             []*Subscriber
	withoutForecasts int // subscribers that don't accept forecasts

	counted      int // subscribers that count against the limit
	limit        int
	limitWarning Warning
	retry        retryEstimator

	epoch    string    // identifies a gapless sequence of events; each move to another moment starts a new one
	pending  batch     // events that haven't been sent yet
	history  history   // the most recent events sent in this epoch
	lastSent time.Time // when the last frame was broadcast
	latest   latestKeyframe
}

func newViewers(limit int, now time.Time) viewers {
	return viewers{limit: limit, retry: retryEstimator{now}, epoch: newEpoch(), lastSent: now}
}

func (v *viewers) empty() bool { return len(v.subs) == 0 }

func (v *viewers) checkLimit() error {
	if v.counted >= v.limit {
		return &LimitError{LimitViewersPerSession, v.limit, v.retry.wait()}
	}
	return nil
}

func (v *viewers) warnIfNearLimit(log *slog.Logger, session slog.LogValuer) {
	usage := Shortage{LimitViewersPerSession, v.counted, v.limit}
	v.limitWarning.Update(log, usage, hints[LimitViewersPerSession], "session", session)
}

func (v *viewers) add(sub *Subscriber) {
	v.subs = append(v.subs, sub)
	if sub.counted {
		v.counted++
	}
	if !sub.acceptsForecasts {
		v.withoutForecasts++
	}
}

func (v *viewers) remove(sub *Subscriber) {
	i := slices.Index(v.subs, sub)
	if i < 0 {
		return
	}
	v.subs = slices.Delete(v.subs, i, i+1)
	if sub.counted {
		v.counted--
		v.retry.released()
	}
	if !sub.acceptsForecasts {
		v.withoutForecasts--
	}
}

// record encodes an event for the next flush.
func (v *viewers) record(e *sim.Event) { v.pending.add(e.Seq, e) }

// discardPending drops the events of a command that didn't take effect.
func (v *viewers) discardPending() { v.pending.reset() }

// flush moves the pending events to the history and broadcasts those after seq `known`, which is the last event that
// viewers already have from a forecast. It reports whether it sent a frame.
func (v *viewers) flush(now raft.Micros, known uint64) bool {
	sent := chunk{first: v.pending.first, events: v.pending.data, ends: slices.Clone(v.pending.ends)}
	var frame []byte
	frame, sent.events = eventsFrame(v.epoch, now, sent)
	v.pending.reset()
	v.history.add(sent)
	v.latest.follow(frame)
	if known >= sent.last() {
		return false
	}
	if known >= sent.first {
		frame, _ = eventsFrame(v.epoch, now, sent.from(known+1))
	}
	v.broadcast(frame)
	return true
}

func (v *viewers) broadcast(frame []byte) {
	v.lastSent = time.Now()
	for _, sub := range v.subs {
		sub.push(frame, false)
	}
}

// broadcastKeyframe calls capture only if there are viewers.
func (v *viewers) broadcastKeyframe(capture func() *keyframe) {
	v.lastSent = time.Now()
	if v.empty() {
		return
	}
	k := capture()
	for _, sub := range v.subs {
		sub.enqueue(queued{keyframe: k})
	}
}

func (v *viewers) beginEpoch() {
	v.epoch = newEpoch()
	v.latest.forget()
	v.dropHistory()
}

func (v *viewers) dropHistory() { v.history = history{} }

// wakeAll lets idle subscribers notice that the session has ended.
func (v *viewers) wakeAll() {
	for _, sub := range v.subs {
		sub.Wake()
	}
}
