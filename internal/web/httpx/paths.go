package httpx

import (
	"net/http"
	"net/url"
	"strings"

	"raftplayground/session"
)

// IsAPI reports whether a route is meant for programs, which get errors as JSON instead of an error page.
func IsAPI(r *http.Request) bool {
	path := r.URL.Path
	if strings.HasPrefix(path, "/api/") || strings.HasPrefix(path, "/code/") || path == "/oembed" {
		return true
	}
	if !IsSessionPath(path) {
		return false
	}
	switch path[strings.LastIndexByte(path, '/'):] {
	case "/do", "/state", "/events", "/scenario", "/start", "/branches", "/compare", "/why", "/stream",
		"/sequence.mmd", "/shiviz.log", "/porcupine.html", "/spacetime.svg", "/stage.svg", "/film.svg",
		"/logs.svg", "/figure.html", "/lesson-figure", "/link", "/repeat", "/ways", "/progress":
		return true
	}
	return false
}

// IsSessionPath reports whether a path grants access to a session or an assignment, and therefore must not be cached or indexed.
func IsSessionPath(path string) bool {
	for _, prefix := range []string{"/s/", "/v/", "/embed/s/", "/embed/v/", "/teach/", "/class/", "/progress/", "/a/", "/embed/a/", "/results/"} {
		if strings.HasPrefix(path, prefix) {
			return true
		}
	}
	return false
}

// LogPath returns the request's path with its secrets redacted. Session IDs and class codes grant access, so they
// are replaced by the names that sessions and classes have in the log. An assignment's secrets are cut short.
func LogPath(r *http.Request) string {
	parts := strings.Split(r.URL.Path, "/")
	parent := ""
	for i, part := range parts {
		switch {
		case parent == "class", parent == "progress", parent == "results", parent == "a", i > 1 && parts[i-2] == "a" && part != "continue":
			// This includes mistyped codes, which are close to the real one.
			parts[i] = strings.ToUpper(string([]rune(part)[:min(2, len([]rune(part)))]))
		case !session.ValidID(part):
		case parent == "v":
			parts[i] = session.NameByView(part)
		default:
			parts[i] = session.NameByID(part)
		}
		parent = part
	}
	return strings.Join(parts, "/")
}

// WithQuery appends a query string to path, unless the query is empty.
func WithQuery(path string, query url.Values) string {
	if len(query) == 0 {
		return path
	}
	return path + "?" + query.Encode()
}
