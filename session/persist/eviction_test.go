package persist

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"raftplayground/session/journal"
)

// Without a data directory, suspended sessions are kept in memory, within a limit.
func TestSuspendedSessionsInMemoryAreLimited(t *testing.T) {
	o := options()
	o.Sessions, o.Memory = 100_000, 256<<20
	const memoryRoom = 8 << 20
	s := InMemory(t.Context(), o).(*store)
	defer s.Close()
	first, err := s.Begin(Origin{Name: "first", Run: someConfig()})
	if err != nil {
		t.Fatal(err)
	}
	first.Release()
	value := encode(strings.Repeat("x", 900_000))
	for i := range memoryRoom/len(value) + 10 {
		large := &session{store: s, name: fmt.Sprint("large-", i), header: slices.Clone(value)}
		if err := large.begin(); err != nil {
			t.Fatal(err)
		}
		large.Release()
	}
	if taken := s.memory.Bytes(); taken > memoryRoom+1_000_000 || taken < memoryRoom/2 {
		t.Errorf("%d bytes are taken, want about %d", taken, memoryRoom)
	}
	if _, _, err := s.Resume("first"); err != ErrUnknown {
		t.Errorf("the first: %v", err)
	}
}

// slow is a journal whose Remove blocks until the test allows it.
type slow struct {
	journal.Journal
	removes, may chan struct{}
}

func (s *slow) Remove(ctx context.Context, name string, token journal.Token) error {
	s.removes <- struct{}{}
	<-s.may
	return s.Journal.Remove(ctx, name, token)
}

// Only suspended sessions are replaced. A request for such a session at that moment gets ErrUnknown.
func TestAReplacedSessionIsNotResumed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		j := &slow{new(journal.Memory), make(chan struct{}), make(chan struct{})}
		o := options()
		o.Sessions = 2
		s := open(t, j, o)
		rests, err := s.Begin(Origin{Name: "rests", Run: someConfig()})
		if err != nil {
			t.Fatal(err)
		}
		if _, err := s.Begin(Origin{Name: "live", Run: someConfig()}); err != nil {
			t.Fatal(err)
		}
		if _, err := s.Begin(Origin{Name: "new", Run: someConfig()}); err != errNoRoom || s.Check() != errNoRoom {
			t.Errorf("with only live ones: %v, %v", err, s.Check())
		}
		rests.Release()
		if err := s.Check(); err != nil {
			t.Errorf("with a suspended one: %v", err)
		}
		begun, resumed := make(chan error), make(chan error)
		go func() {
			_, err := s.Begin(Origin{Name: "new", Run: someConfig()})
			begun <- err
		}()
		<-j.removes
		go func() {
			_, _, err := s.Resume("rests")
			resumed <- err
		}()
		synctest.Wait()
		select {
		case err := <-resumed:
			t.Fatalf("resumed before it is gone: %v", err)
		default:
		}
		close(j.may)
		if err := <-begun; err != nil {
			t.Errorf("the new one: %v", err)
		}
		if err := <-resumed; !errors.Is(err, ErrUnknown) {
			t.Errorf("the replaced one: %v", err)
		}
		if s.Count() != 2 {
			t.Errorf("Count returns %d", s.Count())
		}
	})
}
