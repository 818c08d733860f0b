package stories

import (
	"bytes"
	"compress/gzip"
	"context"
	"slices"
	"sync"

	"raftplayground/internal/export/story"
	"raftplayground/web/i18n"
)

// recorded is a story's recording or animation in one language, ready to send.
type recorded struct {
	story.Stills
	gzipped []byte
	// byAuthor is set if it has text that doesn't come from this site.
	byAuthor bool
	size     int
}

// cache evicts arbitrary entries. That costs a popular story one more replay, so tracking use isn't worth it.
type cache struct {
	mu      sync.Mutex
	entries map[string]*recorded
	size    int
}

func (c *cache) get(key string) *recorded {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.entries[key]
}

func (c *cache) put(key string, r *recorded, limit int) {
	r.size = len(key) + len(r.gzipped)
	for _, still := range slices.Concat(r.Chapters, r.Flipped) {
		r.size += len(still.Picture) + len(still.Caption)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.entries == nil {
		c.entries = map[string]*recorded{}
	}
	if c.entries[key] != nil {
		return
	}
	c.size += r.size
	for other, evicted := range c.entries {
		if c.size <= limit {
			break
		}
		c.size -= evicted.size
		delete(c.entries, other)
	}
	c.entries[key] = r
}

// DropCache frees the cached recordings and animations.
func (h *Handlers) DropCache() {
	c := &h.cache
	c.mu.Lock()
	defer c.mu.Unlock()
	c.entries, c.size = nil, 0
}

// recorded replays a story, unless it is cached.
func (h *Handlers) recorded(ctx context.Context, ref string, words *i18n.Printer) (*recorded, error) {
	key := words.Lang() + " " + ref
	return h.cached(ctx, key, ref, func(s story.Story) (*recorded, error) {
		stills, data, err := s.Record(ctx, words)
		if err != nil {
			return nil, err
		}
		return &recorded{Stills: stills, gzipped: compress(data), byAuthor: s.HasOwnText() && builtIn(ref) == nil}, nil
	})
}

// cached returns the cache's entry for a key. If there is none, it calls replay in a slot.
func (h *Handlers) cached(ctx context.Context, key, ref string, replay func(story.Story) (*recorded, error)) (*recorded, error) {
	r := h.cache.get(key)
	if r != nil {
		return r, nil
	}
	s, err := h.Load(ctx, ref)
	if err != nil {
		return nil, err
	}
	err = h.inSlot(ctx, func() error {
		// A class opens a link all at once, and an earlier reader may have finished during the wait.
		if r = h.cache.get(key); r != nil {
			return nil
		}
		if r, err = replay(s); err == nil {
			h.cache.put(key, r, h.Memory.Cache())
		}
		return err
	})
	return r, err
}

func compress(data []byte) []byte {
	var packed bytes.Buffer
	zip := gzip.NewWriter(&packed)
	_, _ = zip.Write(data) // writing to memory can't fail
	_ = zip.Close()
	return bytes.Clone(packed.Bytes())
}

// inSlot waits for a turn to replay a story.
func (h *Handlers) inSlot(ctx context.Context, replay func() error) error {
	return h.Drawing.Do(ctx, func() error { return invalid(replay()) })
}
