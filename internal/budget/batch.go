package budget

import "context"

// Batch schedules jobs that simulate many runs, such as experiments. A job works in short slices and takes a slot for each,
// so jobs share the slots evenly, however long they are. Nobody is turned away: under load, results only arrive more slowly.
type Batch struct {
	pool *Pool
	// continuing limits how many later slices can be in the queue of the pool, so that a first slice never waits behind all of them.
	continuing Slots
}

// NewBatch returns a scheduler that runs slices in the pool.
func NewBatch(pool *Pool) *Batch { return &Batch{pool: pool, continuing: make(Slots, pool.Size())} }

// Acquire waits for a slot until ctx ends. The first slice of a job goes ahead of most later slices, because its user has nothing
// to look at yet. Unless Acquire fails, the caller must call release.
func (b *Batch) Acquire(ctx context.Context, first bool) (release func(), err error) {
	if first {
		return b.pool.Acquire(ctx)
	}
	return jobOf(ctx).acquire(ctx, nil, b.continuing, b.pool.own, b.pool.shared)
}
