package budget

import (
	"context"
	"errors"
	"slices"
	"testing"
	"testing/synctest"
)

func TestBatchRunsFirstSlicesEarly(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := NewBatch(NewCPU(1).NewPool())
		release, _ := b.Acquire(t.Context(), true)
		var order []string
		for _, name := range []string{"later 1", "later 2", "later 3", "first"} {
			go func() {
				release, _ := b.Acquire(t.Context(), name == "first")
				order = append(order, name)
				release()
			}()
			synctest.Wait()
		}
		if len(order) > 0 {
			t.Fatalf("%v ran without a free slot", order)
		}
		release()
		synctest.Wait()
		if want := []string{"later 1", "first", "later 2", "later 3"}; !slices.Equal(order, want) {
			t.Errorf("got %v, want %v", order, want)
		}
	})
}

func TestBatchFreesTheSlotsOfCanceledWaiters(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := NewBatch(NewCPU(1).NewPool())
		release, _ := b.Acquire(t.Context(), true)
		ctx, cancel := context.WithCancel(t.Context())
		for _, first := range []bool{false, false, true} {
			go func() {
				if _, err := b.Acquire(ctx, first); !errors.Is(err, context.Canceled) {
					t.Errorf("got %v, want context.Canceled", err)
				}
			}()
		}
		synctest.Wait()
		cancel()
		synctest.Wait()
		release()
		if len(b.pool.own)+len(b.continuing) != 0 {
			t.Errorf("%d and %d slots are still in use", len(b.pool.own), len(b.continuing))
		}
	})
}
