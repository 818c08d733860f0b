package load

import (
	"math"
	"sync/atomic"
	"time"
)

// lateness counts frames by how late they arrived. It is safe for concurrent use.
type lateness struct {
	counts [latenessSteps]atomic.Uint64 // one per millisecond; the last also counts everything above
	most   atomic.Int64
}

const latenessSteps = 10_001

func (l *lateness) add(lag time.Duration) {
	bucket := min(max(0, lag.Milliseconds()), latenessSteps-1)
	l.counts[bucket].Add(1)
	for {
		longest := l.most.Load()
		if int64(lag) <= longest || l.most.CompareAndSwap(longest, int64(lag)) {
			return
		}
	}
}

func (l *lateness) count() (n uint64) {
	for i := range l.counts {
		n += l.counts[i].Load()
	}
	return n
}

// quantile returns the time within which a share of the frames arrived, rounded up to a millisecond.
func (l *lateness) quantile(share float64) time.Duration {
	wanted := uint64(math.Ceil(share * float64(l.count())))
	seen := uint64(0)
	for i := range l.counts {
		seen += l.counts[i].Load()
		if seen >= wanted && seen > 0 {
			return min(time.Duration(i+1)*time.Millisecond, time.Duration(l.most.Load()))
		}
	}
	return 0
}
