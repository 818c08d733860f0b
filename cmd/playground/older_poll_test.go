//go:build unix

package main

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"reflect"
	"time"

	"raftplayground/web/wsconn"
)

// storedPoll describes a class whose question is open, and that one student has answered.
type storedPoll struct {
	Key, Code string
	Me        string // the student's token
	Question  pollQuestion
}

type pollQuestion struct {
	ID      int
	Open    bool
	Choices []string `json:",omitempty"` // of a lesson's prediction
	Counts  []int
	Answer  *int `json:",omitempty"`
}

type classFrame struct {
	Kind, Me, Reason string
	Question         pollQuestion
}

// inClass connects to a class, and returns the first class frame. It then sends commands, each of which must take effect.
func (c *child) inClass(stream string, commands ...string) classFrame {
	c.Helper()
	ctx, cancel := context.WithTimeout(c.Context(), time.Minute)
	defer cancel()
	conn, _, err := wsconn.Dial(ctx, c.url+stream, nil)
	if err != nil {
		c.Fatal(err)
	}
	defer conn.Drop()
	next := func(kind string) (frame classFrame) {
		for frame.Kind != kind {
			raw, err := conn.Next(ctx)
			if err == nil {
				err = json.Unmarshal(raw, &frame)
			}
			if err != nil || frame.Kind == "refused" {
				c.Fatalf("waiting for %s: %v %s", kind, err, frame.Reason)
			}
		}
		return frame
	}
	first := next("class")
	for _, command := range commands {
		if err := conn.Send(ctx, []byte(command)); err != nil {
			c.Fatal(err)
		}
		next("ack")
	}
	return first
}

func (p storedPoll) answer(option int) string {
	return fmt.Sprintf(`{"id":1,"do":"answer","question":%d,"option":%d}`, p.Question.ID, option)
}

// recordPoll opens a class in a new session, asks a question, and lets a student choose the second option.
func (c *child) recordPoll(session, question string) (p storedPoll) {
	var created struct{ ID string }
	c.ask(http.MethodPost, "/api/sessions", session, &created)
	c.ask(http.MethodPost, "/api/classes", `{"session":"`+created.ID+`"}`, &p)
	c.do("/teach/"+p.Key, `{"do":"ask","question":`+question+`}`)
	p.Question = c.inClass("/teach/" + p.Key + "/stream").Question
	p.Me = c.inClass("/class/"+p.Code+"/stream", p.answer(1)).Me
	p.Question = c.inClass("/teach/" + p.Key + "/stream").Question
	return p
}

func (c *child) checkPoll(want storedPoll) {
	teacher, student := "/teach/"+want.Key+"/stream", "/class/"+want.Code+"/stream"
	if got := c.inClass(teacher).Question; !reflect.DeepEqual(got, want.Question) || !got.Open || got.Counts[1] != 1 {
		c.Fatalf("the poll is %+v, want %+v", got, want.Question)
	}
	if got := c.inClass(student + "?me=" + want.Me).Question.Answer; got == nil || *got != 1 {
		c.Errorf("the student's answer is %v, want the second option", got)
	}
	c.inClass(student, want.answer(0))
	if got := c.inClass(teacher).Question.Counts; got[0] != 1 || got[1] != 1 {
		c.Errorf("after another student's answer, the counts are %v", got)
	}
}
