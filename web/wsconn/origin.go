package wsconn

import (
	"fmt"
	"net/http"
	"net/url"
	"strings"
)

// Origins are the other sites whose pages may open streams, as in the Origin header: "https://course.example.org".
type Origins []string

// ParseOrigins parses a comma-separated list. With an empty one only the server's own pages may open streams.
func ParseOrigins(list string) (Origins, error) {
	var origins Origins
	for _, origin := range strings.Split(list, ",") {
		origin = strings.ToLower(strings.TrimSpace(origin))
		if origin == "" {
			continue
		}
		u, err := url.Parse(origin)
		isWebURL := err == nil && u.Host != "" && (u.Scheme == "http" || u.Scheme == "https")
		if !isWebURL || u.Scheme+"://"+u.Host != origin {
			return nil, fmt.Errorf("invalid origin %q: use a scheme and host, such as https://course.example.org",
				origin)
		}
		origins = append(origins, origin)
	}
	return origins, nil
}

// Allow reports whether the page that sends the request may open a stream. The caller must have checked that the URL
// contains a session's id.
//
// The check protects against pages that misuse a visitor's cookies. Streams use none, only the id in the URL. So
// "null", the origin of sandboxed frames, is allowed: whoever knows the id may use it. Clients other than browsers send
// no Origin.
func (o Origins) Allow(r *http.Request) bool {
	origin := r.Header.Get("Origin")
	if origin == "" || origin == "null" {
		return true
	}
	u, err := url.Parse(origin)
	if err != nil || u.Host == "" {
		return false
	}
	if strings.EqualFold(u.Host, r.Host) {
		return true
	}
	for _, allowed := range o {
		if strings.EqualFold(allowed, origin) {
			return true
		}
	}
	return false
}
