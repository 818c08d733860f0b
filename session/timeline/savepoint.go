package timeline

import "slices"

// Savepoint can take back one action or move without replaying anything.
type Savepoint struct {
	timeline *Timeline
	at       *checkpoint
	current  *branch
	was      branch // the current branch
	branches int
	actions  int
}

// NewSavepoint saves the timeline's present position.
func NewSavepoint(t *Timeline) *Savepoint {
	b := t.player.current()
	return &Savepoint{t, t.player.cur.clone(), b, *b, len(t.tree.branches), t.tree.actions}
}

// Restore returns to the saved position, and removes the action and the branch that were added since. Time that a move
// has simulated stays recorded, with its goals. No scout or replay may have been prepared in between.
func (p *Savepoint) Restore() error {
	t, b := p.timeline, p.current
	t.tree.branches = t.tree.branches[:p.branches]
	t.tree.actions = p.actions
	if b.own.len() > p.was.own.len() {
		kept := slices.DeleteFunc(b.checkpoints, func(c *checkpoint) bool { return p.at.at.Before(c.at) })
		*b = p.was
		b.checkpoints = kept
	}
	t.store.near = nil
	t.store.from = min(t.store.from, p.at.at.At)
	return t.player.restart(b.path(), p.at, p.at.at)
}
