package sim

import (
	"slices"

	"raftplayground/raft"
)

// inboxCapacity is how many messages a frozen server can receive. Further ones are lost, as with a full socket buffer.
const inboxCapacity = 256

// stall is the state of a server whose process is frozen, as after SIGSTOP. The machine keeps running and collects what
// the process will find when it continues.
type stall struct {
	since      raft.Micros
	arrivals   []arrival // in order
	messages   int       // number of messages in arrivals
	backlog    int       // their payload
	configured bool      // the options have changed
}

// arrival is a message or, if written is set, a completed write.
type arrival struct {
	message Message
	written raft.Seq
}

// frozen reports whether the process is frozen. It counts as up but does nothing.
func (s *server) frozen() bool { return s.stall != nil }

func (s *server) freeze() {
	s.stall = &stall{since: s.c.now}
	s.c.wakeAt(s, raft.Never)
	s.c.emit(Event{Kind: Frozen, Server: s.id})
}

// thaw continues the process. It handles everything that has arrived, in order, at the current time. After that,
// overdue timers expire.
func (s *server) thaw() {
	waiting := s.stall
	s.stall = nil
	s.c.emit(Event{Kind: Thawed, Server: s.id, Waited: s.c.now - waiting.since, Waiting: waiting.messages})
	s.sleepUntil(s.replica.Deadline())
	if waiting.configured {
		_ = s.configure() // they were validated when they changed
	}
	for i := range waiting.arrivals {
		if a := &waiting.arrivals[i]; a.written != 0 {
			s.persisted(a.written)
		} else {
			s.receive(&a.message)
		}
	}
}

// queueUp stores a message until the server continues.
func (s *server) queueUp(m *Message) {
	if s.stall.messages == inboxCapacity {
		s.c.lose(m, lostFull)
		return
	}
	s.stall.arrivals = append(s.stall.arrivals, arrival{message: *m})
	s.stall.backlog += m.payload()
	s.stall.messages++
	s.c.emit(Event{Kind: Queued, Message: m})
}

// emptyInbox drops the stored messages, because the process has ended.
func (s *server) emptyInbox(waiting *stall) {
	for i := range waiting.arrivals {
		if a := &waiting.arrivals[i]; a.written == 0 {
			s.c.lose(&a.message, lostDown)
		}
	}
}

// inbox lists the ids of the stored messages in order.
func (s *server) inbox() []uint64 {
	ids := []uint64{}
	if s.frozen() {
		for i := range s.stall.arrivals {
			if a := &s.stall.arrivals[i]; a.written == 0 {
				ids = append(ids, a.message.ID)
			}
		}
	}
	return ids
}

func (w *stall) clone() *stall {
	if w == nil {
		return nil
	}
	c := *w
	c.arrivals = slices.Clone(w.arrivals)
	return &c
}

func (w *stall) appendDigest(d *digest) {
	d.bool(w != nil)
	if w == nil {
		return
	}
	d.time(w.since)
	d.bool(w.configured)
	d.uint(uint64(len(w.arrivals)))
	for i := range w.arrivals {
		d.uint(uint64(w.arrivals[i].written))
		d.message(&w.arrivals[i].message)
	}
}
