package lesson

import (
	"sync"
	"testing"
)

// A library and its lessons compute much on first use, and all sessions share them. This test is for the race detector.
func TestLessonsCanBeSharedFromTheirFirstUse(t *testing.T) {
	library, _, later := newTestLibrary(t)
	later()
	decks := make([]*Deck, 4)
	var all sync.WaitGroup
	for i := range decks {
		all.Go(func() {
			library.Listings()
			l := library.Lesson("two-leaders")
			l.Seeds(l.Steps[0])
			own := library.Lesson("first")
			own.Seeds(own.Steps[0])
			var err error
			if decks[i], err = l.Deck(l.Steps[0], "en"); err != nil {
				t.Error(err)
			}
		})
	}
	all.Wait()
	for _, deck := range decks {
		if deck == nil || len(deck.Cards) == 0 || len(deck.Cards) != len(decks[0].Cards) {
			t.Fatalf("the decks differ: %+v", decks)
		}
	}
}
