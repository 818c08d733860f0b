package repeats

import "testing"

func TestCacheDeletesTheOldestWhenFull(t *testing.T) {
	const limit = 8000
	var c cache
	for done := range 9 {
		c.put(cacheKey{done: done}, make([]byte, limit/8), limit)
	}
	c.put(cacheKey{done: 9}, make([]byte, limit), limit)
	for done, want := range map[int]bool{0: false, 1: true, 8: true, 9: false} {
		if _, ok := c.get(cacheKey{done: done}); ok != want {
			t.Errorf("entry %d: found is %t", done, ok)
		}
	}
}
