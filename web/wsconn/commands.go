package wsconn

import (
	"context"
	"sync"
	"time"

	"raftplayground/internal/process/workerpool"
)

const (
	// maxQueuedCommands is how many commands may wait for an earlier one. At that point the viewer stops reading.
	maxQueuedCommands = 32
	// commandGrace is how long a command may keep running after its client has disconnected. A client may send a
	// command and close the connection right away, so short commands must still take effect.
	commandGrace = 100 * time.Millisecond
)

// commandQueue runs a viewer's commands in order on a worker. That leaves the viewer's own goroutine free to read, so
// it answers pings and notices a disconnect during a long command.
type commandQueue struct {
	workers *workerpool.Workers
	onError func(error) // called for the first command that fails; all later ones are dropped
	busy    sync.WaitGroup

	mu      sync.Mutex
	waiting []func(context.Context) error
	running bool
	cancel  context.CancelFunc // of the running command; nil between commands
	closed  bool
	failed  bool
}

// add queues a command. If the queue is full, add waits until it is empty. Only one goroutine may call it.
func (q *commandQueue) add(command func(context.Context) error) {
	q.mu.Lock()
	if q.failed {
		q.mu.Unlock()
		return
	}
	q.waiting = append(q.waiting, command)
	full := len(q.waiting) >= maxQueuedCommands
	if !q.running {
		q.running = true
		q.busy.Add(1)
		q.workers.Go(q.run)
	}
	q.mu.Unlock()
	if full {
		q.wait()
	}
}

// close tells the queue that the client is gone. From then on, each command is canceled after commandGrace.
func (q *commandQueue) close() {
	q.mu.Lock()
	defer q.mu.Unlock()
	if !q.closed && q.cancel != nil {
		time.AfterFunc(commandGrace, q.cancel)
	}
	q.closed = true
}

// wait returns when no command is running or waiting.
func (q *commandQueue) wait() { q.busy.Wait() }

func (q *commandQueue) run() {
	var err error
	for err == nil {
		ctx, cancel := context.WithCancel(context.Background())
		command := q.next(cancel)
		if command == nil {
			cancel()
			q.busy.Done()
			return
		}
		err = command(ctx)
		cancel()
	}
	q.mu.Lock()
	q.failed, q.waiting = true, nil
	q.mu.Unlock()
	q.onError(err)
	q.busy.Done()
}

// next removes the first command from the queue. It returns nil if there is none, and then the worker must stop.
func (q *commandQueue) next(cancel context.CancelFunc) func(context.Context) error {
	q.mu.Lock()
	defer q.mu.Unlock()
	if len(q.waiting) == 0 {
		q.waiting = nil
		q.running = false
		q.cancel = nil
		return nil
	}
	command := q.waiting[0]
	q.waiting, q.cancel = q.waiting[1:], cancel
	if q.closed {
		time.AfterFunc(commandGrace, cancel)
	}
	return command
}
