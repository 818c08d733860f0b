package timeline

import (
	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// ID identifies a branch. The first one is 1, and each new one gets the next number.
type ID int

// Branch describes a branch.
type Branch struct {
	ID      ID            `json:"id"`
	Parent  ID            `json:"parent,omitempty"` // absent for the first branch
	At      raft.Micros   `json:"at"`               // where it forked from its parent
	End     raft.Micros   `json:"end"`              // the latest moment simulated on it
	Actions int           `json:"actions"`          // its own, without those of its parent up to At
	First   ActionSummary `json:"first,omitzero"`   // absent if it has no action
}

// ActionSummary contains the fields of an action that are needed to name it.
type ActionSummary struct {
	At     raft.Micros `json:"at"`
	Do     string      `json:"do"`
	Server raft.NodeID `json:"server,omitempty"`
	From   raft.NodeID `json:"from,omitempty"`
	To     raft.NodeID `json:"to,omitempty"`
	Key    string      `json:"key,omitempty"`
	Client sim.Party   `json:"client,omitempty"`
}

// branchTree holds all branches of a timeline.
type branchTree struct {
	limits   *Limits
	branches []*branch // by ID - 1
	actions  int       // on all branches
}

// branch begins at its fork and extends to its end. Everything before the fork belongs to its parent.
type branch struct {
	id     ID
	parent *branch // nil for the first branch
	fork   Position
	own    actionList
	first  ActionSummary // empty if there is no own action
	goals  []Goal        // in order
	end    Position

	checkpoints []*checkpoint // in order
	marks       [markKinds][]Position
	marked      uint64 // seq of the last event that was checked for marks
}

// actions returns the number of actions on the whole branch, including those before the fork.
func (b *branch) actions() int { return b.fork.Actions + b.own.len() }

func (b *branch) describe() Branch {
	d := Branch{ID: b.id, At: b.fork.At, End: b.end.At, Actions: b.own.len(), First: b.first}
	if b.parent != nil {
		d.Parent = b.parent.id
	}
	return d
}

// path returns the branches from the first one to this one.
func (b *branch) path() []*branch {
	if b.parent == nil {
		return []*branch{b}
	}
	return append(b.parent.path(), b)
}

// Branches returns all branches, by ID.
func (t *Timeline) Branches() []Branch {
	all := make([]Branch, len(t.tree.branches))
	for i, b := range t.tree.branches {
		all[i] = b.describe()
	}
	return all
}

// ActionsFromFirstBranch returns how many of the actions that led to the present position are on the first branch.
func (t *Timeline) ActionsFromFirstBranch() int {
	n := t.Position().Actions
	for b := t.player.current(); b.parent != nil; b = b.parent {
		n = min(n, b.fork.Actions)
	}
	return n
}

// Current returns the branch of the present position.
func (t *Timeline) Current() ID { return t.player.current().id }

// End returns the latest moment simulated on the current branch.
func (t *Timeline) End() raft.Micros { return t.player.current().end.At }

// Oldest returns the oldest moment that can be reached on the current branch. It is 0 unless old checkpoints were
// dropped to save memory.
func (t *Timeline) Oldest() raft.Micros { return t.store.oldest(t.player.current()) }

// oldest is Oldest for any branch. The end of a branch can always be reached.
func (s *checkpointStore) oldest(b *branch) raft.Micros { return min(s.from, b.end.At) }

// Fork starts a branch at the present position and makes it the current one. It returns a *sim.Refusal if there are too
// many branches.
func (t *Timeline) Fork() error {
	ended := t.player.current()
	atEnd, here := !t.InPast(), t.player.cur
	if err := t.player.fork(); err != nil {
		return err
	}
	if atEnd {
		here.cluster = here.cluster.Clone(nil)
		t.store.keepEnd(ended, &here)
	}
	return nil
}

func (t *branchTree) mayFork() error {
	if len(t.branches) >= t.limits.Branches {
		return refuse(CodeTooLarge,
			"this cluster has reached the limit of %d branches; continue from the end of an existing branch",
			t.limits.Branches)
	}
	return nil
}

func (pl *player) fork() error {
	if err := pl.tree.mayFork(); err != nil {
		return err
	}
	// The parent is the branch that contains the present position. It is an ancestor of the current branch if that
	// forked later.
	here := pl.cur.position()
	b := &branch{
		id:     ID(len(pl.tree.branches) + 1),
		parent: pl.cur.owner(),
		fork:   here,
		end:    here,
		marked: pl.cur.cluster.Seq(),
	}
	pl.tree.branches = append(pl.tree.branches, b)
	pl.version++
	pl.cur.path, pl.cur.goalsAhead = b.path(), nil
	pl.cur.loadNextAction()
	return nil
}

func (t *branchTree) branch(id ID) (*branch, error) {
	if id < 1 || int(id) > len(t.branches) {
		return nil, refuse(CodeUnknownBranch, "branch %d does not exist; this cluster has branches 1 to %d",
			id, len(t.branches))
	}
	return t.branches[id-1], nil
}

// First reports whether the current branch has a parent and exactly one own action.
func (t *Timeline) First() bool {
	return t.player.current().parent != nil && t.player.current().own.len() == 1
}

// Count returns the number of branches.
func (t *Timeline) Count() int { return len(t.tree.branches) }

// Tip returns the current branch without its actions: its fork, its parent and its end.
func (t *Timeline) Tip() TreeBranch {
	b := t.player.current()
	tip := TreeBranch{ID: b.id, Parted: b.fork, End: b.end}
	if b.parent != nil {
		tip.Parent = b.parent.id
	}
	return tip
}

// add appends an own action.
func (b *branch) add(a *sim.Action, text []byte) {
	if b.own.len() == 0 {
		b.first = ActionSummary{a.At, a.Do, a.Server, a.From, a.To, a.Key, a.Client}
	}
	b.own.add(a.At, text)
}
