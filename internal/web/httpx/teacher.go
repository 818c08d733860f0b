package httpx

import (
	"net/http"

	"raftplayground/session"
)

// TeacherPath returns the path of a teacher's page that is safe to show on a projector. It has the class's name in place of
// the key, and works only in a browser that has the key in a cookie.
func TeacherPath(key string) string { return "/teach/" + session.NameByID(key) }

// TeacherKey returns the key from the browser's cookies that a class's name stands for, or "".
func TeacherKey(r *http.Request, name string) string {
	for _, cookie := range r.CookiesNamed(TeachesCookie) {
		if session.ValidID(cookie.Value) && session.NameByID(cookie.Value) == name {
			return cookie.Value
		}
	}
	return ""
}
