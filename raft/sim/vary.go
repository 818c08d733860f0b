package sim

// VaryTimers is like Vary, and also gives every server different random election timeouts.
func (f *Foresight) VaryTimers(variant int) {
	f.Vary(variant)
	for _, s := range f.cluster.servers {
		if node, ok := s.replica.(interface{ Reseed(uint64) }); ok && variant != 0 && s.up() {
			node.Reseed(f.cluster.random.Uint64())
		}
	}
}
