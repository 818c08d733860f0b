package session

import (
	"testing"
	"time"

	"raftplayground/session/journal"
)

func TestVisitSpeedsTakeAsLongAsALiveVisit(t *testing.T) {
	inBubbleWithJournal(t, &journal.Memory{}, DefaultLimits(), func(t *testing.T, m *Manager) {
		visit := find(t, m, "aglle43kdd4initkjafubfkx7a") // any visit would do
		s := spectate(t, visit)
		defer s.sub.Close()
		s.leader()
		from, until := s.roles[0].at, s.flights[len(s.flights)-1].sent
		live := s.wall(until).Sub(s.wall(from))

		run, err := visit.Scenario(t.Context(), Present)
		if err != nil {
			t.Fatal(err)
		}
		run.Until = until
		speeds, err := VisitSpeeds(run)
		if err != nil {
			t.Fatal(err)
		}
		var recorded time.Duration
		for i, pair := range speeds {
			end := float64(until)
			if i+1 < len(speeds) {
				end = speeds[i+1][0]
			}
			span := max(0, end-max(pair[0], float64(from)))
			recorded += time.Duration(span / pair[1] * float64(time.Microsecond))
		}
		if (recorded - live).Abs() > live/10 {
			t.Errorf("the recorded speeds take %v, and the live visit %v", recorded, live)
		}
	})
}
