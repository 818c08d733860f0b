//go:build !js

package static

import (
	"bytes"
	"sync"

	"github.com/andybalholm/brotli"
)

// compressing lets one encoder run at a time, because each takes about 10 MB.
var compressing sync.Mutex

// withBrotli returns a function that compresses a file when it is first requested. Browsers accept Brotli only over HTTPS and
// from localhost.
func withBrotli(read func() []byte) func() []byte {
	return sync.OnceValue(func() []byte {
		const level = 7 // of 11: higher levels would keep the first visitor waiting
		compressing.Lock()
		defer compressing.Unlock()
		var compressed bytes.Buffer
		z := brotli.NewWriterLevel(&compressed, level)
		_, _ = z.Write(read()) // writing to a buffer can't fail
		_ = z.Close()
		return compressed.Bytes()
	})
}
