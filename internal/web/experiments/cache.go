package experiments

import (
	"container/list"
	"slices"
	"sync"
	"time"
	"unsafe"

	"raftplayground/internal/budget"
	"raftplayground/internal/experiment"
)

// entryBytes estimates the memory of an entry without points, including its key and its share of the map.
const entryBytes = 512

// betweenRequests protects the runs of a plot that is still filling in. If a crowd evicted each other's, no plot would finish.
const betweenRequests = 10 * time.Second

// cache holds the finished runs of recent requests. Results are deterministic, so entries never expire. When the cache is full,
// it evicts the least recently used entries that no request has open.
type cache struct {
	limit int

	mu      sync.Mutex
	entries map[string]*entry
	idle    list.List // of *entry, the most recently used first
	bytes   int
}

type entry struct {
	key  string
	turn budget.Slots // held by the request that adds points

	// Guarded by the cache's lock.
	users   int
	element *list.Element // in idle, if there are no users
	bytes   int
	needed  time.Time // until then, it isn't evicted

	mu     sync.Mutex
	points []experiment.Point
}

func newCache(limit int) *cache { return &cache{limit: limit, entries: map[string]*entry{}} }

// open returns the entry for a key, and creates it if necessary. The caller must call close.
func (c *cache) open(key string) *entry {
	c.mu.Lock()
	defer c.mu.Unlock()
	e := c.entries[key]
	switch {
	case e == nil:
		e = &entry{key: key, turn: make(budget.Slots, 1)}
		c.entries[key] = e
	case e.users == 0:
		c.idle.Remove(e.element)
	}
	e.users++
	return e
}

// close releases an entry, which is complete if it has this many runs.
func (c *cache) close(e *entry, runs int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	size := entryBytes + len(e.load())*int(unsafe.Sizeof(experiment.Point{}))
	c.bytes, e.bytes = c.bytes+size-e.bytes, size
	if e.needed = time.Now(); len(e.load()) < runs {
		e.needed = e.needed.Add(betweenRequests)
	}
	if e.users--; e.users == 0 {
		e.element = c.idle.PushFront(e)
	}
	c.shrink(c.limit)
}

// DropCache frees the results that no plot is waiting for.
func (h *Handlers) DropCache() {
	c := h.runner.cache
	c.mu.Lock()
	defer c.mu.Unlock()
	c.shrink(0)
}

// shrink evicts entries until the rest fit into limit. The caller holds mu.
func (c *cache) shrink(limit int) {
	for at := c.idle.Back(); at != nil && c.bytes > limit; {
		e := at.Value.(*entry)
		if at = at.Prev(); !time.Now().Before(e.needed) {
			c.idle.Remove(e.element)
			delete(c.entries, e.key)
			c.bytes -= e.bytes
		}
	}
}

// load returns the entry's points. Appending to them makes a copy.
func (e *entry) load() []experiment.Point {
	e.mu.Lock()
	defer e.mu.Unlock()
	return slices.Clip(e.points)
}

// store keeps a copy without spare capacity, so that the cache's accounting is accurate.
func (e *entry) store(points []experiment.Point) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.points = slices.Clone(points)
}
