package journal

import (
	"fmt"
	"log/slog"
	"testing"
)

var quiet = slog.New(slog.DiscardHandler)

// runScenario runs the scenario on a disk with faults.
func runScenario(t *testing.T, dir string, retry bool, fails func(step int) (dead, err bool)) (*scenario, *faulty) {
	t.Helper()
	system := newFaulty(fails)
	files, err := openFiles(dir, system, quiet)
	if err != nil {
		t.Fatal(err)
	}
	s := &scenario{t: t, files: files}
	s.run(retry)
	return s, system
}

func never(int) (dead, err bool) { return false, false }

// steps returns how many disk changes the whole scenario needs.
func steps(t *testing.T) int {
	t.Helper()
	s, system := runScenario(t, t.TempDir(), false, never)
	if !s.removed || len(s.stored) != 8 {
		t.Fatalf("incomplete without a fault: %+v", s)
	}
	if err := s.files.Close(); err != nil {
		t.Error(err)
	}
	return system.step
}

// TestKilledAtEveryStep: a process that is killed at any moment, even in the middle of a write, loses nothing that it
// had reported as stored.
func TestKilledAtEveryStep(t *testing.T) {
	for at := range steps(t) {
		t.Run(fmt.Sprint(at+1), func(t *testing.T) {
			dir := t.TempDir()
			s, _ := runScenario(t, dir, false, func(step int) (dead, err bool) { return step > at, false })
			s.check(dir, false)
		})
	}
}

// TestPowerCutAtEveryStep: unsynced files are lost, or their names exist with empty or truncated content.
func TestPowerCutAtEveryStep(t *testing.T) {
	all := steps(t)
	for _, names := range []bool{false, true} {
		for at := range all + 1 {
			t.Run(fmt.Sprint(at+1, names), func(t *testing.T) {
				dir := t.TempDir()
				s, system := runScenario(t, dir, false, func(step int) (dead, err bool) { return step > at, false })
				system.powerCut(t, dir, names)
				s.check(dir, true)
			})
		}
	}
}

// TestAFaultAtEveryStep: the disk is full for one or several steps, so that undoing a write may fail, too. The process
// continues, and its retries succeed exactly once.
func TestAFaultAtEveryStep(t *testing.T) {
	all := steps(t)
	for _, long := range []int{1, 3} {
		for at := range all {
			t.Run(fmt.Sprint(at+1, long), func(t *testing.T) {
				dir := t.TempDir()
				s, _ := runScenario(t, dir, true, func(step int) (dead, err bool) { return false, step > at && step <= at+long })
				if !s.removed || len(s.stored) != 8 {
					t.Errorf("incomplete: %+v", s)
				}
				s.check(dir, false)
			})
		}
	}
}
