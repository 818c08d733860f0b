package check

import (
	"slices"

	"raftplayground/raft"
	"raftplayground/raft/kv"
	"raftplayground/raft/quorum"
	"raftplayground/raft/sim"
)

// initialValues contains what clients can see at the beginning of a run with existing data: values that are certain, and commands on
// disks that may or may not take effect. The clients that sent those commands no longer exist.
type initialValues struct {
	values    map[string]string
	unsettled []kv.Command
}

// initialValuesOf computes the opening. It may underestimate the certain part; then the clients' results are checked less strictly.
func initialValuesOf(cfg sim.Config) initialValues {
	if cfg.Algorithm == sim.MultiPaxos {
		return initialChoicesOf(cfg)
	}
	disks := disksOf(cfg)
	longest, newest := &disks[0], &disks[0]
	for i := range disks {
		if d := &disks[i]; d.last() > longest.last() {
			longest = d
		}
		if d := &disks[i]; d.base.index > newest.base.index {
			newest = d
		}
	}
	machine := cfg.NewMachine()
	if newest.snapshot != nil {
		machine.Load(newest.snapshot.Values, newest.snapshot.Sessions)
	}
	settled := max(newest.base.index, settledUpTo(disks, longest))
	for i := range longest.entries {
		if e := &longest.entries[i]; e.Index > newest.base.index && e.Index <= settled && e.Kind == raft.Normal {
			if command, err := kv.Decode(e.Data); err == nil {
				machine.Apply(uint64(e.Index), command)
			}
		}
	}
	logs := make([][]raft.Entry, len(disks))
	for i := range disks {
		logs[i] = disks[i].entries
	}
	return valuesAfter(machine, settled, logs)
}

// initialChoicesOf is the same for Multi-Paxos: certain are the values chosen for all slots up to the first one that is in doubt.
func initialChoicesOf(cfg sim.Config) initialValues {
	machine := cfg.NewMachine()
	certain := choicesOn(cfg.Start.Servers)
	settled := raft.Index(0)
	for c, ok := certain[1]; ok; c, ok = certain[settled+1] {
		settled++
		if command, err := kv.Decode(c.data); err == nil && c.kind == raft.Normal {
			machine.Apply(uint64(settled), command)
		}
	}
	logs := make([][]raft.Entry, len(cfg.Start.Servers))
	for i := range logs {
		logs[i] = cfg.Start.Servers[i].Log
	}
	return valuesAfter(machine, settled, logs)
}

// valuesAfter returns what clients can see after a machine has applied all settled entries. Later commands in the logs are unsettled.
func valuesAfter(machine *kv.Store, settled raft.Index, logs [][]raft.Entry) initialValues {
	o := initialValues{values: machine.Values()}
	done := map[uint64]uint64{}
	for _, session := range machine.Sessions() {
		done[session.ID] = session.Serial
	}
	for _, log := range logs {
		for i := range log {
			e := &log[i]
			command, err := kv.Decode(e.Data)
			isWrite := err == nil && e.Kind == raft.Normal && command.Op != kv.Register
			isApplied := e.Index <= settled || command.Serial <= done[command.Session]
			if isWrite && !isApplied && !slices.Contains(o.unsettled, command) {
				o.unsettled = append(o.unsettled, command)
			}
		}
	}
	return o
}

// initialDisk is the initial content of a disk.
type initialDisk struct {
	snapshot *sim.SnapshotStart
	base     position
	entries  []raft.Entry
	conf     raft.Conf // the configuration that the server uses; without voters if it knows none
}

func (d *initialDisk) last() raft.Index { return d.base.index + raft.Index(len(d.entries)) }

func disksOf(cfg sim.Config) []initialDisk {
	disks := make([]initialDisk, len(cfg.Start.Servers))
	for i := range disks {
		s, d := &cfg.Start.Servers[i], &disks[i]
		d.snapshot, d.entries = s.Snapshot, s.Log
		if i < cfg.Servers {
			d.conf = founders(cfg)
		}
		if s.Snapshot != nil {
			d.base, d.conf = position{s.Snapshot.Index, s.Snapshot.Term}, s.Snapshot.Conf
		}
		for k := range s.Log {
			if conf, err := raft.DecodeConf(s.Log[k].Data); err == nil && s.Log[k].Kind == raft.ConfEntry {
				d.conf = conf
			}
		}
	}
	return disks
}

// settledUpTo returns the last entry of the longest log that every future leader will have.
//
// If the logs differ only in length, a server can only be elected if a majority has logs that are not longer than its own. So it
// has at least the entries of the shortest such log, and these are never removed. If the logs conflict, only their common prefix
// is certain.
func settledUpTo(disks []initialDisk, longest *initialDisk) raft.Index {
	settled := longest.last()
	for i := range disks {
		if common := commonPrefix(&disks[i], longest); common < disks[i].last() {
			settled = min(settled, common)
		}
	}
	if settled < longest.last() {
		for i := range disks {
			settled = min(settled, commonPrefix(&disks[i], longest))
		}
		return settled
	}
	for i := range disks {
		for _, half := range halves(&disks[i].conf) {
			if len(half) == 0 {
				continue
			}
			var lasts []raft.Index
			for _, id := range half {
				lasts = append(lasts, disks[id-1].last())
			}
			slices.Sort(lasts)
			settled = min(settled, lasts[quorum.Majority(len(lasts))-1])
		}
	}
	return settled
}

// commonPrefix returns the last index up to which a log equals the longest one; 0 if a snapshot hides that.
func commonPrefix(d, longest *initialDisk) raft.Index {
	from := max(d.base.index, longest.base.index)
	if d.last() < from {
		return 0
	}
	same := from
	for same < d.last() && d.entries[same-d.base.index].Term == longest.entries[same-longest.base.index].Term {
		same++
	}
	return same
}
