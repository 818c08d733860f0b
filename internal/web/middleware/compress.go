//go:build !js

package middleware

import (
	"net/http"

	chimiddleware "github.com/go-chi/chi/v5/middleware"
)

// Compress compresses text responses. The compressed length doesn't leak secrets: the only secret in a page is its
// own URL, which an attacker would need to know in order to make a browser request it.
func Compress(next http.Handler) http.Handler {
	const level = 5 // of 9: higher levels take much longer for little gain
	compressed := chimiddleware.Compress(level,
		"text/*", "application/json", "application/problem+json", "application/x-ndjson", "image/svg+xml")(next)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		// chi clears a compressor's tables before it knows whether there is a body, which a WebSocket handshake lacks.
		if r.Header.Get("Upgrade") != "" {
			next.ServeHTTP(w, r)
			return
		}
		compressed.ServeHTTP(w, r)
	})
}
