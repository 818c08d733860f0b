package sim

import (
	"slices"
	"sort"

	"raftplayground/raft"
)

// occurrence is something that will happen: a message arrives, a write completes, a client's timeout expires.
type occurrence struct {
	at         raft.Micros
	kind       occurrenceKind
	id         uint64 // a message, server or client
	generation uint64 // of a server: events scheduled before a crash are void; of a client: the id of its wait or turn
	seq        raft.Seq
}

type occurrenceKind uint8

const (
	messageEnds occurrenceKind = iota // it arrives or is lost
	writeEnds
	clientWaited
	clientTurn
)

// queue contains the pending occurrences, ordered by time and then by when they were scheduled. Most new ones belong
// near one end, so a sorted slice is faster than a heap.
type queue struct {
	list []occurrence
	next int // index in list; earlier elements are done

	steps uint64 // see Cluster.QueueSteps
}

// movesPerStep is how many occurrences can be moved in the time of one step.
const movesPerStep = 128

func (q *queue) push(o occurrence) {
	if len(q.list) == cap(q.list) {
		q.makeRoom()
	}
	first, i := q.next, len(q.list)
	if i-first > movesPerStep && o.at < q.list[i-movesPerStep].at {
		q.pushFar(o)
		return
	}
	list := q.list[:i+1]
	for ; i > first && o.at < list[i-1].at; i-- {
		list[i] = list[i-1]
	}
	list[i] = o
	q.list = list
}

// pushFar inserts an occurrence that has many after it, such as the writes of a disk that hangs. It moves those before
// it instead, if they are fewer and there is room.
func (q *queue) pushFar(o occurrence) {
	coming := q.pending()
	before := sort.Search(len(coming), func(i int) bool { return o.at < coming[i].at })
	moved := len(coming) - before
	if q.next > 0 && before < moved {
		q.next--
		moved = copy(q.list[q.next:], coming[:before])
		q.list[q.next+before] = o
	} else {
		q.list = slices.Insert(q.list, q.next+before, o)
	}
	q.steps += uint64(moved / movesPerStep)
}

// makeRoom ensures space for one more element. It reuses the space of elements that are done, if there are many.
func (q *queue) makeRoom() {
	if q.next > len(q.list)/2 {
		q.list, q.next = append(q.list[:0], q.pending()...), 0
	} else {
		q.list = slices.Grow(q.list, 1)
	}
}

// pop removes and returns the earliest occurrence, valid until the next push.
func (q *queue) pop() *occurrence {
	q.next++
	return &q.list[q.next-1]
}

// remove deletes the pending occurrences that match.
func (q *queue) remove(match func(occurrence) bool) {
	q.steps += uint64(len(q.pending()) / 32)
	q.list = q.list[:q.next+len(slices.DeleteFunc(q.pending(), match))]
}

// pending returns the pending occurrences in order.
func (q *queue) pending() []occurrence { return q.list[q.next:] }

// at returns the time of the earliest occurrence; raft.Never if there is none.
func (q *queue) at() raft.Micros {
	if q.next == len(q.list) {
		return raft.Never
	}
	return q.list[q.next].at
}

func (q *queue) clone() queue { return queue{list: slices.Clone(q.pending())} }

// QueueSteps counts the scheduling work that no event shows: keeping a long queue in order, and passing over the turns
// of busy clients. A step takes about 100 ns. Only the difference between two calls on the same cluster is meaningful.
func (c *Cluster) QueueSteps() uint64 { return c.queue.steps }
