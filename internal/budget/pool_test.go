package budget

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

func TestPoolsShareOneLimit(t *testing.T) {
	for cpus, want := range map[int]int32{1: 2, 2: 2, 8: 4} {
		synctest.Test(t, func(t *testing.T) {
			cpu := NewCPU(cpus)
			var running atomic.Int32
			var jobs sync.WaitGroup
			for range 6 {
				pool := cpu.NewPool()
				for range 10 {
					jobs.Go(func() {
						release, _ := pool.Acquire(With(t.Context(), Request))
						defer release()
						running.Add(1)
						time.Sleep(time.Second)
					})
				}
			}
			if synctest.Wait(); running.Load() != want {
				t.Errorf("%d jobs run at once on %d CPUs, want %d", running.Load(), cpus, want)
			}
			jobs.Wait()
		})
	}
}

func TestFloodDoesNotStarveAnotherPool(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		cpu := NewCPU(8)
		flooded, start := cpu.NewPool(), time.Now()
		var jobs sync.WaitGroup
		defer jobs.Wait()
		for range 100 {
			jobs.Go(func() {
				release, _ := flooded.Acquire(t.Context())
				defer release()
				time.Sleep(time.Second)
			})
		}
		synctest.Wait()
		release, _ := cpu.NewPool().Acquire(t.Context())
		if release(); time.Since(start) != time.Second {
			t.Errorf("waited %v, want the length of one job", time.Since(start))
		}
	})
}

// With every slot taken by an outer job, a nested job that waited would deadlock the bubble.
func TestNestedJobsUseTheSlotOfTheirRequest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		cpu := NewCPU(4)
		outer, inner := cpu.NewPool(), cpu.NewPool()
		var jobs sync.WaitGroup
		for range 5 {
			jobs.Go(func() {
				ctx := With(t.Context(), Request)
				release, _ := outer.Acquire(ctx)
				defer release()
				time.Sleep(time.Second)

				ctx = With(ctx, Request)
				same, err1 := outer.Acquire(ctx)
				slice, err2 := NewBatch(inner).Acquire(ctx, false)
				meter := From(ctx)
				long := meter.AcquireIfLong(inner)
				meter.Spend(Request / 2)
				shared, unlimited, err3 := inner.Share(ctx)
				From(shared).Spend(Request)
				if err := errors.Join(err1, err2, err3, meter.Err(), From(shared).Err()); err != nil {
					t.Error(err)
				}
				for _, release := range slices.Backward([]func(){same, slice, long, unlimited}) {
					release()
				}
				if len(cpu.slots) == 0 {
					t.Error("a nested job released the slot of the outer job")
				}
			})
		}
		if jobs.Wait(); len(cpu.slots)+len(outer.own)+len(inner.own) != 0 {
			t.Error("slots are still in use")
		}
	})
}

func TestTimeoutCoversTheSharedQueue(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		cpu := NewCPU(1)
		for range 2 {
			release, _ := cpu.NewPool().Acquire(None(context.Background()))
			defer release()
		}
		pool := cpu.NewPool()
		if _, err := pool.AcquireWithin(t.Context(), time.Second); !errors.Is(err, ErrBusy) || len(pool.own) != 0 {
			t.Errorf("got %v, with %d slots in use", err, len(pool.own))
		}
	})
}

func TestOnlyLongWorkWaitsForASlot(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		pool := NewCPU(1).NewPool()
		other, _ := pool.Acquire(t.Context())
		time.AfterFunc(time.Hour, other)
		start, meter := time.Now(), From(With(t.Context(), Request))
		release := meter.AcquireIfLong(pool)
		if meter.Spend(Inline); meter.Err() != nil || time.Since(start) > 0 {
			t.Error("short work waited or failed")
		}
		if meter.Spend(Request / 2); meter.Err() != nil || time.Since(start) != time.Hour || len(pool.shared) != 1 {
			t.Error("long work didn't wait for the slot")
		}
		if release(); len(pool.shared) != 0 {
			t.Error("the slot wasn't released")
		}
	})
}

func TestSharedSlotLetsOthersIn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		pool := NewCPU(1).NewPool()
		ctx, release, err := pool.Share(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		served := 0
		for i := 1; i <= 3; i++ {
			go func() {
				if release, err := pool.Acquire(t.Context()); err == nil {
					served++
					release()
				}
			}()
			synctest.Wait()
			meter := From(ctx)
			if meter.Spend(Request); meter.Err() != nil || served != i {
				t.Errorf("%d of %d others were served: %v", served, i, meter.Err())
			}
		}
		synctest.Wait() // the last of the others may still be releasing its slot
		if release(); len(pool.shared) != 0 {
			t.Error("the slot wasn't released")
		}
	})
}
