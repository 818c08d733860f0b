package check

import (
	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// beginsAgain prepares the properties for a new cluster that was forced from one server. The event says what is lost by that. From
// here on only what this server has on its disk counts as decided.
func (w *watcher) beginsAgain(e *sim.Event) *sim.Violation {
	s := w.shadow(e.Server)
	w.forced = e.Server
	s.disk.hard = e.Hard
	s.term = e.Hard.CurrentTerm
	s.since = since{e.Seq, e.Seq, e.Seq, e.Seq, e.Seq}
	s.disk.log.append(e.Entries)
	s.disk.seq, s.log = e.Seq, s.disk.log.clipped()
	conf := &e.Entries[0]
	if decoded, err := raft.DecodeConf(conf.Data); err == nil {
		w.confs = append(w.confs, loggedConf{position{conf.Index, conf.Term}, decoded, e.Seq})
	}
	if e.Lost == 0 {
		return nil
	}
	w.committed.cut(e.FromIndex)
	w.applied.cut(e.FromIndex)
	for _, o := range w.objects {
		o.unsure = true // its last value may be one of those that are lost
	}
	return nil
}

// regains accepts the snapshot of a forced server, which can bring back entries that an earlier forced cluster gave up.
func (w *watcher) regains(e *sim.Event) *sim.Violation {
	if e.Server != w.forced || e.Snapshot == nil || e.Snapshot.Index <= w.applied.last() {
		return nil
	}
	w.applied = ledger[application]{base: e.Snapshot.Index}
	for _, o := range w.objects {
		o.unsure = true
	}
	return nil
}
