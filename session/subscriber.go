package session

import (
	"context"
	"sync"
)

// The limits of one viewer's queue. All viewers of a session share the frames' bytes, so these limit how long a slow
// viewer can retain them.
const (
	maxQueuedFrames  = 256
	maxQueuedBytes   = 1 << 20
	maxQueuedReplies = 32
)

// Subscriber is one viewer's connection to a session: it receives frames and sends commands. One goroutine may call
// Next while another calls Do.
type Subscriber struct {
	session          *Session
	readOnly         bool
	counted          bool // counts against the session's limit
	acceptsForecasts bool
	beside           bool          // watches the run under the other algorithm
	replies          chan struct{} // one token for each reply in the queue

	mu        sync.Mutex
	queue     []queued
	bytes     int
	behind    bool        // frames were dropped: the next frame must be a keyframe
	successor *Subscriber // receives the remaining replies after Replace
	wake      chan struct{}
	onReady   func()    // the callback passed to Rest; nil once it has been called
	receiving *keyframe // the last frame, if it counts against the quota for keyframes
	closed    bool
	once      sync.Once
}

type queued struct {
	frame   []byte
	reply   bool
	counted bool // a reply that has a token in replies
	latest  bool

	keyframe *keyframe // replaces frame
}

func (q *queued) size() int {
	if q.keyframe != nil {
		return q.keyframe.size
	}
	return len(q.frame)
}

func (q *queued) bytes() ([]byte, error) {
	if q.keyframe != nil {
		return q.keyframe.bytes()
	}
	return q.frame, nil
}

func newSubscriber(s *Session, readOnly bool) *Subscriber {
	return &Subscriber{
		session:  s,
		readOnly: readOnly,
		replies:  make(chan struct{}, maxQueuedReplies),
		wake:     make(chan struct{}, 1),
	}
}

// Next waits for the next frame. The caller must not change its bytes. After the session's end it returns ErrEnded.
func (s *Subscriber) Next(ctx context.Context) ([]byte, error) {
	for {
		q, ok, behind := s.pop()
		if ok {
			if !s.beginReceiving(ctx, q.keyframe) {
				continue
			}
			return q.bytes()
		}
		if behind {
			// The keyframe is created only now, when the viewer is ready for it. So it shows the present, not the
			// moment at which frames were dropped.
			if err := s.session.live.peek(ctx, func(a *actor) error { s.catchUp(a); return nil }); err != nil {
				return nil, err
			}
			continue
		}
		select {
		case <-s.wake:
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-s.session.live.lock.ended:
			if q, ok, _ := s.pop(); ok {
				return q.bytes()
			}
			return nil, ErrEnded
		}
	}
}

// Rest lets a caller wait for frames without blocking a goroutine in Next. It returns false if Next has a frame or an
// error to return. Otherwise it returns true, and calls wake once when that may have changed. wake must not block.
func (s *Subscriber) Rest(wake func()) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.endReceiving()
	select {
	case <-s.session.live.lock.ended:
		return false
	default:
	}
	if s.behind || len(s.queue) > 0 {
		return false
	}
	s.onReady = wake
	return true
}

// Wake calls the callback passed to Rest, or wakes a goroutine that is waiting in Next.
func (s *Subscriber) Wake() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.signal()
}

// Do executes a command. Next returns the reply, an ack or a refusal, after the events that the command caused. Do
// blocks while too many replies are in the queue.
func (s *Subscriber) Do(ctx context.Context, raw []byte) error {
	if err := s.awaitRoom(ctx); err != nil {
		return err
	}
	cmd, refusal := parseCommand(raw)
	if refusal == nil && s.readOnly {
		refusal = refuseReadOnly()
	}
	send := func(r Reply) { s.push(r.AppendJSON(nil), true) }
	var err error
	if refusal == nil {
		err = s.session.execute(ctx, cmd, send)
	} else {
		err = s.session.live.read(ctx, func(a *actor) error {
			send(a.manager.counts.reply(Reply{ID: cmd.id, Refusal: refusal}))
			return nil
		})
	}
	if err != nil {
		<-s.replies
	}
	return err
}

// Refuse replies to a message that is not a command, such as a binary frame. It blocks as Do does.
func (s *Subscriber) Refuse(ctx context.Context, reason string) error {
	return s.Answer(ctx, Reply{Refusal: badCommand("%s", reason)})
}

// Answer sends the reply to a command that was not executed by the session. It blocks as Do does.
func (s *Subscriber) Answer(ctx context.Context, reply Reply) error {
	if err := s.awaitRoom(ctx); err != nil {
		return err
	}
	s.push(s.session.live.manager.counts.reply(reply).AppendJSON(nil), true)
	return nil
}

