package session

import (
	"context"
	"errors"

	"raftplayground/raft/sim"
)

// Owners decides which process owns a session when several replicas share a store. Without Owners, this process owns
// all sessions.
type Owners interface {
	// Own makes this process the owner of a name until release is called. It fails if another process has it.
	Own(ctx context.Context, name string) (release func(), err error)
	// Take is Own for a name that another process may have, which loses it.
	Take(ctx context.Context, name string) (release func(), err error)
	// InTouch reports whether this process may accept commands. If not, another one may have taken its sessions.
	InTouch() bool
	// OnLost registers a function to call for each name that this process loses.
	OnLost(lost func(name string))
}

// CodeCutOff refuses a command because the server can't reach the other ones.
const CodeCutOff = "cutOff"

// errLost ends a session that another process has by now.
var errLost = errors.New("another replica owns the session")

// Share makes the manager use its sessions only while it owns their names, which are those of OwnedByID. It must be
// called before KeepIn and before the first session is created.
func (m *Manager) Share(owners Owners) {
	m.owners = owners
	owners.OnLost(m.lose)
}

// OwnedByID returns the name under which the session with this id is owned. Neither id can be derived from it.
func OwnedByID(id string) string { return nameOf(ViewOf(id)) }

// OwnedByView returns the same name for a view id.
func OwnedByView(view string) string { return nameOf(view) }

// own makes this process the session's owner, unless it already is.
func (s *instance) own() (err error) {
	if m := s.manager; m.owners != nil && s.release == nil {
		s.release, err = m.owners.Own(m.ctx, s.name)
	}
	return err
}

// disown lets other processes take the session, which has ended.
func (s *instance) disown() {
	if s.release != nil {
		s.release()
	}
}

// lose ends a session that another process has taken, if it is in memory. Its viewers reconnect and find it there.
func (m *Manager) lose(name string) {
	s := m.registry.get(name)
	if s == nil {
		return
	}
	s.run(func(a *actor) {
		if m.owners.InTouch() { // the last position can still be stored, unless the new owner was faster
			a.lifetime.end()
		} else {
			a.persistence.lose(errLost)
		}
	})
}

// Bring returns the session with this id as Find does, but takes it from another process that has it.
func (m *Manager) Bring(id string) (*Session, error) { return m.BringFrom("", id) }

// BringFrom is Bring for a client, as FindFrom is Find.
func (m *Manager) BringFrom(address, id string) (*Session, error) {
	if m.owners != nil && ValidID(id) {
		release, err := m.owners.Take(m.ctx, OwnedByID(id))
		if err != nil {
			return nil, err
		}
		defer release()
	}
	return m.FindFrom(address, id)
}

// refuseCutOff refuses commands while this process may have lost its sessions.
func refuseCutOff(owners Owners) *sim.Refusal {
	if owners == nil || owners.InTouch() {
		return nil
	}
	return &sim.Refusal{
		Code:   CodeCutOff,
		Reason: "this server can't reach its storage, so the command did not take effect; try again in a moment",
	}
}
