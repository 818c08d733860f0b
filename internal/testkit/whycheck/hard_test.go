package whycheck_test

import (
	"slices"
	"testing"

	"raftplayground/internal/testkit/whycheck"
	"raftplayground/raft/why"
)

// Each of these runs tempts an answer to name a needless cause, or to offer a replay that still has the outcome. They
// are too rare for the random samples to cover.
func TestHardRuns(t *testing.T) {
	verify := func(t *testing.T, r *whycheck.Run, answer []byte) {
		report, err := r.Check(answer)
		if problems := slices.Concat(report.False, report.FailedAdvice); err != nil || len(problems) > 0 {
			t.Errorf("%v %v\n%s", problems, err, answer)
		}
	}
	for name, seed := range map[string]uint64{
		"the replay appends the entry later":             900001,
		"the replay has no leader to lose":               900004,
		"one fault masks a smaller one":                  900015,
		"every server forgets its commit index":          900044,
		"a leader that is cut off crashes":               900078,
		"an earlier partition only decided who leads":    900100,
		"manual mode begins when a partition has healed": 900114,
	} {
		t.Run(name, func(t *testing.T) {
			s := newScenario(t, seed, 0)
			s.play(func() {
				for _, a := range s.ask() {
					verify(t, s.Run, a.json)
				}
			})
		})
	}
	for name, seed := range map[string]uint64{
		"another election follows the slow one":       700388,
		"a command follows the last change of leader": 701076,
	} {
		t.Run(name, func(t *testing.T) {
			eachQuestion(seed, 1, func(q question) {
				a, err := why.Ask(q.Cluster, q.history, q.query)
				if err != nil {
					t.Fatal(err)
				}
				verify(t, q.Run, encode(t, a))
			})
		})
	}
}