// SendLatest queues a frame that does not come from the session, and never blocks. It replaces an earlier such frame
// that is still in the queue, so each frame must be complete. The bytes must not change afterwards.
func (s *Subscriber) SendLatest(frame []byte) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for i := range s.queue {
		if s.queue[i].latest {
			s.bytes += len(frame) - len(s.queue[i].frame)
			s.queue[i].frame = frame
			return
		}
	}
	s.queue = append(s.queue, queued{frame: frame, latest: true})
	s.bytes += len(frame)
	s.signal()
}

// Replace closes a subscription in favor of another one of the same viewer. The new one receives the replies still in
// the queue and those to come, so that every command gets its reply.
func (s *Subscriber) Replace(by *Subscriber) {
	s.Close()
	s.mu.Lock()
	defer s.mu.Unlock()
	s.successor = by
	for _, q := range s.queue {
		if q.reply {
			s.release(q)
			by.inherit(q.frame)
		}
	}
	s.queue, s.bytes = nil, 0
}

// inherit queues a reply from the replaced subscription. Their number is limited by that subscription's queue.
func (s *Subscriber) inherit(frame []byte) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.successor != nil {
		s.successor.inherit(frame)
		return
	}
	s.queue = append(s.queue, queued{frame: frame, reply: true})
	s.bytes += len(frame)
	s.signal()
}

// Close ends the subscription. It may be called repeatedly and at any time.
func (s *Subscriber) Close() {
	s.once.Do(func() {
		s.mu.Lock()
		s.closed = true
		s.endReceiving()
		s.mu.Unlock()
		// After the session's end there is nothing to unsubscribe from.
		_ = s.session.live.peek(context.Background(), func(a *actor) error { s.detach(a); return nil })
		s.session.live.manager.admission.releaseViewer()
	})
}

func (s *Subscriber) awaitRoom(ctx context.Context) error {
	select {
	case s.replies <- struct{}{}: // also after the session's end, so that a command already executed gets its reply
		return nil
	default:
	}
	select {
	case s.replies <- struct{}{}:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	case <-s.session.live.lock.ended:
		return ErrEnded
	}
}

// push queues a frame. If the queue is full, it drops all frames but the replies, and the viewer gets a keyframe when
// it is ready.
func (s *Subscriber) push(frame []byte, reply bool) {
	s.enqueue(queued{frame: frame, reply: reply, counted: reply})
}

func (s *Subscriber) enqueue(q queued) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if q.reply && s.successor != nil {
		<-s.replies
		s.successor.inherit(q.frame)
		return
	}
	full := len(s.queue) >= maxQueuedFrames || len(s.queue) > 0 && s.bytes+q.size() > maxQueuedBytes
	if full && !q.reply && !s.behind {
		s.behind = true
		s.keepReplies()
	}
	if q.reply || !s.behind {
		s.queue = append(s.queue, q)
		s.bytes += q.size()
	}
	s.signal()
}

// restart queues frames before the waiting replies. After that the viewer is up to date again.
func (s *Subscriber) restart(frames ...queued) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.keepReplies()
	replies := s.queue
	s.queue = make([]queued, 0, len(frames)+len(replies))
	for _, q := range frames {
		s.queue = append(s.queue, q)
		s.bytes += q.size()
	}
	s.queue = append(s.queue, replies...)
	s.behind = false
	s.signal()
}

func (s *Subscriber) pop() (first queued, ok, behind bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.endReceiving()
	if s.behind || len(s.queue) == 0 {
		return queued{}, false, s.behind
	}
	first = s.queue[0]
	s.queue[0] = queued{}
	switch {
	case len(s.queue) > 1:
		s.queue = s.queue[1:]
	case cap(s.queue) == 1: // the usual case, so keep the array for the next frame
		s.queue = s.queue[:0]
	default:
		s.queue = nil
	}
	s.bytes -= first.size()
	s.release(first)
	return first, true, false
}

func (s *Subscriber) release(q queued) {
	if q.counted {
		<-s.replies
	}
}

func (s *Subscriber) keepReplies() {
	var kept []queued
	s.bytes = 0
	for _, q := range s.queue {
		if q.reply || q.latest {
			kept = append(kept, q)
			s.bytes += len(q.frame)
		}
	}
	s.queue = kept
}

// signal wakes the viewer. The caller holds the lock.
func (s *Subscriber) signal() {
	if wake := s.onReady; wake != nil {
		s.onReady = nil
		wake()
		return
	}
	select {
	case s.wake <- struct{}{}:
	default:
	}
}
