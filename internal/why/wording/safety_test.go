package wording

import (
	"path/filepath"
	"testing"
)

func TestGuaranteesLinkToLessons(t *testing.T) {
	for _, g := range append([]guarantee{retrying}, guarantees...) {
		for _, lesson := range []string{g.raft, g.paxos} {
			if found, _ := filepath.Glob("../../../lesson/course/??-" + lesson); lesson != "" && len(found) != 1 {
				t.Errorf("%s: there is no lesson %q", g.name, lesson)
			}
		}
	}
}
