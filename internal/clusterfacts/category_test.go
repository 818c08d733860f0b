package clusterfacts_test

import (
	"testing"

	"raftplayground/internal/clusterfacts"
	"raftplayground/raft/sim"
)

func TestEveryKindOfEventHasACategory(t *testing.T) {
	for _, kind := range sim.Kinds() {
		if clusterfacts.Categories[kind].Usual == "" {
			t.Errorf("add %v to Categories in category.go, and run make generate", kind)
		}
	}
}
