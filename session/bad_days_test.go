package session

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"raftplayground/session/journal"
)

// disk is a journal whose storage has bad days.
type disk struct {
	journal.Journal
	mu       sync.Mutex
	err      error         // of all writes
	late     bool          // a write that fails was stored nevertheless
	duration time.Duration // of each write
}

func (d *disk) set(err error, late bool, duration time.Duration) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.err, d.late, d.duration = err, late, duration
}

func (d *disk) write(write func() error) error {
	d.mu.Lock()
	failure, late, duration := d.err, d.late, d.duration
	d.mu.Unlock()
	time.Sleep(duration)
	if failure != nil && !late {
		return failure
	}
	return errors.Join(write(), failure)
}

func (d *disk) Create(ctx context.Context, name string, header []byte) (token journal.Token, err error) {
	err = d.write(func() (err error) { token, err = d.Journal.Create(ctx, name, header); return err })
	return token, err
}

func (d *disk) Append(ctx context.Context, name string, token journal.Token, at journal.Position, records ...[]byte) (next journal.Position, err error) {
	err = d.write(func() (err error) { next, err = d.Journal.Append(ctx, name, token, at, records...); return err })
	return next, err
}

func (d *disk) Reached(ctx context.Context, name string, token journal.Token, at journal.Position, mark []byte) error {
	return d.write(func() error { return d.Journal.Reached(ctx, name, token, at, mark) })
}

func (d *disk) Keep(ctx context.Context, name string, token journal.Token, at journal.Position, keyframe []byte) error {
	return d.write(func() error { return d.Journal.Keep(ctx, name, token, at, keyframe) })
}

// user watches a cluster and writes to it, a number at a time. When the cluster ends, the user opens it again.
type user struct {
	t        *testing.T
	m        *Manager
	id       string
	stop     chan struct{}
	mu       sync.Mutex
	accepted []string
	refused  int
}

func (u *user) work() {
	sub := subscribe(u.t, find(u.t, u.m, u.id), nil)
	defer func() { sub.Close() }()
	go drainFrames(u.t, sub)
	for n := 1; ; n++ {
		select {
		case <-u.stop:
			return
		case <-time.After(200 * time.Millisecond):
		}
		value := fmt.Sprint(n)
		reply, err := sub.session.Do(u.t.Context(), []byte(`{"do":"write","key":"x","value":"`+value+`"}`))
		if err == ErrEnded || err == nil && reply.Refusal != nil && reply.Refusal.Code == CodeGone {
			sub.Close()
			sub = subscribe(u.t, find(u.t, u.m, u.id), nil)
			go drainFrames(u.t, sub)
			continue
		}
		u.mu.Lock()
		if err == nil && reply.Refusal == nil {
			u.accepted = append(u.accepted, value)
		} else {
			u.refused++
		}
		u.mu.Unlock()
	}
}

func (u *user) count() (accepted, refused int) {
	u.mu.Lock()
	defer u.mu.Unlock()
	return len(u.accepted), u.refused
}

