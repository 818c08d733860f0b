package repeats

import "sync"

type cacheKey struct {
	digest  string
	done    int
	lang    string
	baseURL string
}

// cache stores responses for a class that repeats the same run, and deletes the oldest when it is full.
// The zero value is ready to use.
type cache struct {
	mu     sync.Mutex
	bodies map[cacheKey][]byte
	order  []cacheKey
	bytes  int
}

func (c *cache) get(key cacheKey) (body []byte, ok bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	body, ok = c.bodies[key]
	return body, ok
}

func (c *cache) put(key cacheKey, body []byte, limit int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if _, ok := c.bodies[key]; ok || len(body) > limit/4 {
		return
	}
	if c.bodies == nil {
		c.bodies = map[cacheKey][]byte{}
	}
	c.bodies[key], c.order, c.bytes = body, append(c.order, key), c.bytes+len(body)
	for c.bytes > limit {
		c.bytes -= len(c.bodies[c.order[0]])
		delete(c.bodies, c.order[0])
		c.order = c.order[1:]
	}
}

// DropCache frees the cached responses.
func (h *Handlers) DropCache() {
	c := &h.cache
	c.mu.Lock()
	defer c.mu.Unlock()
	c.bodies, c.order, c.bytes = nil, nil, 0
}
