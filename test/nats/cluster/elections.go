package cluster

import (
	"time"
	_ "unsafe" // for go:linkname
)

// The servers have no option for these times, whose defaults make every election take four to nine seconds.
// With much shorter times, a busy machine or the race detector would start elections that no test has asked for.

//go:linkname minElectionTimeout github.com/nats-io/nats-server/v2/server.minElectionTimeout
var minElectionTimeout time.Duration

//go:linkname maxElectionTimeout github.com/nats-io/nats-server/v2/server.maxElectionTimeout
var maxElectionTimeout time.Duration

//go:linkname hbInterval github.com/nats-io/nats-server/v2/server.hbInterval
var hbInterval time.Duration

func init() {
	minElectionTimeout = 2 * time.Second
	maxElectionTimeout = 3 * time.Second
	hbInterval = 200 * time.Millisecond
}
