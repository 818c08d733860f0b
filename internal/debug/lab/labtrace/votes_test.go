package labtrace

import (
	"strings"
	"testing"
)

func TestVotedForThatIsNeverCleared(t *testing.T) {
	for name, test := range map[string]struct {
		old, asker int // votedFor when term 2 begins, and who has asked for it in that term
		isUnknown  bool
	}{
		"another server from an earlier term": {2, none, true},
		"itself from an earlier term":         {0, none, true},
		"a real second vote":                  {2, 2, false},
		"cleared":                             {none, none, false},
	} {
		t.Run(name, func(t *testing.T) {
			r, rf := startWithRole(t)
			r.change(func() { rf.CurrentTerm, rf.VotedFor = 1, test.old })
			servers[keyOf(rf)].votes.heard[test.asker] = 2
			var got string
			for _, change := range []func(){func() { rf.CurrentTerm, rf.Role = 2, 7 }, func() { rf.VotedFor = 1 }} {
				r.handle("RequestVote", termOnly{2}, &struct{}{}, func() { got += r.change(change) })
			}
			if strings.Contains(got, "unknown:[votedFor]") != test.isUnknown {
				t.Errorf("got %s", got)
			}
		})
	}
}

func TestZeroForNoVoteWhenTermsStartAtOne(t *testing.T) {
	rf := &raftWithRole{CurrentTerm: 1}
	r := start(t, &struct{}{}, &rf.Mu, &disk{})
	Starting(r.peers, 1, &disk{}, r.applyCh).Started(rf)
	if got := r.change(func() {}); !strings.Contains(got, "term:1") || strings.Contains(got, "votedFor") {
		t.Errorf("got %s", got)
	}
}
