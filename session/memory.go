package session

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"raftplayground/internal/budget"
	"raftplayground/raft/memory"
	"raftplayground/raft/sim"
)

const (
	// largeCluster is far more than a lesson or ordinary play takes.
	largeCluster = 1 << 20
	// measureEvery is how many events a cluster can produce before it is measured again.
	measureEvery = 512
	// justUsed protects a cluster whose page is still loading, and has no viewer yet.
	justUsed    = 5 * time.Second
	retryMemory = 10 * time.Second
)

// clusterMemory bounds the bytes of all loaded clusters. As it fills up, clusters without viewers are suspended. If that isn't
// enough, large clusters are refused at 6/8 of the limit and stop growing at 7/8, which leaves the rest to ordinary ones.
type clusterMemory struct {
	limit      int64
	used       atomic.Int64
	registry   *registry
	idleExpiry time.Duration
	reclaiming budget.Slots // a single slot, because saving a large cluster takes memory too
	early      sync.Map     // the names of clusters that were suspended here, and would otherwise still be loaded
}

func (cm *clusterMemory) limitError() error {
	return &LimitError{LimitMemory, int(cm.limit >> 20), retryMemory}
}

// shortage returns the usage in megabytes.
func (cm *clusterMemory) shortage() Shortage {
	return Shortage{LimitMemory, int(cm.used.Load() >> 20), int(cm.limit >> 20)}
}

// admit counts a cluster that is about to be loaded. Unless it fails, the caller must eventually call s.size.release.
func (cm *clusterMemory) admit(ctx context.Context, s *instance, a *actor) error {
	if s.size.bytes.Load() > 0 {
		return nil
	}
	s.size.measure(cm, a)
	limit := cm.limit
	if s.size.isLarge() {
		if limit = limit / 8 * 6; budget.HeapNearlyFull() {
			limit = min(limit, cm.used.Load()-s.size.bytes.Load()) // it has to replace another one
		}
	}
	limit = max(limit, s.size.bytes.Load()) // any stored cluster must open on an empty server
	if cm.used.Load() > limit && cm.reclaiming.AcquireWithin(ctx, time.Second) == nil {
		cm.reclaim(limit)
	}
	if cm.used.Load() > limit {
		s.size.release(cm)
		return cm.limitError()
	}
	return nil
}

// reclaim suspends the largest clusters without viewers until the rest fit into limit. It releases the caller's slot.
func (cm *clusterMemory) reclaim(limit int64) {
	defer cm.reclaiming.Release()
	for cm.used.Load() > limit {
		var largest *instance
		idleSince := time.Now().Add(-justUsed).UnixNano()
		for s := range cm.registry.all {
			idle := !s.activity.watched.Load() && s.activity.lastCall.Load() <= idleSince
			if idle && (largest == nil || s.size.bytes.Load() > largest.size.bytes.Load()) {
				largest = s
			}
		}
		if largest == nil {
			return
		}
		largest.run(func(a *actor) {
			if a.viewers.empty() {
				a.lifetime.end()
				// A request that has already found the session should try again, and not conclude that it is gone.
				largest.lock.endedBy = errors.Join(ErrEnded, cm.limitError())
				name, mark := largest.name, time.Now()
				cm.early.Store(name, mark)
				time.AfterFunc(cm.idleExpiry, func() { cm.early.CompareAndDelete(name, mark) })
			}
		})
	}
}

// reclaimSoon makes room in the background for clusters that have grown.
func (cm *clusterMemory) reclaimSoon() {
	if limit := cm.limit / 8 * 6; cm.used.Load() > limit {
		select {
		case cm.reclaiming <- struct{}{}:
			go cm.reclaim(limit)
		default:
		}
	}
}

// suspendedEarly reports whether a cluster's journal must not be deleted to make room for another one.
func (cm *clusterMemory) suspendedEarly(name string) bool {
	_, ok := cm.early.Load(name)
	return ok
}

// mayGrow reports whether a loaded cluster of this size may simulate further. The limit on the number of clusters covers those
// of the usual size.
func (cm *clusterMemory) mayGrow(bytes int64) bool {
	if bytes > largeCluster {
		return cm.used.Load() <= max(bytes, cm.limit/8*7)
	}
	return bytes <= clusterBytes || cm.used.Load() <= cm.limit
}

// refuseGrowth returns the refusal for a command that could make the cluster larger, if there is no room for that.
func (a *actor) refuseGrowth(cmd *command) *sim.Refusal {
	cm := a.manager.memory
	if cmd.do == doPause || cmd.do == doSpeed || cmd.do == doPace || cm.mayGrow(a.bytes) {
		return nil
	}
	cm.reclaimSoon()
	return &sim.Refusal{Code: string(LimitMemory), Reason: "the server has too little memory for this large cluster now; try again later, or start a new cluster"}
}

// clusterSize is one cluster's part of clusterMemory. Only bytes may be read without the session's lock.
type clusterSize struct {
	bytes atomic.Int64

	// The cluster when it was measured.
	seq             uint64
	epoch           string
	loading, beside bool
}

func (z *clusterSize) isLarge() bool { return z.bytes.Load() > largeCluster }

// update measures the cluster if it may have changed much.
func (z *clusterSize) update(cm *clusterMemory, a *actor) {
	if a.viewers.epoch != z.epoch || a.seq()-z.seq >= measureEvery || z.loading != (a.snapshot != nil) || z.beside != (a.sideBySide != nil) {
		z.measure(cm, a)
		cm.reclaimSoon()
	}
}

func (z *clusterSize) measure(cm *clusterMemory, a *actor) {
	var l memory.Ledger
	if a.snapshot != nil {
		l.Add(3 * len(a.snapshot.State)) // with the run that is being replayed
	} else {
		l.Add(a.timeline.Memory())
	}
	if a.sideBySide != nil {
		a.sideBySide.run.cluster.Memory(&l)
	}
	z.seq, z.epoch, z.loading, z.beside = a.seq(), a.viewers.epoch, a.snapshot != nil, a.sideBySide != nil
	a.bytes = int64(l.Bytes())
	cm.used.Add(a.bytes - z.bytes.Swap(a.bytes))
}

// release stops counting the cluster. It may be called repeatedly.
func (z *clusterSize) release(cm *clusterMemory) { cm.used.Add(-z.bytes.Swap(0)) }
