package stats

import (
	"testing"
	"time"
)

func TestTimes(t *testing.T) {
	var times Times
	for _, took := range []time.Duration{-time.Second, time.Millisecond, 30 * time.Millisecond, time.Minute} {
		times.Add(took)
	}
	s := times.Read()
	if s.Count != 4 || s.Sum != time.Minute+31*time.Millisecond {
		t.Errorf("%d times, %v in all", s.Count, s.Sum)
	}
	for upTo, want := range map[float64]uint64{0.001: 2, 0.025: 2, 0.05: 3, 10: 3} {
		if s.UpTo[upTo] != want {
			t.Errorf("%d took at most %v s, want %d", s.UpTo[upTo], upTo, want)
		}
	}
}

func TestNames(t *testing.T) {
	var names Names
	if len(names.Read()) != 0 {
		t.Error("something is counted before it happens")
	}
	names.Add("a")
	names.Add("b")
	names.Add("a")
	if got := names.Read(); len(got) != 2 || got["a"] != 2 || got["b"] != 1 {
		t.Errorf("%v", got)
	}
}
