package raft

// ProposeNoOp is like Propose for an entry without a command. It costs the same messages and disk writes as any other
// entry.
func (n *Node) ProposeNoOp(now Micros) error {
	n.advance(now)
	switch {
	case n.role != Leader:
		return ErrNotLeader
	case n.leader.transfer.to != None:
		return ErrTransferring
	case n.opt.MaxUncommitted > 0 && n.log.lastIndex()-n.commitIndex >= Index(n.opt.MaxUncommitted):
		return ErrFull
	}
	n.appendToOwnLog(RuleLeaderAppends, NoOp, nil)
	return nil
}
