package sim

import "slices"

// Description is the form of an action. It names fields as they appear in JSON.
type Description struct {
	Required, Optional []string
	// RaftOnly is set if a Multi-Paxos cluster refuses the action.
	RaftOnly bool
}

// Describe returns the form of one of the [Verbs].
func Describe(do string) Description {
	v := verbs[do]
	return Description{slices.Clone(v.required), slices.Clone(v.optional), slices.Contains(raftOnly, do)}
}
