package main

import (
	"io/fs"
	"math"
	"os"
	"path"
	"runtime/debug"
	"strconv"
	"strings"
	"sync"

	"raftplayground/internal/budget"
)

// availableMemory returns how many bytes the process may take: the least of GOMEMLIMIT, the limits of its control groups, and the
// machine's memory, or 0 if none is known. It is read once, before keepWithinMemory changes the limit.
var availableMemory = sync.OnceValue(func() int64 {
	least := memoryIn(os.DirFS("/"))
	if limit := debug.SetMemoryLimit(-1); limit < math.MaxInt64 && (least == 0 || limit < least) {
		return limit
	}
	return least
})

// keepWithinMemory makes the garbage collector aim well below the available memory.
func keepWithinMemory(memory int64) {
	if memory > 0 {
		debug.SetMemoryLimit(budget.Memory(memory).Heap())
	}
}

// memoryIn returns the lowest limit in Linux's files, or 0 if there is none.
func memoryIn(root fs.FS) (least int64) {
	lowerTo := func(bytes int64) {
		if bytes > 0 && (least == 0 || bytes < least) {
			least = bytes
		}
	}
	lowerTo(numberAfter("MemTotal:", readOrEmpty(root, "proc/meminfo")) << 10)
	for line := range strings.Lines(readOrEmpty(root, "proc/self/cgroup")) {
		parts := strings.SplitN(strings.TrimSpace(line), ":", 3)
		if len(parts) < 3 {
			continue
		}
		var top string
		var files []string
		switch {
		case parts[0] == "0" && parts[1] == "":
			top, files = "sys/fs/cgroup", []string{"memory.max", "memory.high"} // above memory.high, the kernel stalls the process
		case parts[1] == "memory":
			top, files = "sys/fs/cgroup/memory", []string{"memory.limit_in_bytes"}
		default:
			continue
		}
		// Each group above has limits, too. In a container only the top may be visible, and then version 1 reports the limit of
		// the hidden groups, such as an ECS task's, in memory.stat.
		for group := path.Join("/", parts[2]); ; group = path.Dir(group) {
			for _, file := range files {
				lowerTo(parseMemoryLimit(readOrEmpty(root, path.Join(top, group, file))))
			}
			lowerTo(numberAfter("hierarchical_memory_limit", readOrEmpty(root, path.Join(top, group, "memory.stat"))))
			if group == "/" {
				break
			}
		}
	}
	return least
}

// numberAfter returns the number on the line that begins with a name, or 0.
func numberAfter(name, text string) int64 {
	for line := range strings.Lines(text) {
		if fields := strings.Fields(line); len(fields) > 1 && fields[0] == name {
			return parseMemoryLimit(fields[1])
		}
	}
	return 0
}

// describeMemory is for the log.
func describeMemory(memory int64) string {
	if memory == 0 {
		return "unknown; set GOMEMLIMIT"
	}
	return strconv.FormatInt(memory>>20, 10) + "MiB"
}

func readOrEmpty(root fs.FS, name string) string {
	text, err := fs.ReadFile(root, name)
	if err != nil {
		return ""
	}
	return string(text)
}

// parseMemoryLimit parses a number. It returns 0 for "max", and for a number that is too large to be a limit.
func parseMemoryLimit(text string) int64 {
	n, err := strconv.ParseInt(strings.TrimSpace(text), 10, 64)
	if err != nil || n > 1<<50 {
		return 0
	}
	return n
}
