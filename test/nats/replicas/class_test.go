package replicas_test

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"raftplayground/test/nats/cluster"
	"raftplayground/web/wsconn"
)

// room is what a page is told of its class.
type room struct {
	Kind, Me string
	Students []struct{ Name string }
	Question *struct {
		ID     int
		Open   bool
		Answer *int
		Counts []int
	}
}

// class is a class at work.
type class struct {
	t        *testing.T
	doors    chan struct{} // holds as many students as open a stream at the same time
	joined   atomic.Int32
	answered atomic.Int32  // how many students' answers were acknowledged
	late     chan struct{} // closed when those answer who take their time

	mu      sync.Mutex
	teacher room // the last that the teacher was told
}

// read reads a page's streams: when one breaks, it opens another one.
func (c *class) read(ctx context.Context, open func() *wsconn.Client, heard func(*wsconn.Client, room)) {
	for ctx.Err() == nil {
		var viewer *wsconn.Client
		cluster.Wait(c.t, "a stream", func() bool {
			viewer = open()
			return viewer != nil || ctx.Err() != nil
		})
		for viewer != nil {
			raw, err := viewer.Next(ctx)
			if err != nil {
				viewer.Drop()
				break
			}
			if bytes.HasPrefix(raw, []byte(`{"kind":"keyframe"`)) { // long, and not of the class
				continue
			}
			var r room
			if err := json.Unmarshal(raw, &r); err == nil { // other frames have other fields
				heard(viewer, r)
			}
		}
	}
}

// teach is the teacher's page.
func (c *class) teach(ctx context.Context, at *replica, path string) {
	c.read(ctx, func() *wsconn.Client { return at.watch(ctx, path) }, func(_ *wsconn.Client, r room) {
		if r.Kind == "class" {
			c.mu.Lock()
			c.teacher = r
			c.mu.Unlock()
		}
	})
}

// follow is the page of a student, who answers when there is a question, and again if the answer was refused or lost on its way.
func (c *class) follow(ctx context.Context, at *replica, path string, option int, late bool) {
	me, answered := "", false
	var answer []byte
	open := func() *wsconn.Client {
		c.doors <- struct{}{}
		defer func() { <-c.doors }()
		return at.watch(ctx, path+"?me="+me)
	}
	c.read(ctx, open, func(viewer *wsconn.Client, r room) {
		switch r.Kind {
		case "class":
			if me == "" {
				me = r.Me
				c.joined.Add(1)
			}
			if r.Me != me {
				c.t.Error("a student is taken for a new one")
			}
			if r.Question == nil || r.Question.Answer != nil {
				return
			}
			if answered {
				c.t.Error("an acknowledged answer is lost")
			}
			if late {
				select {
				case <-c.late:
				case <-ctx.Done():
				}
			}
			answer = fmt.Appendf(nil, `{"id":1,"do":"answer","question":%d,"option":%d}`, r.Question.ID, option)
			_ = viewer.Send(ctx, answer) // if it fails, the stream is broken
		case "ack":
			if !answered {
				c.answered.Add(1)
			}
			answered = true
		case "refused":
			if !answered {
				_ = viewer.Send(ctx, answer)
			}
		}
	})
}

// counts returns how many students the teacher sees, and how many answers of each kind to the open question.
func (c *class) counts() (students int, answers [2]int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if q := c.teacher.Question; q != nil && q.Open {
		copy(answers[:], q.Counts)
	}
	return len(c.teacher.Students), answers
}

// The replica that has a class of the largest size is killed while students answer a question. The question and all acknowledged
// answers are there when the pages are back, the others answer again, and nobody counts twice.
func TestClassGoesOnElsewhere(t *testing.T) {
	const students = 1000
	all := start(t, cluster.Start(t), 3)
	id := all[0].create()
	all[0].command("/s/"+id, `{"do":"pause"}`) // as while a question is open
	var made struct{ Code string }
	all[0].ask(http.MethodPost, "/api/classes", `{"session":"`+id+`"}`, &made)
	c := &class{t: t, doors: make(chan struct{}, 20), late: make(chan struct{})}
	ctx, cancel := context.WithCancel(t.Context())
	var pages sync.WaitGroup
	defer pages.Wait()
	defer cancel()
	pages.Go(func() { c.teach(ctx, all[1], "/teach/"+id+"/stream") })
	for i := range students {
		pages.Go(func() { c.follow(ctx, all[1+i%2], "/class/"+made.Code+"/stream", i/2%2, i >= students/2) })
	}
	cluster.Wait(t, "the students", func() bool { return c.joined.Load() == students })
	all[2].command("/teach/"+id, `{"do":"ask","question":{"kind":"text","text":"Who wins?","options":["S1","S2"]}}`)
	cluster.Wait(t, "the first answers", func() bool { return c.answered.Load() == students/2 })
	close(c.late)
	cluster.Wait(t, "an answer that is not stored yet", func() bool {
		_, answers := c.counts()
		return answers[0]+answers[1] > students/2
	})
	all[0].kill()
	want := [2]int{students / 2, students / 2}
	cluster.Wait(t, "all answers", func() bool {
		_, answers := c.counts()
		return answers == want
	})
	if n, _ := c.counts(); n != students {
		t.Errorf("%d students", n)
	}
}

// A browser's class gets a copy of the cluster, whichever replicas own the two, and the copy outlives its owner.
func TestClassCopiesAClusterOfAnotherReplica(t *testing.T) {
	all := start(t, cluster.Start(t), 3)
	prepare := func(at *replica) (id, hash string) {
		id = at.create()
		at.command("/s/"+id, `{"do":"pause"}`)
		at.command("/s/"+id, `{"do":"crash","server":"S2"}`)
		return id, at.hash(id)
	}
	first, firstHash := prepare(all[0])
	page, _ := all[1].submit("/s/"+first+"/class", nil)
	if strings.Contains(page, first) {
		t.Fatalf("the class's key is the cluster's ID: %s", page)
	}
	wantShown := func(hash, when string) {
		t.Helper()
		var shown struct{ State struct{ Hash string } }
		all[2].insist(http.MethodGet, page+"/state", "", &shown)
		if shown.State.Hash != hash {
			t.Errorf("%s, the class shows %s, want %s", when, shown.State.Hash, hash)
		}
	}
	wantShown(firstHash, "at the start")

	second, secondHash := prepare(all[1])
	all[2].submit(page+"/here", url.Values{"session": {second}})
	wantShown(secondHash, "after moving")

	all[0].kill()
	wantShown(secondHash, "after a failover")
}
