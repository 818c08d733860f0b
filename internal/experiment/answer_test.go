package experiment

import (
	"cmp"
	"fmt"
	"slices"
	"testing"
)

// A reader picks the highest number that isn't marked "no clear difference". Over the whole plot, those options must be about as
// good as the best ones.
func TestAvailabilityAnswersLeadToTheBestOptions(t *testing.T) {
	if testing.Short() {
		t.Skip("runs both experiments with every fault")
	}
	const tolerance = 3 // percentage points; medians of 15 runs vary by about that much
	for _, fault := range []string{
		"packet-loss?links=follower", "packet-loss?links=leader", "packet-loss?links=all",
		"flapping-link?cut=link", "flapping-link?cut=follower", "flapping-link?cut=leader",
	} {
		for _, timeout := range []int{150, 350} {
			r := result(t, fmt.Sprintf("%s&timeout=%d&seed=2&runs=300&series=raft,prevote,checkquorum,both", fault, timeout))
			overall := map[string]float64{}
			var best float64
			for _, s := range r.Series {
				for _, g := range s.Groups {
					overall[s.Name] += g.Median / float64(len(s.Groups))
				}
				best = max(best, overall[s.Name])
			}
			unmarked := slices.DeleteFunc(r.Answer().Figures, func(f Figure) bool { return len(f.Notes) > 0 })
			highest := slices.MaxFunc(unmarked, func(a, b Figure) int { return cmp.Compare(a.Value.Value, b.Value.Value) })
			if picked := r.Points[highest.Run].Series; overall[picked] < best-tolerance {
				t.Errorf("%s: the answer leads to %s, but the means over all settings are %v", r.Request.Key(), picked, overall)
			}
		}
	}
}
