package wsconn

import (
	"crypto/sha256"
	"net/http"
	"sync"
)

// tabs has the latest connection of each browser tab. A command can be stuck in a connection that its page has given
// up, and arrive after the page has reconnected and sent it again. Closing the old connection first keeps it from
// running twice.
type tabs struct{ latest sync.Map }

// tabKey identifies one tab's stream. It is a hash, so that a long URL doesn't stay in memory. The zero value is no
// tab.
type tabKey [sha256.Size]byte

type tabConnection struct {
	viewer *viewer
	done   chan struct{}
}

func tabOf(r *http.Request) tabKey {
	tab := r.URL.Query().Get("tab")
	if tab == "" {
		return tabKey{}
	}
	return sha256.Sum256([]byte(r.URL.Path + "?" + tab))
}

// run serves a viewer, once its tab's previous connection is closed and has finished its commands.
func (t *tabs) run(key tabKey, v *viewer) {
	if key != (tabKey{}) {
		own := &tabConnection{v, make(chan struct{})}
		defer t.latest.CompareAndDelete(key, own)
		defer close(own.done)
		if found, ok := t.latest.Swap(key, own); ok {
			previous := found.(*tabConnection)
			previous.viewer.abort()
			<-previous.done
		}
	}
	v.run()
}
