package kv

import "slices"

const (
	// minIndexed is the number of keys from which a store keeps them sorted. Smaller stores sort them for each snapshot.
	minIndexed = 128
	// maxUnsorted is how many new keys are collected before they are merged into the sorted ones.
	maxUnsorted = 64
)

// keyIndex lists the keys of a large store, so that a snapshot doesn't have to sort them all. It may also list keys that were
// deleted. It is immutable, so copies of a store share it. The nil index belongs to a small store.
type keyIndex struct {
	sorted []string
	recent []string // added since, in any order
}

func indexOf(values map[string]string) *keyIndex {
	if len(values) < minIndexed {
		return nil
	}
	return &keyIndex{sorted: sortedKeys(values)}
}

// with returns the index after a key was added to the values.
func (x *keyIndex) with(key string, values map[string]string) *keyIndex {
	switch {
	case x == nil:
		return indexOf(values)
	case len(x.recent) < maxUnsorted:
		return &keyIndex{x.sorted, append(slices.Clip(x.recent), key)}
	}
	keys := slices.DeleteFunc(slices.Clone(x.keys(values)), func(key string) bool {
		_, exists := values[key]
		return !exists
	})
	return &keyIndex{keys, []string{key}}
}

// keys returns every key of the values once and in order, possibly among deleted ones. The caller must not change the result.
func (x *keyIndex) keys(values map[string]string) []string {
	switch {
	case x == nil:
		return sortedKeys(values)
	case len(x.recent) == 0:
		return x.sorted
	}
	all, rest := make([]string, 0, len(x.sorted)+len(x.recent)), x.sorted
	for _, key := range slices.Compact(slices.Sorted(slices.Values(x.recent))) {
		i, listed := slices.BinarySearch(rest, key)
		all = append(all, rest[:i]...)
		rest = rest[i:]
		if !listed {
			all = append(all, key)
		}
	}
	return append(all, rest...)
}
