package raft

import "slices"

// Ready contains the work for the host, in this order. It and everything it points to are valid until the next
// call of Ready. Entries and snapshots are immutable.
type Ready struct {
	// Save must be written and synced, in order, and then confirmed with Persisted; nil if nothing has changed.
	Save *Save
	// Messages can be sent immediately, in any order. Messages that must wait for Save are in a later Ready.
	Messages []Message
	// Install, if not nil, replaces the whole state of the state machine.
	Install *Snapshot
	// Committed must be applied to the state machine in order. These entries may not be on this server's disk
	// yet if a majority of the others has stored them.
	Committed []Entry
	// Reads can be answered after Committed has been applied.
	Reads []Read
}

// Save is an atomic write: after a crash, the disk must contain all of it or nothing, or HardState alone (see
// PersistedHardState). Snapshot, if not nil,
// replaces the log up to its index. From is the index from which Entries replace the log; 0 if the log does not
// change. Entries before First are discarded. If that is not after the snapshot, the host may keep those in
// between for the next start: see CompactKeeping.
type Save struct {
	Seq       Seq
	HardState HardState
	Snapshot  *Snapshot
	From      Index
	Entries   []Entry
	First     Index
}

// outbox collects the contents of the next Ready. There are two buffers: the host uses one while the Node fills
// the other.
type outbox struct {
	messages     []Message
	lentMessages []Message
	reads        []Read
	lentReads    []Read
	install      *Snapshot
	save         Save
	ready        Ready
}

func (o *outbox) add(m *Message) { o.messages = append(o.messages, *m) }

func (o *outbox) clone() outbox {
	return outbox{messages: slices.Clone(o.messages), reads: slices.Clone(o.reads), install: o.install}
}

// Ready returns the work that the inputs since the last call have caused. ok is false if there is none. All
// commands proposed since the last call are sent together.
func (n *Node) Ready() (rd *Ready, ok bool) {
	if n.role == Leader {
		if n.leader.rounds.wanted {
			n.broadcast()
		}
		n.replicate()
	}
	o := &n.outbox
	rd = &o.ready
	*rd = Ready{}
	if n.disk.dirty() {
		rd.Save = n.save()
	}
	rd.Install, o.install = o.install, nil
	if rd.Install != nil {
		n.lastApplied = rd.Install.Index
	}
	if n.applies(RuleApplyCommitted, n.lastApplied < n.commitIndex) {
		rd.Committed = n.log.slice(n.lastApplied+1, n.commitIndex)
		n.lastApplied = n.commitIndex
	}
	if len(n.reads.waiting) > 0 {
		n.releaseReads()
	}
	if len(o.messages) > 0 {
		o.messages, o.lentMessages = o.lentMessages[:0], o.messages
		rd.Messages = o.lentMessages
	}
	if len(o.reads) > 0 {
		o.reads, o.lentReads = o.lentReads[:0], o.reads
		rd.Reads = o.lentReads
	}
	return rd, rd.Save != nil || len(rd.Messages) > 0 || len(rd.Committed) > 0 || len(rd.Reads) > 0 || rd.Install != nil
}
