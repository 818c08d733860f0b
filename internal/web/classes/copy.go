package classes

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"

	"raftplayground/internal/web/httpx"
	"raftplayground/session"
)

// The ID of every session that a class has followed is a key to the class. A browser shows the ID of an ordinary session in its
// address bar, perhaps on a projector, so its classes use only sessions that were created for them.

func isFromBrowser(r *http.Request) bool {
	return strings.Contains(r.Header.Get("Accept"), "text/html")
}

// createForClass creates a session that doesn't become the browser's playground.
func (h *Handlers) createForClass(r *http.Request, request session.Request) (*session.Session, error) {
	request.Context, request.Address = r.Context(), httpx.ClientIP(r)
	return h.deps.Sessions.Create(request)
}

// sessionForClass returns a copy of a browser's session, on the same card and at the same speed. Programs keep their session,
// because they go on using its ID.
func (h *Handlers) sessionForClass(r *http.Request, s *session.Session) (*session.Session, error) {
	if !isFromBrowser(r) {
		return s, nil
	}
	request, err := s.Fork(r.Context())
	if err != nil {
		return nil, err
	}
	keyframe, err := s.Keyframe(r.Context())
	if err != nil {
		return nil, err
	}
	var shown struct {
		Speed  float64
		Pace   bool
		Lesson struct{ Card string }
	}
	if err := json.Unmarshal(keyframe, &shown); err != nil {
		return nil, err
	}
	request.Pace = shown.Pace
	copied, err := h.createForClass(r, request)
	if err == nil && !shown.Pace {
		_, err = copied.Do(r.Context(), fmt.Appendf(nil, `{"do":"speed","x":%g}`, shown.Speed))
	}
	if err == nil && shown.Lesson.Card != "" {
		_, err = copied.Do(r.Context(), fmt.Appendf(nil, `{"do":"card","card":%q}`, shown.Lesson.Card))
	}
	return copied, err
}
