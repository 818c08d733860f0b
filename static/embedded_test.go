//go:build !dev && !js

package static

import (
	"runtime"
	"testing"
)

func TestFilesThatNobodyHasRequestedStayOffTheHeap(t *testing.T) {
	heap := func() int {
		var stats runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&stats)
		return int(stats.HeapAlloc)
	}
	before := heap()
	files, err := load(FS)
	held, size := heap()-before, 0
	for _, file := range files {
		size += len(file.content())
	}
	if err != nil || held > size/4 {
		t.Errorf("%d of %d bytes are on the heap: %v", held, size, err)
	}
}
