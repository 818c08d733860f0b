package sim

import (
	"errors"
	"fmt"
	"slices"

	"raftplayground/raft"
	"raftplayground/raft/kv"
)

// validate returns an error if the start is invalid for a run with this configuration.
func (s *Start) validate(cfg *Config) error {
	if n := len(s.Servers); n < cfg.Servers || n > MaxServers {
		return fmt.Errorf(`start: lists %d servers, but must list between %d (the value of "servers") and %d`,
			n, cfg.Servers, MaxServers)
	}
	entries, keys := 0, 0
	for i := range s.Servers {
		server := &s.Servers[i]
		if err := server.validate(cfg, len(s.Servers)); err != nil {
			return fmt.Errorf("start: %v: %w", raft.NodeID(i+1), err)
		}
		entries += len(server.Log)
		if server.Snapshot != nil {
			keys += len(server.Snapshot.Values)
		}
	}
	switch {
	case entries > maxStartEntries:
		return fmt.Errorf("start: the logs have %d entries in total, but the limit is %d", entries, maxStartEntries)
	case keys > maxStartKeys:
		return fmt.Errorf("start: the snapshots have %d keys in total, but the limit is %d", keys, maxStartKeys)
	case int(s.Contact) > len(s.Servers):
		return fmt.Errorf("start: contact: unknown server %v; use S1 to S%d", s.Contact, len(s.Servers))
	}
	if w := s.Workload; w != nil {
		if err := w.Validate(); err != nil {
			return fmt.Errorf("start: workload: %w", err)
		}
		if w.Clients == 0 {
			return fmt.Errorf("start: workload: clients: must be between 1 and %d; "+
				"omit the workload if you don't want clients", maxClients)
		}
	}
	for i, link := range s.Cuts {
		if err := s.validateLink(link[0], link[1]); err != nil {
			return fmt.Errorf("start: cuts: item %d: %w", i+1, err)
		}
	}
	for i := range s.Links {
		link := &s.Links[i]
		if err := s.validateLink(link.From, link.To); err != nil {
			return fmt.Errorf("start: links: item %d: %w", i+1, err)
		}
		if now := link.over(cfg.Network); now.Validate() != nil {
			return fmt.Errorf("start: links: item %d: %w", i+1, now.Validate())
		}
		if slices.ContainsFunc(s.Links[:i], func(l Link) bool { return l.From == link.From && l.To == link.To }) {
			return fmt.Errorf("start: links: item %d: duplicate link", i+1)
		}
	}
	return nil
}

func (s *Start) validateLink(from, to raft.NodeID) error {
	for _, id := range []raft.NodeID{from, to} {
		if id == raft.None || int(id) > len(s.Servers) {
			return fmt.Errorf("unknown server %v; use S1 to S%d", id, len(s.Servers))
		}
	}
	if from == to {
		return errors.New("a link must connect two different servers")
	}
	return nil
}

func (s *ServerStart) validate(cfg *Config, servers int) error {
	term := s.HardState.CurrentTerm
	switch {
	case term > maxStartNumber:
		return fmt.Errorf("currentTerm: got %d, but must be at most %d", term, int64(maxStartNumber))
	case int(s.HardState.VotedFor) > servers:
		return fmt.Errorf("votedFor: unknown server %v; use S1 to S%d", s.HardState.VotedFor, servers)
	case term == 0 && s.HardState.VotedFor != raft.None:
		return fmt.Errorf("votedFor: got %v, but a server can't vote in term 0", s.HardState.VotedFor)
	case s.Former > maxStartNumber || s.Former > 0 && !s.Crashed:
		return fmt.Errorf("former: got %d, but must be 0, or a log index if the server is crashed", s.Former)
	case s.Write != nil && (*s.Write < 0 || *s.Write > maxSpan):
		return fmt.Errorf("write: got %d, but must be between 0 and %d µs", *s.Write, maxSpan)
	}
	if _, ok := rateOf(s.Rate); !ok && s.Rate != 0 {
		return fmt.Errorf("rate: got %v, but must be between 0.5 and 2, where 1 is an accurate clock", s.Rate)
	}
	if !s.Options.IsZero() {
		own := s.Options.over(*cfg)
		own.Start = nil // validating it again would recurse
		if err := own.Validate(); err != nil {
			return fmt.Errorf("options: %w", err)
		}
	}
	before := raft.Entry{}
	if at := s.Snapshot; at != nil {
		if cfg.Algorithm == MultiPaxos {
			return errors.New("snapshot: snapshots are not supported with Multi-Paxos")
		}
		if err := at.validate(cfg, term, servers); err != nil {
			return fmt.Errorf("snapshot: %w", err)
		}
		before = raft.Entry{Index: at.Index, Term: at.Term}
	}
	for i := range s.Log {
		e := &s.Log[i]
		isAcceptedValue := e.Term > 0 && e.Term <= term && e.Kind != raft.ConfEntry
		switch {
		case e.Index != before.Index+1:
			return fmt.Errorf("log: entry %d can't follow entry %d; indexes must be consecutive", e.Index, before.Index)
		case cfg.Algorithm == MultiPaxos && (isGap(e) || isAcceptedValue):
			before = raft.Entry{Index: e.Index} // each slot has its own ballot
			if isGap(e) {
				continue
			}
		case e.Term == 0 || e.Term < before.Term || e.Term > term:
			return fmt.Errorf("log: entry %d: the term is %d, "+
				"but must be between %d (terms never decrease) and %d (currentTerm)",
				e.Index, e.Term, max(before.Term, 1), term)
		}
		if err := validateEntry(e, cfg, servers); err != nil {
			return fmt.Errorf("log: entry %d: %w", e.Index, err)
		}
		before = *e
	}
	return nil
}

