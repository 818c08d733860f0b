package puzzle

import (
	"slices"
	"strings"
)

// future is a state of the logs that some sequence of leaders can bring about.
type future struct {
	logs   logs
	reigns []reign
}

// futures searches breadth first for every way in which leaders can make logs less up to date.
//
// Looking at who can win now isn't enough. A leader that repairs a follower's log can crash after the first entry, which
// leaves that log ending in an older term. The follower may then vote for a candidate that it would have refused.
// Nothing else that a leader does can help a candidate who lacks one of the leader's entries: new entries only make logs more
// up to date.
func futures(start logs) []future {
	found := []future{{logs: start}}
	seen := map[string]bool{start.key(): true}
	for i := 0; i < len(found); i++ {
		now := found[i]
		for _, leader := range now.logs.winners() {
			for _, r := range setbacks(now.logs, leader) {
				next := slices.Clone(now.logs)
				for follower := range next {
					if index := r.copies[follower]; index > 0 {
						next[follower] = next[leader][:index]
					}
				}
				if key := next.key(); !seen[key] {
					seen[key] = true
					found = append(found, future{next, append(slices.Clip(now.reigns), r)})
				}
			}
		}
	}
	return found
}

// setbacks returns a reign for each set of followers whose logs the leader can make less up to date.
func setbacks(ls logs, leader int) []reign {
	reigns := []reign{{leader: leader}}
	for follower, l := range ls {
		index := l.shared(ls[leader]) + 1
		if index > len(ls[leader]) || byRecency(ls[leader][:index], l) >= 0 {
			continue
		}
		for _, r := range reigns {
			r.copies[follower] = index
			reigns = append(reigns, r)
		}
	}
	return reigns[1:]
}

// threatens reports whether a log lacks a prefix and is more up to date. Otherwise no server that has the prefix will ever vote
// for one that doesn't.
func (ls logs) threatens(prefix log) bool {
	return slices.ContainsFunc(ls, func(l log) bool { return !l.has(prefix) && byRecency(l, prefix) > 0 })
}

func (ls logs) key() string {
	var b strings.Builder
	for _, l := range ls {
		b.WriteString(string(l))
		b.WriteByte(0)
	}
	return b.String()
}

// inEveryWinner returns the longest prefix that every server that can win in any of the futures has.
func inEveryWinner(all ...future) log {
	prefix := all[0].logs.newest()
	for _, f := range all {
		for _, l := range f.logs {
			if f.logs.canWin(l) {
				prefix = prefix[:prefix.shared(l)]
			}
		}
	}
	return prefix
}

// loss is the quickest way to lose an entry: after the future's reigns, a leader wins without it.
type loss struct {
	future
	entry  log // the log up to the entry
	leader int
}

// firstLoss returns how to lose the most widely stored entry after the safe prefix. Some log must be longer than that prefix.
func firstLoss(all []future, safe log) loss {
	start := all[0].logs
	var entry log
	for _, l := range start {
		if len(l) > len(safe) && l.has(safe) && (entry == "" || len(start.holders(l[:len(safe)+1])) > len(start.holders(entry))) {
			entry = l[:len(safe)+1]
		}
	}
	for _, f := range all {
		for _, leader := range f.logs.winners() {
			if !f.logs[leader].has(entry) {
				return loss{f, entry, leader}
			}
		}
	}
	panic("puzzle: an entry after the safe prefix can't be lost")
}