// TestBadDays lets something go wrong while clusters are in use. Afterwards all of them can be used again. Then the server is killed. The
// next one has each cluster as it was, its run replays to the same state, and no accepted command is missing.
func TestBadDays(t *testing.T) {
	if testing.Short() {
		t.Skip("runs many commands for each kind of disk failure")
	}
	const users, most = 3, 1000
	for name, day := range map[string]struct {
		befall  func(t *testing.T, d *disk, m *Manager, s *Session)
		refuses bool // all commands in the meantime
	}{
		"the disk is full": {func(_ *testing.T, d *disk, _ *Manager, _ *Session) {
			d.set(journal.ErrFull, false, 0)
		}, true},
		"the disk can only be read": {func(_ *testing.T, d *disk, _ *Manager, _ *Session) {
			d.set(syscall.EROFS, false, 0)
		}, true},
		"the disk stores what it reports as failed": {func(_ *testing.T, d *disk, _ *Manager, _ *Session) {
			d.set(syscall.EIO, true, 0)
		}, false},
		"the disk is slow": {func(_ *testing.T, d *disk, _ *Manager, _ *Session) {
			d.set(nil, false, 700*time.Millisecond)
		}, false},
		"a cluster panics": {func(t *testing.T, _ *disk, m *Manager, s *Session) {
			if err := s.live.read(t.Context(), func(*actor) error { panic("a fault of the simulation") }); err != ErrEnded {
				t.Errorf("the caller got %v", err)
			}
			if f := m.Figures(); f.Panics != 1 {
				t.Errorf("%d clusters have ended", f.Panics)
			}
		}, false},
		"a cluster stands still, as when the machine sleeps": {func(t *testing.T, _ *disk, _ *Manager, s *Session) {
			before := keyframeOf(t, s).State.Now
			_ = s.live.read(t.Context(), func(*actor) error { time.Sleep(time.Minute); return nil })
			if passed := keyframeOf(t, s).State.Now - before; passed <= 0 || passed > 1_000_000 {
				t.Errorf("then %d µs have passed at once", passed)
			}
		}, false},
		"a viewer never reads": {func(t *testing.T, _ *disk, _ *Manager, s *Session) {
			subscribe(t, s, nil)
		}, false},
		"a thousand viewers leave at once": {func(t *testing.T, _ *disk, m *Manager, s *Session) {
			var all []*Subscriber
			for range most {
				all = append(all, subscribe(t, s, nil))
			}
			var gone sync.WaitGroup
			for _, sub := range all {
				gone.Go(sub.Close)
			}
			gone.Wait()
			if f := m.Figures(); f.Viewers != users {
				t.Errorf("%d viewers are counted", f.Viewers)
			}
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			limits := unthrottled()
			limits.ViewersPerSession = most + 2
			d := &disk{Journal: new(journal.Memory)}
			synctest.Test(t, func(t *testing.T) {
				var log lines
				m := NewManager(limits, log.logger())
				defer closeManager(t, m)
				if err := m.KeepIn(d); err != nil {
					t.Fatal(err)
				}
				var all []*user
				var work sync.WaitGroup
				stop := make(chan struct{})
				for range users {
					u := &user{t: t, m: m, id: create(t, m, Request{}).ID(), stop: stop}
					mustDo(t, find(t, m, u.id), `{"do":"speed","x":0.2}`)
					all = append(all, u)
					work.Go(u.work)
				}
				time.Sleep(2 * time.Second)
				counts := make([]int, users)
				for i, u := range all {
					counts[i], _ = u.count()
				}
				day.befall(t, d, m, find(t, m, all[0].id))
				time.Sleep(5 * time.Second)
				for i, u := range all {
					accepted, refused := u.count()
					if accepted < 5 || day.refuses && (accepted > counts[i]+1 || refused < 10) {
						t.Errorf("user %d: %d commands accepted before, %d after, %d refused", i, counts[i], accepted, refused)
					}
					counts[i] = accepted
				}
				d.set(nil, false, 0)
				time.Sleep(5 * time.Second)
				for i, u := range all {
					if accepted, _ := u.count(); accepted < counts[i]+10 {
						t.Errorf("user %d can't work again: %d commands accepted, then %d", i, counts[i], accepted)
					}
				}
				if reported := log.count("a fault of the simulation"); reported != int(m.Figures().Panics) {
					t.Errorf("%d reports in the log", reported)
				}
				close(stop)
				work.Wait()
				synctest.Wait() // until the clusters have heard that nobody watches, and stand still

				var was []string
				for _, u := range all {
					was = append(was, moment(t, find(t, m, u.id)))
				}
				next := newStoringManager(t, d, limits)
				defer closeManager(t, next)
				for i, u := range all {
					s := find(t, next, u.id)
					if is := moment(t, s); is != was[i] {
						t.Errorf("user %d: after a kill it is\n%.300s\nand was\n%.300s", i, is, was[i])
					}
					u.wantAll(t, s)
				}
			})
		})
	}
}

// wantAll checks that a cluster's run has every accepted command, and ends in the cluster's state when it is replayed.
func (u *user) wantAll(t *testing.T, s *Session) {
	t.Helper()
	run, err := s.Scenario(t.Context(), Present)
	if err != nil {
		t.Fatal(err)
	}
	var kept []string
	for _, a := range run.Actions {
		if a.Value != nil {
			kept = append(kept, *a.Value)
		}
	}
	for _, value := range u.accepted {
		if !slices.Contains(kept, value) {
			t.Errorf("command %s is lost; kept are %s", value, strings.Join(kept, " "))
		}
	}
	replayed, err := run.Run(nil)
	if err != nil {
		t.Fatal(err)
	}
	if hash := keyframeOf(t, s).State.Hash; replayed.Hash() != hash {
		t.Errorf("the run replays to %s, not %s", replayed.Hash(), hash)
	}
}
