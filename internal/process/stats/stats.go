// Package stats counts what happens and how long it takes, for whoever asks later. Counting is cheap, and knows nothing of how the
// figures are read. All types are safe for concurrent use, and their zero values are ready.
package stats

import (
	"maps"
	"sync"
	"sync/atomic"
	"time"
)

// Names counts by a name. The names must come from a fixed set: each is kept for ever.
type Names struct {
	mu sync.Mutex
	of map[string]uint64
}

// Add counts one more of a name.
func (n *Names) Add(name string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.of == nil {
		n.of = make(map[string]uint64)
	}
	n.of[name]++
}

// Read returns the counts by name.
func (n *Names) Read() map[string]uint64 {
	n.mu.Lock()
	defer n.mu.Unlock()
	return maps.Clone(n.of)
}

// bounds are the upper limits of the classes into which times are sorted: from a write to a good disk to a server that stands still.
var bounds = [...]time.Duration{
	time.Millisecond, 2500 * time.Microsecond, 5 * time.Millisecond, 10 * time.Millisecond, 25 * time.Millisecond, 50 * time.Millisecond,
	100 * time.Millisecond, 250 * time.Millisecond, 500 * time.Millisecond, time.Second, 2500 * time.Millisecond, 10 * time.Second,
}

// Times counts times by their length.
type Times struct {
	classes [len(bounds) + 1]atomic.Uint64 // the last one has no upper limit
	sum     atomic.Int64
}

// Add counts a time.
func (t *Times) Add(took time.Duration) {
	took = max(took, 0)
	class := 0
	for class < len(bounds) && took > bounds[class] {
		class++
	}
	t.classes[class].Add(1)
	t.sum.Add(int64(took))
}

// Spread is how times are distributed.
type Spread struct {
	Count uint64
	Sum   time.Duration
	UpTo  map[float64]uint64 // how many took at most so many seconds
}

// Read returns how the times are distributed.
func (t *Times) Read() Spread {
	s := Spread{Sum: time.Duration(t.sum.Load()), UpTo: make(map[float64]uint64, len(bounds))}
	for i := range t.classes {
		s.Count += t.classes[i].Load()
		if i < len(bounds) {
			s.UpTo[bounds[i].Seconds()] = s.Count
		}
	}
	return s
}
