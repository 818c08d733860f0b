package sim

import (
	"encoding/json"
	"fmt"

	"raftplayground/raft"
)

// OwnOptions are the options that a server has for itself, as during a rolling change or with an old version among new
// ones. Where a field is nil, the cluster's value applies.
type OwnOptions struct {
	ElectionTimeout *[2]raft.Micros `json:"electionTimeout,omitempty"`
	Heartbeat       *raft.Micros    `json:"heartbeat,omitempty"`
	PreVote         *bool           `json:"preVote,omitempty"`
	CheckQuorum     *bool           `json:"checkQuorum,omitempty"`
	LeaderLease     *bool           `json:"leaderLease,omitempty"`
	ClockDrift      *int64          `json:"clockDrift,omitempty"`
	EmptyHeartbeats *bool           `json:"emptyHeartbeats,omitempty"`
	ManualLeave     *bool           `json:"manualLeave,omitempty"`
	SnapshotEvery   *int            `json:"snapshotEvery,omitempty"`
	SnapshotChunk   *int            `json:"snapshotChunk,omitempty"`
	MaxBatch        *int            `json:"maxBatch,omitempty"`
	MaxInFlight     *int            `json:"maxInFlight,omitempty"`
	WaitForDisk     *bool           `json:"waitForDisk,omitempty"`
}

// options returns the options in a "configure".
func (a *Action) options() OwnOptions {
	return OwnOptions{a.ElectionTimeout, a.Heartbeat, a.PreVote, a.CheckQuorum, a.LeaderLease, a.ClockDrift,
		a.EmptyHeartbeats, a.ManualLeave, a.SnapshotEvery, a.SnapshotChunk, a.MaxBatch, a.MaxInFlight, a.WaitForDisk}
}

// IsZero reports whether the server has no options of its own.
func (o OwnOptions) IsZero() bool { return o == OwnOptions{} }

// over returns the configuration with these options.
func (o *OwnOptions) over(cfg Config) Config {
	set(&cfg.ElectionTimeout, o.ElectionTimeout)
	set(&cfg.Heartbeat, o.Heartbeat)
	set(&cfg.PreVote, o.PreVote)
	set(&cfg.CheckQuorum, o.CheckQuorum)
	set(&cfg.LeaderLease, o.LeaderLease)
	set(&cfg.ClockDrift, o.ClockDrift)
	set(&cfg.EmptyHeartbeats, o.EmptyHeartbeats)
	set(&cfg.ManualLeave, o.ManualLeave)
	set(&cfg.SnapshotEvery, o.SnapshotEvery)
	set(&cfg.SnapshotChunk, o.SnapshotChunk)
	set(&cfg.MaxEntriesPerAppend, o.MaxBatch)
	set(&cfg.MaxInFlight, o.MaxInFlight)
	set(&cfg.WaitForDisk, o.WaitForDisk)
	return cfg
}

// merge overwrites the options that are set in other.
func (o *OwnOptions) merge(other *OwnOptions) {
	copyIfSet(&o.ElectionTimeout, other.ElectionTimeout)
	copyIfSet(&o.Heartbeat, other.Heartbeat)
	copyIfSet(&o.PreVote, other.PreVote)
	copyIfSet(&o.CheckQuorum, other.CheckQuorum)
	copyIfSet(&o.LeaderLease, other.LeaderLease)
	copyIfSet(&o.ClockDrift, other.ClockDrift)
	copyIfSet(&o.EmptyHeartbeats, other.EmptyHeartbeats)
	copyIfSet(&o.ManualLeave, other.ManualLeave)
	copyIfSet(&o.SnapshotEvery, other.SnapshotEvery)
	copyIfSet(&o.SnapshotChunk, other.SnapshotChunk)
	copyIfSet(&o.MaxBatch, other.MaxBatch)
	copyIfSet(&o.MaxInFlight, other.MaxInFlight)
	copyIfSet(&o.WaitForDisk, other.WaitForDisk)
}

// appendDigest adds the options if there are any, so that runs without them keep their hashes.
func (o *OwnOptions) appendDigest(d *digest) {
	if !o.IsZero() {
		raw, _ := json.Marshal(o) // can't fail: they are numbers and flags
		d.text(string(raw))
	}
}

// settings returns the configuration that applies to the server.
func (s *server) settings() Config { return s.own.over(s.c.cfg) }

// configureOne changes the options of one server. Without any options, the cluster's apply again.
func (c *Cluster) configureOne(a *Action) error {
	s := c.server(a.Server)
	asked := a.options()
	changed := OwnOptions{}
	reason := "followed"
	switch {
	case !asked.IsZero():
		changed = s.own
		changed.merge(&asked)
		reason = "own"
	case s.own.IsZero():
		return impossible("noOwnOptions", s.id)
	}
	if err := changed.over(c.cfg).Validate(); err != nil {
		return wrongOptions(err)
	}
	s.own = changed
	c.checkLeaseAssumptions()
	c.emit(Event{Kind: ServerOptions, Server: s.id, Reason: reason, Own: &changed})
	return s.reconfigure()
}

// validateOptions returns an error if a server's own options don't go with the cluster's.
func (c *Cluster) validateOptions(cfg *Config) error {
	if err := cfg.Validate(); err != nil {
		return err
	}
	for _, s := range c.servers {
		if s.own.IsZero() {
			continue
		}
		if err := s.own.over(*cfg).Validate(); err != nil {
			return fmt.Errorf("%v: %w", s.id, err)
		}
	}
	return nil
}
