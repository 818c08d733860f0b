package workerpool

import (
	"sync/atomic"
	"testing"
	"testing/synctest"
)

func TestGo(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := New()
		var done atomic.Int32
		blocked := make(chan struct{})
		for range 100 {
			w.Go(func() { <-blocked; done.Add(1) })
		}
		w.Go(func() { done.Add(1) }) // while all others are blocked
		synctest.Wait()
		if done.Load() != 1 {
			t.Errorf("%d are done while the others are blocked", done.Load())
		}
		close(blocked)
		synctest.Wait()
		w.Go(func() { done.Add(1) })
		w.End()
		w.Go(func() { done.Add(1) })
		synctest.Wait()
		if done.Load() != 103 {
			t.Errorf("%d are done", done.Load())
		}
	})
}
