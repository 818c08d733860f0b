package sim

import (
	"maps"
	"slices"
)

// Engine is the version of the simulation that created a run. Runs with equal seeds, configurations and actions have
// the same events and hashes only if their engine is the same too. Any change to how a run unfolds therefore needs a
// new version, and older runs keep the old behavior. The methods below list all the differences. 0 means the same as 1.
type Engine int

// EngineVersion is the engine of new runs. Tests in package persist check the hash of a run of each engine.
const EngineVersion = 5

// finishesSnapshots: leaders send each snapshot that they have begun to its end.
func (e Engine) finishesSnapshots() bool { return e >= 2 }

// writesInTurn: a disk begins a write only after the previous one has ended, at the speed that it has by then.
func (e Engine) writesInTurn() bool { return e >= 2 }

// pacesCatchUp: a lagging server gets more data only as it makes progress, and never because of a duplicate reply.
func (e Engine) pacesCatchUp() bool { return e >= 3 }

// triesEveryServer: a client asks the servers in turn, wherever they redirect it, and asks all of them before it gives
// up.
func (e Engine) triesEveryServer() bool { return e >= 4 }

// remembersRebuilds: a snapshot from before a forced recovery isn't taken to hold the entries that were committed after
// it.
func (e Engine) remembersRebuilds() bool { return e >= 4 }

// waitsForNewMembers: a member that the leader adds counts as heard from in the next quorum check.
func (e Engine) waitsForNewMembers() bool { return e >= 5 }

// Verbs returns the names of all actions in alphabetical order.
func Verbs() []string { return slices.Sorted(maps.Keys(verbs)) }
