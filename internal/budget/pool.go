package budget

import (
	"context"
	"sync/atomic"
	"time"
)

// CPU is the limit that all long jobs of a server share, so that together they leave room for live clusters.
type CPU struct {
	slots   Slots
	perPool int
}

// NewCPU returns the limit for a server with the given number of CPUs: half of them. The smallest servers get two slots, of
// which each pool can take one, so that a slow job doesn't hold up every other kind of work.
func NewCPU(cpus int) *CPU {
	return &CPU{slots: make(Slots, max(2, cpus/2)), perPool: max(1, cpus/2)}
}

// NewPool returns a queue for one kind of job.
func (c *CPU) NewPool() *Pool { return &Pool{own: make(Slots, c.perPool), shared: c.slots} }

// A Pool admits one kind of job to the slots of a CPU. Only as many of its jobs as could run at once are in the shared queue,
// so a flood of one kind doesn't starve the others.
//
// A request needs one slot at most. While it holds one, every pool admits it at once, so nested jobs can't deadlock. Requests
// are identified by the budget in their context (see With). Don't wait for another goroutine's job, such as the resumption of
// a session, while you hold a slot.
type Pool struct{ own, shared Slots }

// job counts the slots that a request holds. All budgets of the request share it.
type job struct{ slots atomic.Int32 }

// jobOf returns the request's job, or a new one if ctx has no budget.
func jobOf(ctx context.Context) *job {
	if a, ok := ctx.Value(accountKey{}).(*account); ok && a.job != nil {
		return a.job
	}
	return new(job)
}

// Size returns how many of the pool's jobs can run at once.
func (p *Pool) Size() int { return cap(p.own) }

// Acquire waits for a slot until ctx ends. Unless it fails, the caller must call release.
func (p *Pool) Acquire(ctx context.Context) (release func(), err error) {
	return jobOf(ctx).acquire(ctx, nil, p.own, p.shared)
}

// AcquireWithin is like Acquire, but fails with ErrBusy after a timeout.
func (p *Pool) AcquireWithin(ctx context.Context, timeout time.Duration) (release func(), err error) {
	timer := time.NewTimer(timeout)
	defer timer.Stop()
	return jobOf(ctx).acquire(ctx, timer.C, p.own, p.shared)
}

// acquire takes one of each of the slots, in order, or none if it fails. release is never nil.
func (j *job) acquire(ctx context.Context, timeout <-chan time.Time, slots ...Slots) (release func(), err error) {
	if j.slots.Load() > 0 {
		return func() {}, ctx.Err()
	}
	for i, s := range slots {
		if err := s.acquire(ctx, timeout); err != nil {
			releaseAll(slots[:i])
			return func() {}, err
		}
	}
	j.slots.Add(1)
	pinTurn(ctx, 1)
	return func() {
		j.slots.Add(-1)
		pinTurn(ctx, -1)
		releaseAll(slots)
	}, nil
}

func releaseAll(slots []Slots) {
	for _, s := range slots {
		s.Release()
	}
}

const (
	// short is how much work needs no slot.
	short = Request / 40
	// timeSlice is how much work a job without a limit does before it lets the others have its slot.
	timeSlice = Request / 10
)

// AcquireIfLong is for work that is usually short, and shouldn't have to queue behind long jobs. If it turns out to be long,
// Err waits for one of each of the first slots, and then for a slot of the pool. The caller must call release when the work
// is done.
func (m *Meter) AcquireIfLong(pool *Pool, first ...Slots) (release func()) {
	a, held := m.account, func() {}
	a.hookAt, a.hook = a.spent+short, func() (err error) {
		held, err = jobOf(m.ctx).acquire(m.ctx, nil, append(first, pool.own, pool.shared)...)
		return err
	}
	return func() {
		a.hook = nil
		held()
	}
}

// Share is for work that can't be refused. It waits for a slot, and returns a context with an unlimited budget. After each
// time slice, the work goes to the back of the queue. Unless Share fails, the caller must call release.
func (p *Pool) Share(ctx context.Context) (_ context.Context, release func(), err error) {
	a := &account{limit: unlimited, job: jobOf(ctx)}
	ctx = context.WithValue(ctx, accountKey{}, a)
	held := func() {}
	var yield func() error
	yield = func() (err error) {
		held()
		if held, err = p.Acquire(ctx); err == nil {
			a.hookAt, a.hook = a.spent+timeSlice, yield
		}
		return err
	}
	if err := yield(); err != nil {
		return nil, nil, err
	}
	return ctx, func() {
		a.hook = nil
		held()
	}, nil
}
