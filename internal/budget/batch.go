package budget

import "context"

// Batch schedules jobs that simulate many runs, such as experiments. A job works in short slices and takes a slot for each,
// so jobs share the slots evenly, however long they are. Nobody is turned away: under load, results only arrive more slowly.
type Batch struct {
	cpu Slots
	// continuing limits how many later slices can be in the queue for cpu, so that a first slice never waits behind all of them.
	continuing Slots
}

// NewBatch returns a scheduler that runs at most n slices at a time.
func NewBatch(n int) *Batch { return &Batch{cpu: make(Slots, n), continuing: make(Slots, n)} }

// Acquire waits for a slot until ctx ends. The first slice of a job goes ahead of most later slices, because its user has nothing
// to look at yet. Unless Acquire fails, the caller must call release.
func (b *Batch) Acquire(ctx context.Context, first bool) (release func(), err error) {
	if first {
		if err := b.cpu.Acquire(ctx); err != nil {
			return nil, err
		}
		return b.cpu.Release, nil
	}
	if err := b.continuing.Acquire(ctx); err != nil {
		return nil, err
	}
	if err := b.cpu.Acquire(ctx); err != nil {
		b.continuing.Release()
		return nil, err
	}
	return func() {
		b.cpu.Release()
		b.continuing.Release()
	}, nil
}
