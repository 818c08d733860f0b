package static

// withBrotli returns nil in the WebAssembly engine, whose responses cross no network.
func withBrotli([]byte) func() []byte { return nil }
