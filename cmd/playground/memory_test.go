package main

import (
	"runtime/debug"
	"testing"
	"testing/fstest"
)

func TestAvailableMemory(t *testing.T) {
	const mib = 1 << 20
	whole := map[string]string{"proc/meminfo": "MemTotal:        8388608 kB\nMemFree: 1 kB\n"}
	for name, c := range map[string]struct {
		files map[string]string
		want  int64
	}{
		"another system": {nil, 0},
		"no groups":      {whole, 8192 * mib},
		"version 2": {map[string]string{"proc/self/cgroup": "0::/a/b\n", "sys/fs/cgroup/a/memory.max": "1073741824\n",
			"sys/fs/cgroup/a/b/memory.max": "max\n"}, 1024 * mib},
		"a container": {map[string]string{"proc/self/cgroup": "0::/\n", "sys/fs/cgroup/memory.max": "536870912\n"}, 512 * mib},
		"version 1": {map[string]string{"proc/self/cgroup": "4:cpu,cpuacct:/\n3:memory:/docker/x\n",
			"sys/fs/cgroup/memory/memory.limit_in_bytes": "268435456\n"}, 256 * mib},
		"a soft limit": {map[string]string{"proc/self/cgroup": "0::/\n", "sys/fs/cgroup/memory.max": "max\n",
			"sys/fs/cgroup/memory.high": "536870912\n"}, 512 * mib},
		"an ECS task": {map[string]string{"proc/self/cgroup": "3:memory:/ecs/task/x\n", "sys/fs/cgroup/memory/memory.limit_in_bytes": "9223372036854771712\n",
			"sys/fs/cgroup/memory/memory.stat": "cache 4096\nhierarchical_memory_limit 268435456\nhierarchical_memsw_limit 536870912\n"}, 256 * mib},
		"version 1 without a limit": {map[string]string{"proc/self/cgroup": "3:memory:/\n",
			"sys/fs/cgroup/memory/memory.limit_in_bytes": "9223372036854771712\n"}, 8192 * mib},
	} {
		root := fstest.MapFS{}
		for _, files := range []map[string]string{whole, c.files} {
			for path, text := range files {
				if c.files != nil {
					root[path] = &fstest.MapFile{Data: []byte(text)}
				}
			}
		}
		if got := memoryIn(root); got != c.want {
			t.Errorf("%s: %d MiB, want %d", name, got/mib, c.want/mib)
		}
	}
	if availableMemory() < 0 {
		t.Error("less than nothing")
	}
}

func TestTheCollectorLeavesAQuarterOfTheMemory(t *testing.T) {
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(-1))
	for _, memory := range []int64{8 << 30, 0} { // an unknown size changes nothing
		if keepWithinMemory(memory); debug.SetMemoryLimit(-1) != 6<<30 {
			t.Errorf("with %d bytes, the limit is %d", memory, debug.SetMemoryLimit(-1))
		}
	}
}
