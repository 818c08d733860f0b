package session

import (
	"testing"
	"testing/synctest"
	"time"

	"raftplayground/session/journal"
)

// page watches a session until it ends, as a browser does.
func page(t *testing.T, s *Session) (*Subscriber, error) {
	sub, err := s.Subscribe(t.Context(), false, nil)
	if err == nil {
		go func() {
			defer sub.Close()
			drainFrames(t, sub)
		}()
	}
	synctest.Wait()
	return sub, err
}

func TestPeopleWithWorkComeBeforeNewcomers(t *testing.T) {
	const most, campus = 8, "campus"
	arrive := func(t *testing.T, m *Manager, r Request) (*Subscriber, error) {
		r.Address = campus
		s, err := m.Create(r)
		if err != nil {
			return nil, err
		}
		return page(t, s)
	}
	for limit, lower := range map[Limit]func(*Limits){
		LimitSessions:           func(l *Limits) { l.Sessions = most },
		LimitSessionsPerAddress: func(l *Limits) { l.SessionsPerAddress = most },
		LimitViewers:            func(l *Limits) { l.Viewers = most },
	} {
		for _, cause := range []string{"restart", "dropped connections"} {
			t.Run(string(limit)+" after "+cause, func(t *testing.T) {
				limits, journals := DefaultLimits(), new(journal.Memory)
				lower(&limits)
				var students []*Subscriber
				comeBack := func(t *testing.T, m *Manager) {
					var visitors []string
					for i := range most { // newcomers take every place, and a quarter of them start work
						sub, err := arrive(t, m, Request{Visit: true})
						if err != nil {
							t.Fatal(err)
						}
						mustDo(t, sub.session, `{"do":"pause"}`) // as the start page does
						if i >= most-most/4 && limit != LimitViewers {
							mustDo(t, sub.session, `{"do":"crash","server":"S1"}`)
						}
						visitors = append(visitors, sub.session.ID())
						time.Sleep(time.Millisecond)
					}
					for i, student := range students {
						s, err := m.FindFrom(campus, student.session.ID())
						if err == nil {
							_, err = page(t, s)
						}
						if err != nil {
							t.Fatalf("student %d: %v", i, err)
						}
					}
					_, err := arrive(t, m, Request{Visit: true})
					wantLimit(t, err, limit)
					s, err := m.FindFrom(campus, visitors[most/2]) // a displaced page reconnects
					if err == nil {
						_, err = page(t, s)
					}
					wantLimit(t, err, limit)
				}
				inBubbleWithJournal(t, journals, limits, func(t *testing.T, m *Manager) {
					for range most {
						sub, err := arrive(t, m, Request{Visit: true})
						if err != nil {
							t.Fatal(err)
						}
						mustDo(t, sub.session, `{"do":"crash","server":"S1"}`)
						students = append(students, sub)
					}
					if cause != "restart" {
						for _, sub := range students {
							sub.Close()
						}
						comeBack(t, m)
					}
				})
				if cause == "restart" {
					inBubbleWithJournal(t, journals, limits, comeBack)
				}
			})
		}
	}
}

func TestAnUnknownIDDisplacesNobody(t *testing.T) {
	limits := DefaultLimits()
	limits.Sessions = 1
	inBubble(t, limits, func(t *testing.T, m *Manager) {
		visit := create(t, m, Request{Visit: true})
		defer subscribe(t, visit, nil).Close()
		_, err := m.Find(newID())
		if wantLimit(t, err, LimitSessions); !awake(m, visit) {
			t.Error("the visit has ended")
		}
	})
}

func TestAStoredClusterResumesOnAnOverloadedServer(t *testing.T) {
	inBubble(t, DefaultLimits(), func(t *testing.T, m *Manager) {
		id := create(t, m, Request{}).ID()
		suspendAll(t, m)
		for range minSamples {
			m.overload.record(2 * maxLag)
		}
		time.Sleep(lagWindow)
		m.overload.record(0)
		_, err := m.Create(Request{})
		wantLimit(t, err, LimitBusy)
		find(t, m, id)
	})
}
