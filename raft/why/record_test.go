package why_test

import (
	"strings"
	"testing"

	"raftplayground/raft/sim"
	"raftplayground/raft/why"
	"raftplayground/web/i18n"
)

// In each of these runs, the search for causes finds fewer or other things than the record has.
func TestRecordIsComplete(t *testing.T) {
	const twoDown = `
		1000 "crash","server":"S2"
		1500 "crash","server":"S3"
		1700 "write","key":"x","value":"1"`
	changes := why.Query{Question: why.Changes}
	for name, c := range map[string]struct {
		servers int
		script  string
		query   why.Query
		words   []string
	}{
		"two followers down": {3, twoDown, why.Query{Question: why.Commit, Index: 2}, []string{"S2 and S3 are down."}},
		"two leaders that crashed": {5, `
			1000 "crash","server":"S1"
			1010 "timeout","server":"S2"
			2000 "crash","server":"S2"`, changes, []string{"At 1 s, S1 crashed", "At 2 s, S2 crashed"}},
		"many ends": {5, `
			500 "transfer","to":"S2"
			1000 "transfer","to":"S3"
			1500 "transfer","to":"S4"
			2000 "crash","server":"S4"`, changes, []string{"In 3 cases (S1, S2 and S3), the leader stepped down", "In one case (S4), the leader crashed."}},
		"three kinds of outage": {5, `
			1000 "crash","server":"S2"
			1100 "freeze","server":"S3"
			1200 "partition","groups":[["S4"]]`, why.Query{Question: why.Progress}, []string{"S2 is down.", "S3 is frozen.", "S4 is cut off from"}},
		"a new server that is cut off with the leader": {5, `
			1000 "addServer","server":"S6"
			1100 "partition","groups":[["S1","S6"]]`, why.Query{Question: why.Change}, []string{"while S1 still thought it was the leader", "S1 and S6 were cut off"}},
	} {
		t.Run(name, func(t *testing.T) {
			for seed := range uint64(6) {
				a := tell(t, c.servers, func(cfg *sim.Config) { cfg.Seed = seed }, c.script, 3500).ask(c.query, c.words...)
				short := i18n.For(i18n.English).Summary(&a)
				if strings.Contains(short.Lead+short.Rule, "added") || strings.Contains(short.Tested, "cause") || (a.Replay != nil) != (short.Tested != "") {
					t.Errorf("seed %d: %+v", seed, short)
				}
			}
		})
	}
}

func TestAdviceForARemovedServerLetsItCatchUp(t *testing.T) {
	for seed := range uint64(10) {
		s := tell(t, 5, func(cfg *sim.Config) { cfg.Seed = seed }, `
			1000 "removeServer","server":"S2"`, 4000)
		a := s.ask(why.Query{Question: why.Behind, Server: 2})
		if rule := i18n.For(i18n.English).Summary(&a).Rule; !strings.Contains(rule, "S2 was removed") && !strings.Contains(rule, "S2 isn't a member") {
			t.Errorf("seed %d: the removal is missing from %q", seed, rule)
		}
		if len(advised(a)) == 0 {
			continue
		}
		s.follow(a)
		if status, _ := s.c.StatusOf(2); status.CommitIndex < 2 {
			t.Errorf("seed %d: S2 is still behind after %s", seed, text(a))
		}
	}
}
