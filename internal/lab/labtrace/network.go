package labtrace

import (
	"fmt"
	"os"
	"strings"
	"time"
)

// startedVariable lists the servers of the current cluster that have started before. It is an environment variable
// because the newest labs start each server in a separate process.
const startedVariable = "RAFT_TRACE_STARTED"

func hasStarted(server int) bool {
	return strings.Contains(os.Getenv(startedVariable), fmt.Sprintf("[%d]", server))
}

// settling is how long the network must stay unchanged before its cuts are traced. The tester disconnects a server one
// link at a time.
const settling = time.Millisecond

// network is the tester's simulated network.
type network struct {
	created []endpoint            // the endpoints made since the last server was added
	ends    map[int][]interface{} // each server's endpoints, by recipient
	enabled map[interface{}]bool
	changed int64
	pending *time.Timer
	traced  string
}

type endpoint struct{ name, server interface{} }

var networks map[interface{}]*network

// WatchNetworks turns on the tracing of disconnects. The Raft lab's tests call it, and those of the other labs don't.
func WatchNetworks() {
	mu.Lock()
	defer mu.Unlock()
	if enabled {
		networks = map[interface{}]*network{}
	}
}

// Connecting is called by Network.Connect, which says where an endpoint leads.
func Connecting(net, end, server interface{}) {
	mu.Lock()
	defer mu.Unlock()
	if networks == nil {
		return
	}
	if networks[net] == nil {
		networks[net] = &network{ends: map[int][]interface{}{}, enabled: map[interface{}]bool{}, traced: "[]"}
		os.Unsetenv(startedVariable)
	}
	networks[net].created = append(networks[net].created, endpoint{end, server})
}

// AddingServer is called by Network.AddServer. Every tester makes a server's endpoints just before, one for each peer
// in order.
func AddingServer(net, server interface{}) {
	mu.Lock()
	defer mu.Unlock()
	n := networks[net]
	if n == nil {
		return
	}
	first := len(n.created)
	for seen := map[interface{}]bool{}; first > 0 && !seen[n.created[first-1].server]; first-- {
		seen[n.created[first-1].server] = true
	}
	var ends []interface{}
	me := none
	for i, end := range n.created[first:] {
		ends = append(ends, end.name)
		if end.server == server {
			me = i
		}
	}
	n.created = nil
	if me == none {
		return
	}
	n.ends[me] = ends
	if !hasStarted(me) {
		os.Setenv(startedVariable, fmt.Sprintf("%s[%d]", os.Getenv(startedVariable), me))
	}
}

// Enabling is called by Network.Enable.
func Enabling(net, end interface{}, isEnabled bool) {
	mu.Lock()
	defer mu.Unlock()
	n := networks[net]
	if n == nil || n.enabled[end] == isEnabled {
		return
	}
	n.enabled[end], n.changed = isEnabled, now()
	if n.pending != nil {
		n.pending.Stop()
	}
	n.pending = time.AfterFunc(settling, func() {
		mu.Lock()
		defer mu.Unlock()
		n.traceCuts()
	})
}

func (n *network) traceCuts() {
	cuts := [][2]int{}
	for from := 0; from < len(n.ends); from++ {
		for to, end := range n.ends[from] {
			if to != from && !n.enabled[end] {
				cuts = append(cuts, [2]int{from, to})
			}
		}
	}
	if text := fmt.Sprint(cuts); text != n.traced {
		n.traced = text
		emit(n.changed, none, fields{"cuts": cuts})
	}
}

// CleaningUp is called by Network.Cleanup, at the end of a test.
func CleaningUp(net interface{}) {
	mu.Lock()
	defer mu.Unlock()
	n := networks[net]
	if n == nil {
		return
	}
	n.traceCuts()
	delete(networks, net)
	snapshotAt = map[string]int{}
	for _, s := range servers {
		s.stop()
	}
}
