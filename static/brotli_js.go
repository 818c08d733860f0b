package static

// withBrotli returns nil in the WebAssembly engine, whose responses cross no network.
func withBrotli(func() []byte) func() []byte { return nil }
