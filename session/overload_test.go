package session

import (
	"testing"
	"time"
)

func TestNewcomersWaitWhileClustersAreLate(t *testing.T) {
	inBubble(t, DefaultLimits(), func(t *testing.T, m *Manager) {
		inside := create(t, m, Request{})
		turns := func(late time.Duration) {
			for range minSamples {
				m.overload.record(late)
			}
			time.Sleep(lagWindow)
			m.overload.record(0)
		}
		turns(maxLag)
		create(t, m, Request{})
		turns(2 * maxLag)
		_, err := m.Create(Request{})
		wantLimit(t, err, LimitBusy)
		if _, err := m.Capacity(); err == nil {
			t.Error("newcomers are told that there is room")
		}
		if _, err := m.Find(inside.ID()); err != nil {
			t.Errorf("who is inside gets %v", err)
		}
		subscribe(t, inside, nil).Close()
		turns(0)
		create(t, m, Request{})

		turns(2 * maxLag)
		time.Sleep(4 * lagWindow) // nothing plays any more
		create(t, m, Request{})
		m.overload.record(time.Minute) // after a sleep
		time.Sleep(lagWindow)
		m.overload.record(0)
		create(t, m, Request{})
	})
}

func TestARushOfNewSessionsYieldsToPlayingOnes(t *testing.T) {
	inBubble(t, DefaultLimits(), func(t *testing.T, m *Manager) {
		// waited returns how long a new session waits while every tick has the given lag for some time.
		waited := func(lag, lasting time.Duration) time.Duration {
			start, done := time.Now(), make(chan struct{})
			m.overload.record(lag)
			go func() {
				defer close(done)
				for time.Since(start) < lasting {
					time.Sleep(admissionDelay / 2)
					m.overload.record(lag)
				}
			}()
			create(t, m, Request{})
			defer func() { <-done }()
			return time.Since(start)
		}
		if got := waited(earlyLag, time.Second); got != 0 {
			t.Errorf("with ticks on time, a new session waited %v", got)
		}
		if got := waited(2*earlyLag, time.Second); got != time.Second+admissionDelay {
			t.Errorf("with a second of lag, a new session waited %v", got)
		}
		if got := waited(2*earlyLag, time.Minute); got < maxAdmissionWait || got > maxAdmissionWait+admissionDelay {
			t.Errorf("with lasting lag, a new session waited %v", got)
		}
	})
}