func validateEntry(e *raft.Entry, cfg *Config, servers int) error {
	switch e.Kind {
	case raft.NoOp:
		if len(e.Data) > 0 {
			return errors.New("a noop entry must not have data")
		}
		return nil
	case raft.ConfEntry:
		conf, err := raft.DecodeConf(e.Data)
		if err != nil {
			return errNoConf
		}
		return validateConf(&conf, servers)
	case raft.Normal:
		return validateCommand(e, cfg)
	}
	return errors.New("unknown entry type")
}

func validateCommand(e *raft.Entry, cfg *Config) error {
	c, err := kv.Decode(e.Data)
	switch {
	case err != nil || c.Op == kv.Get:
		return errors.New("type: must be noop, config, write, cas, delete or register")
	case c.Serial < 1 || c.Serial > maxStartNumber:
		return fmt.Errorf("serial: got %d, but must be between 1 and %d", c.Serial, int64(maxStartNumber))
	case c.Op != kv.Register:
		if err := validateSession(c.Session, cfg, e.Index-1); err != nil {
			return err
		}
		return validateTexts(c.Key, c.Value, c.Expect)
	case cfg.Sessions == 0:
		return errors.New(`type: register entries require the "sessions" option`)
	case c.Session < 1 || c.Session > maxClients:
		return fmt.Errorf("client: must be C1 to C%d", maxClients)
	case c.Key != "" || c.Value != "" || c.Expect != "":
		return errors.New("data: a register entry must not have a key or a value")
	}
	return nil
}

// validateSession checks the number of a session that must have been opened by entry last or earlier.
func validateSession(session uint64, cfg *Config, last raft.Index) error {
	client := kv.ClientOf(session)
	opened := raft.Index(session-client) / raft.Index(kv.SessionAt(1, 0))
	switch {
	case client < 1 || client > maxClients:
		return fmt.Errorf("client: must be C1 to C%d", maxClients)
	case cfg.Sessions == 0 && opened != 0:
		return errors.New(`session: session numbers require the "sessions" option`)
	case cfg.Sessions > 0 && (opened < 1 || opened > last):
		return fmt.Errorf("session: got %d, but must be the index of the session's register entry, between 1 and %d",
			opened, last)
	}
	return nil
}

func (s *SnapshotStart) validate(cfg *Config, currentTerm raft.Term, servers int) error {
	switch {
	case s.Index < 1 || s.Index > maxStartNumber:
		return fmt.Errorf("lastIncludedIndex: got %d, but must be between 1 and %d", s.Index, int64(maxStartNumber))
	case s.Term < 1 || s.Term > currentTerm:
		return fmt.Errorf("lastIncludedTerm: got %d, but must be between 1 and %d (currentTerm)", s.Term, currentTerm)
	case cfg.Sessions > 0 && len(s.Sessions) > cfg.Sessions:
		return fmt.Errorf(`clients: lists %d sessions, but the "sessions" option allows only %d`,
			len(s.Sessions), cfg.Sessions)
	}
	if err := validateConf(&s.Conf, servers); err != nil {
		return fmt.Errorf("config: %w", err)
	}
	if err := validateValues(s.Values); err != nil {
		return fmt.Errorf("machine: %w", err)
	}
	for i, session := range s.Sessions {
		if err := s.validateClient(session, cfg); err != nil {
			return fmt.Errorf("clients: item %d: %w", i+1, err)
		}
		if slices.ContainsFunc(s.Sessions[:i], func(before kv.Session) bool { return before.ID == session.ID }) {
			return fmt.Errorf("clients: item %d: duplicate session", i+1)
		}
	}
	return nil
}

// validateValues returns the error of the first invalid key in sorted order. It doesn't sort them all, because each change of
// an option validates the start again.
func validateValues(values map[string]string) (first error) {
	var firstKey string
	for key, value := range values {
		err := validateTexts(key, value)
		if err != nil && (first == nil || key < firstKey) {
			first, firstKey = err, key
		}
	}
	return first
}

func (s *SnapshotStart) validateClient(session kv.Session, cfg *Config) error {
	if err := validateSession(session.ID, cfg, s.Index); err != nil {
		return err
	}
	switch {
	case session.Serial > maxStartNumber:
		return fmt.Errorf("serial: got %d, but must be at most %d", session.Serial, int64(maxStartNumber))
	case session.Used > uint64(s.Index):
		return fmt.Errorf("index: got %d, but must be at most %d (lastIncludedIndex)", session.Used, s.Index)
	case session.Result.Outcome > kv.Expired:
		return errors.New("outcome: must be ok, mismatch or expired")
	}
	return validateTexts("key", session.Result.Value)
}

var errNoConf = errors.New("invalid configuration: list at least one voter, sort the servers, " +
	"don't repeat any, and don't list a voter as a learner")

func validateConf(c *raft.Conf, servers int) error {
	if _, err := raft.DecodeConf(c.Encode()); err != nil {
		return errNoConf
	}
	for _, id := range c.Members() {
		if int(id) > servers {
			return fmt.Errorf("unknown server %v; use S1 to S%d", id, servers)
		}
	}
	return nil
}
