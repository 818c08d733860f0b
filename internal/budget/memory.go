package budget

import (
	"runtime/metrics"
	"sync"
)

// Memory is how many bytes the whole process may use, or 0 if that is unknown. Its methods divide it, and every store and cache
// takes its size from one of them. What they leave is for running handlers, connections and the garbage collector.
type Memory int64

// assumedMemory applies on systems that don't report a limit.
const assumedMemory = 2 << 30

func (m Memory) share(parts int64) int64 {
	if m <= 0 {
		m = assumedMemory
	}
	return int64(m) / parts
}

// Heap returns how much Go may take before it collects garbage more often. That limit is soft, so the rest is for what large
// requests allocate during a collection, and for what Go doesn't count, such as the buffers of sockets.
func (m Memory) Heap() int64 { return 3 * m.share(4) }

// Clusters returns the bytes for the clusters that are loaded.
func (m Memory) Clusters() int64 { return 2 * m.share(5) }

// Keyframes returns the bytes for large keyframes that viewers are still receiving.
func (m Memory) Keyframes() int64 { return m.share(10) }

// Bodies returns the bytes for requests that haven't been handled, and for responses that haven't been read.
func (m Memory) Bodies() int64 { return m.share(10) }

// Links returns the bytes for short links on a server without storage.
func (m Memory) Links() int64 { return m.share(16) }

// Journals returns the bytes for the journals of clusters on a server without storage.
func (m Memory) Journals() int64 { return m.share(16) }

// Records returns the bytes for assignments and saved progress on a server without storage.
func (m Memory) Records() int64 { return m.share(8) }

// Classes returns the bytes for the records of classes on a server without storage.
func (m Memory) Classes() int { return int(m.share(64)) }

// Cache returns the bytes for each of the three caches: stories, experiments and repeated runs.
func (m Memory) Cache() int { return int(m.share(96)) }

// Handlers returns how many handlers there is room for. The costliest keep about 100 MB alive.
func (m Memory) Handlers() int { return int(m.share(112 << 20)) }

// Waiting returns how many requests may wait. Each takes about 40 KB with its connection.
func (m Memory) Waiting() int { return max(2500, int(m.share(256<<10))) }

// HeapNearlyFull reports whether the last collection found more than two thirds of the runtime's memory limit alive. The shares
// of Memory rely on estimates, and this catches what they miss.
func HeapNearlyFull() bool {
	samples := []metrics.Sample{{Name: "/gc/heap/live:bytes"}, {Name: "/gc/gomemlimit:bytes"}}
	metrics.Read(samples)
	return samples[0].Value.Uint64() > samples[1].Value.Uint64()/3*2
}

// A Quota is a number of bytes that many users share. Each must leave as much as it takes, so large users can't shut out small
// ones.
type Quota struct {
	Limit int64

	mu   sync.Mutex
	used int64
}

// Take reserves n more bytes for a user that already has some, and reports whether there was room.
func (q *Quota) Take(n, has int64) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	if has+n > q.Limit-q.used-n {
		return false
	}
	q.used += n
	return true
}

// Return frees n bytes.
func (q *Quota) Return(n int64) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.used -= n
}
