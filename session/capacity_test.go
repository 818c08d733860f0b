package session

import (
	"testing"
	"time"
)

func TestMonitoringAgreesWithWhatANewcomerGets(t *testing.T) {
	for limit, lower := range map[Limit]func(*Limits){
		LimitSessions: func(l *Limits) { l.Sessions = 3 },
		LimitViewers:  func(l *Limits) { l.Viewers = 3 },
		LimitJournals: func(l *Limits) { l.Journals = 3 },
		LimitMemory:   func(l *Limits) { l.Memory = 256 << 10 },
	} {
		limits := DefaultLimits()
		lower(&limits)
		inBubble(t, limits, func(t *testing.T, m *Manager) {
			var log lines
			m.log = log.logger()
			var err error
			for i := 0; i < 10 && err == nil; i++ {
				_, reported := m.Capacity()
				accepted := m.Figures().Newcomers
				var s *Session
				if s, err = m.Create(Request{}); err == nil {
					_, err = s.Subscribe(t.Context(), false, nil)
				}
				logged := log.count(`rejecting new clusters" limit=` + string(limit))
				if served := err == nil; served != (reported == nil) || served != accepted || served == (logged == 1) {
					t.Errorf("%s: a newcomer gets %v, but readiness is %v, the gauge %t, and the log has %d entries", limit, err, reported, accepted, logged)
				}
			}
			wantLimit(t, err, limit)
		})
	}
}

func TestAReplicaThatIsCutOffReportsThatItRefusesNewcomers(t *testing.T) {
	inReplicas(t, 1, DefaultLimits(), func(t *testing.T, all []*replica) {
		all[0].store.Cut()
		time.Sleep(time.Minute)
		if _, err := all[0].Create(Request{Visit: true}); err == nil || all[0].Figures().Newcomers {
			t.Errorf("a newcomer gets %v, and the gauge is %t", err, all[0].Figures().Newcomers)
		}
	})
}
