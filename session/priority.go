package session

import (
	"context"

	"raftplayground/session/persist"
)

// This file decides who comes first at a limit. A stored cluster is somebody's work, so after a restart or a dropped connection, it
// must get back in even if newcomers were faster:
//
//   - It may exceed the limits on memory and on clusters by a margin, and it resumes on an overloaded server, because it is paused.
//   - Beyond the margin for clusters, it takes the place of a visit, which loses nothing (see visit.go). So does its first viewer at
//     the limit on viewers, which has no margin because it follows from the open file limit.

// A claim is a reason for a cluster to take more of a limit.
type claim int

const (
	creating claim = iota + 1
	growing
	resuming // a stored cluster
)

// resumingSixteenths is how much of a limit may be in use when a stored cluster resumes.
const resumingSixteenths = 20

// claimOf returns the claim of a cluster that is being loaded.
func claimOf(stored bool) claim {
	if stored {
		return resuming
	}
	return creating
}

// places returns how many clusters a limit allows for this claim.
func (c claim) places(limit int) int {
	if c == resuming {
		return max(limit, (limit*resumingSixteenths+15)/16) // a huge limit overflows
	}
	return limit
}

// admitReturn reserves a slot for a session that isn't in memory. It only asks the store once a newcomer would be refused.
func (m *Manager) admitReturn(name, address string) error {
	err := m.admission.acquireSession(address, creating)
	if _, limited := err.(*LimitError); !limited || m.loads.AcquireWithin(context.Background(), retryBusy) != nil {
		return err
	}
	stored := persist.Has(m.store, name)
	m.loads.Release()
	if !stored {
		return err
	}
	return m.admission.acquireSession(address, resuming)
}

// viewerClaim returns the claim of the session's next viewer.
func (s *instance) viewerClaim() claim {
	return claimOf(s.activity.stored.Load() && !s.activity.watched.Load())
}

// displaceable returns the session that a claim can evict although it has viewers: the latest visit of an address or, if address
// is empty, of anyone. It returns nil if there is none.
func (c claim) displaceable(sessions *registry, address string) (latest *instance) {
	if c != resuming {
		return nil
	}
	for s := range sessions.all {
		if s.activity.watched.Load() && !s.activity.stored.Load() && (address == "" || s.address == address) &&
			(latest == nil || s.began.After(latest.began)) {
			latest = s
		}
	}
	return latest
}

// displace ends a visit, unless it has been stored in the meantime. Its page keeps reconnecting, as a newcomer.
func (s *instance) displace() {
	stored := false
	_ = s.peek(s.manager.ctx, func(a *actor) error { // it may have ended already
		if stored = a.persistence.stored(); !stored {
			a.lifetime.end()
		}
		return nil
	})
	if !stored {
		s.unregister()
	}
}
