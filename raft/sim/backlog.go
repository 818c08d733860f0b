package sim

import "raftplayground/raft"

// entrySize is the size of an entry in bytes, without its data.
const entrySize = 48

// Backlog returns the bytes of entries and snapshots that are in flight, wait for a disk, or wait for a frozen server.
// Copies that share memory all count, because State and Hash spell out each one.
func (c *Cluster) Backlog() int {
	bytes := c.net.backlog
	for _, s := range c.servers {
		bytes += s.disk.backlog
		if s.stall != nil {
			bytes += s.stall.backlog
		}
	}
	return bytes
}

func (m *Message) payload() int {
	bytes := entriesSize(m.Raft.Entries) + len(m.Raft.Data)
	if m.Paxos != nil {
		for i := range m.Paxos.Entries {
			bytes += entrySize + len(m.Paxos.Entries[i].Data)
		}
	}
	return bytes
}

func saveSize(save *raft.Save) int {
	if save.Snapshot != nil {
		return entriesSize(save.Entries) + len(save.Snapshot.Data)
	}
	return entriesSize(save.Entries)
}

func entriesSize(entries []raft.Entry) (bytes int) {
	for i := range entries {
		bytes += entrySize + len(entries[i].Data)
	}
	return bytes
}
