package session

import (
	"cmp"
	"errors"
	"slices"
	"sync"
	"time"
)

const (
	// justUsed protects a cluster whose page is still loading, and has no viewer yet.
	justUsed     = 5 * time.Second
	reclaimEvery = time.Second
	// dropCachesEvery keeps the caches useful to a class that opens one link, even if memory is short all day.
	dropCachesEvery = time.Minute
)

// reclaimSoon makes room in the background for clusters that have grown.
func (cm *clusterMemory) reclaimSoon() {
	if cm.used.Load() > cm.firstThreshold() && cm.watching.CompareAndSwap(false, true) {
		go cm.watch()
	}
}

// watch reclaims memory for as long as it is short. Viewers can leave at any time, and the server must then recover
// without another request.
func (cm *clusterMemory) watch() {
	for short := true; short; {
		cm.reclaim(cm.firstThreshold())
		usage := cm.shortage()
		cm.admission.warnOf(usage.Limit, usage.Used, usage.Max)
		short = cm.used.Load() > cm.firstThreshold()
		select {
		case <-cm.ctx.Done():
			return
		case <-time.After(reclaimEvery):
		}
	}
	cm.watching.Store(false)
	cm.reclaimSoon()
}

// reclaim tries to fit the clusters into target bytes. It starts with what visitors miss least.
func (cm *clusterMemory) reclaim(target int64) {
	if cm.used.Load() <= target || cm.reclaiming.AcquireWithin(cm.ctx, time.Second) != nil {
		return
	}
	defer cm.reclaiming.Release()
	cm.thinAll(target, thresholds[0].spacing)
	if cm.used.Load() <= target {
		return
	}
	cm.caches.drop()
	cm.largestFirst(target, isUnused, cm.suspend)
	cm.thinAsNeeded(func(t threshold) { cm.thinAll(max(target, cm.bytesAt(t)), t.spacing) })
}

func (cm *clusterMemory) thinAll(target int64, spacing uint64) {
	cm.largestFirst(target,
		func(s *instance) bool { return s.size.spacing.Load() < spacing },
		func(s *instance, a *actor) { s.size.thin(cm, a, spacing) })
}

// largestFirst calls free for the eligible clusters until all fit into target bytes. It skips those that are busy: they
// may be waiting for storage, and they thin their own checkpoints when they are done.
func (cm *clusterMemory) largestFirst(target int64, eligible func(*instance) bool, free func(*instance, *actor)) {
	if cm.used.Load() <= target {
		return
	}
	type sized struct {
		*instance
		bytes int64 // a copy that can't change during the sort
	}
	var all []sized
	for s := range cm.admission.registry.all {
		if eligible(s) {
			all = append(all, sized{s, s.size.bytes.Load()})
		}
	}
	slices.SortFunc(all, func(a, b sized) int { return cmp.Compare(b.bytes, a.bytes) })
	for _, s := range all {
		if cm.used.Load() > target && s.lock.tryAcquire() {
			s.runLocked(func(a *actor) { free(s.instance, a) })
		}
	}
}

func isUnused(s *instance) bool {
	commandWaits := len(s.lock.first) > 0 // for the replay
	lastCall := time.Unix(0, s.activity.lastCall.Load())
	return !s.activity.watched.Load() && !commandWaits && time.Since(lastCall) >= justUsed
}

func (cm *clusterMemory) suspend(s *instance, a *actor) {
	if !isUnused(s) { // a visitor has returned in the meantime
		return
	}
	a.lifetime.end()
	// A request that has already found the session should try again, and not conclude that it is gone.
	s.lock.endedBy = errors.Join(ErrEnded, cm.limitError())
	if a.persistence.stored() {
		name, mark := s.name, time.Now()
		cm.early.Store(name, mark)
		time.AfterFunc(a.lifetime.idleExpiry, func() { cm.early.CompareAndDelete(name, mark) })
	}
}

// suspendedEarly reports whether a cluster's journal must not be deleted to make room for another one.
func (cm *clusterMemory) suspendedEarly(name string) bool {
	_, ok := cm.early.Load(name)
	return ok
}

// countSuspendedEarly counts those journals, unless their clusters have resumed.
func (cm *clusterMemory) countSuspendedEarly() (n int) {
	for name := range cm.early.Range {
		if cm.admission.registry.get(name.(string)) == nil {
			n++
		}
	}
	return n
}

// caches are the other packages' results that can be recomputed.
type caches struct {
	mu      sync.Mutex
	drops   []func()
	dropped time.Time
}

// OnLowMemory registers functions that empty caches. The manager calls them before it suspends or refuses a cluster for
// lack of memory. They must not call the manager.
func (m *Manager) OnLowMemory(drops ...func()) {
	c := &m.memory.caches
	c.mu.Lock()
	defer c.mu.Unlock()
	c.drops = append(c.drops, drops...)
}

func (c *caches) drop() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if time.Since(c.dropped) >= dropCachesEvery {
		c.dropped = time.Now()
		for _, drop := range c.drops {
			drop()
		}
	}
}
