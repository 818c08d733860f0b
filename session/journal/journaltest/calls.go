package journaltest

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"sync"

	"raftplayground/session/journal"
)

func (s *suite) slices() {
	header := []byte(`"h"`)
	record := []byte(`"r"`)
	mark := []byte(`"m"`)
	keyframe := []byte(`"k"`)
	token, err := s.Create(s.ctx, "a", header)
	s.no(err)
	_, err = s.Append(s.ctx, "a", token, 0, record)
	s.no(err)
	s.no(s.Reached(s.ctx, "a", token, 1, mark))
	s.no(s.Keep(s.ctx, "a", token, 1, keyframe))
	for range 3 { // the second time it overwrites what was read
		for _, b := range [][]byte{header, record, mark, keyframe} {
			copy(b, "xxx")
		}
		c := s.contents("a")
		header = c.Header
		record = c.Records[0]
		mark = c.Mark.Data
		keyframe = c.Keyframe.Data
		if got := bytes.Join([][]byte{header, record, mark, keyframe}, nil); string(got) != `"h""r""m""k"` {
			s.Errorf("it holds %s", got)
		}
		_ = append(c.Records[0], "yyyyyyyyyy"...)
		_ = append(c.Records, []byte(`2`))
	}
}

func (s *suite) race() {
	const writers, rounds = 8, 20
	token := s.create("a")
	for round := range journal.Position(rounds) {
		var won sync.Map
		var all sync.WaitGroup
		for w := range writers {
			all.Go(func() {
				switch _, err := s.Append(s.ctx, "a", token, round, fmt.Append(nil, w)); {
				case err == nil:
					won.Store(fmt.Sprint(w), true)
				case !errors.Is(err, journal.ErrPosition):
					s.Errorf("writer %d: %v", w, err)
				}
			})
		}
		all.Wait()
		c := s.contents("a")
		if c.Reached() != round+1 {
			s.Fatalf("%d records after round %d", c.Reached(), round)
		}
		won.Range(func(w, _ any) bool {
			if w != string(c.Records[round]) {
				s.Errorf("round %d: the journal contains %s, but writer %s also succeeded", round, c.Records[round], w)
			}
			return true
		})
	}
}

func (s *suite) apart() {
	var all sync.WaitGroup
	for j := range 16 {
		all.Go(func() {
			name := fmt.Sprintf("j%d", j)
			token := s.create(name)
			var want []string
			for i := range 20 {
				record := fmt.Sprintf(`{"journal":%d,"record":%d}`, j, i)
				s.append(name, token, journal.Position(i), record)
				want = append(want, record)
			}
			s.holds(name, fmt.Sprintf(`{"name":%q}`, name), want...)
		})
	}
	all.Wait()
}

func (s *suite) cancelled() {
	token := s.create("a")
	live := s.ctx
	var cancel context.CancelFunc
	s.ctx, cancel = context.WithCancel(live)
	cancel()
	for what, err := range s.everything("a", token) {
		s.failsIn(what, err, context.Canceled)
	}
	_, err := s.List(s.ctx)
	s.fails(err, context.Canceled)
	s.ctx = live
	s.holds("a", `{"name":"a"}`)
	s.append("a", token, 0, `1`)
}

func (s *suite) closed() {
	token := s.create("a")
	s.no(s.Close())
	for what, err := range s.everything("a", token) {
		s.failsIn(what, err, journal.ErrClosed)
	}
	_, err := s.List(s.ctx)
	s.fails(err, journal.ErrClosed)
	_, err = s.Unused(s.ctx, 0)
	s.fails(err, journal.ErrClosed)
	s.fails(s.Check(s.ctx), journal.ErrClosed)
	s.no(s.Close())
}
