package check

import (
	"cmp"
	"slices"

	"raftplayground/raft/kv"
	"raftplayground/raft/sim"
)

// Linearizability (§8): each operation seems to take effect at one instant between its invocation and its return. This is checked
// for each key during the run. After each return, the checker knows all possible states of the key, and which of the operations
// in progress have taken effect in each of them. If no state remains, no order of the operations explains the clients' results.
// Stale reads promise nothing and are not checked.
//
// Most operations do not overlap with others. For these the values are sufficient.
//
// It is enough to let a write take effect when it returns, or just before another operation that returns and needs it: in any
// valid order, writes can be delayed that far. A read may see any value that the key has had since the read began. An operation
// with an unknown outcome may take effect at any later time, or never.

// object contains the possible states of a key.
type object struct {
	pending []pendingOp // at most 64, the number of bits in world.done
	answers answers     // the possible answers in all worlds
	worlds  []world
	unsure  bool // there are too many possibilities to continue
	search  search
	steps   int // not yet added to the watcher's

	returned uint64 // the event of the last answer to a client
}

// search contains reusable memory for end.
type search struct {
	queue, kept []world
	seen        map[world]bool
}

// Limits for each key. If they are exceeded, the key is no longer checked. History has more time and checks it at the end.
const (
	maxWorlds  = 2048
	maxAnswers = 4096
)

// pendingOp is an operation that has not returned or whose outcome is unknown. A free slot has id 0.
type pendingOp struct {
	id      uint64
	op      operation
	seq     uint64
	after   uint64 // the event of the last answer for the key before the operation began
	unknown bool   // the client has given up
}

// world is a possible state of a key: its value, the operations in progress that have taken effect, and their possible answers:
// one for each of these operations, and for each read in progress one per value that it may have seen.
type world struct {
	value   string
	done    uint64
	answers numbers // numbers of answers
}

// operation is a client's operation on a key.
type operation struct {
	op            kv.Op
	value, expect string
}

// answer is the result that the client receives.
type answer struct {
	outcome, result string
}

// do applies an operation to a value. It returns the new value and the answer.
func (o *operation) do(value string) (string, answer) {
	switch o.op {
	case kv.Get:
		return value, answer{sim.OutcomeOK, value}
	case kv.Delete:
		return "", answer{sim.OutcomeOK, value}
	case kv.CAS:
		if value != o.expect {
			return value, answer{kv.Mismatch.String(), value}
		}
	}
	return o.value, answer{sim.OutcomeOK, o.value}
}

// settled reports whether the client learned if its operation took effect. It did not if it gave up or its session had expired.
func settled(outcome string) bool {
	return outcome != "" && outcome != sim.OutcomeUnknown && outcome != sim.OutcomeExpired
}

// operationOf converts an operation. ok is false if it is not checked.
func operationOf(o *sim.Operation) (op operation, ok bool) {
	for k := kv.Put; k <= kv.Delete; k++ {
		if k.String() == o.Op {
			return operation{k, o.Value, o.Expect}, o.Level != sim.LevelStale
		}
	}
	return operation{}, false
}

func (w *watcher) invoked(e *sim.Event) *sim.Violation {
	op, ok := operationOf(e.Operation)
	if !ok {
		return nil
	}
	o := w.objects[e.Operation.Key]
	if o == nil {
		o = &object{worlds: []world{{}}}
		w.objects[e.Operation.Key] = o
	}
	defer w.count(o)
	o.begin(pendingOp{id: e.Operation.ID, op: op, seq: e.Seq, after: o.returned})
	return nil
}

func (w *watcher) returned(e *sim.Event) *sim.Violation {
	o := w.objects[e.Operation.Key]
	if o == nil {
		return nil
	}
	defer w.count(o)
	result := answer{e.Operation.Outcome, e.Operation.Result}
	slot := slices.IndexFunc(o.pending, func(p pendingOp) bool { return p.id == e.Operation.ID })
	switch {
	case slot < 0 || o.unsure:
		return nil
	case !settled(result.outcome):
		o.giveUp(slot)
		return nil
	}
	op := o.pending[slot]
	if !o.end(slot, result) {
		return unexplained(op.contradicts(o.returned), e.Operation)
	}
	o.returned = e.Seq
	return nil
}

func (w *watcher) count(o *object) {
	w.steps += uint64(o.steps)
	o.steps = 0
}

// contradicts returns the event that contradicts an inexplicable answer: the last answer about the key before the operation began. If
// there is none, it is the last answer since then, or the invocation.
func (p *pendingOp) contradicts(lastReturned uint64) uint64 {
	return cmp.Or(p.after, lastReturned, p.seq)
}

func unexplained(earlier uint64, o *sim.Operation) *sim.Violation {
	v := violation(Linearizability, earlier, 0, 0)
	switch {
	case o.Op != kv.Get.String() || o.Outcome != sim.OutcomeOK:
		return v.Contradicts("answerUnexplained", "key", o.Key, "client", o.Client, "op", o.Op, "outcome", o.Outcome, "result", o.Result)
	case o.Result == "":
		return v.Contradicts("readNothingUnexplained", "key", o.Key, "client", o.Client)
	}
	return v.Contradicts("readUnexplained", "key", o.Key, "client", o.Client, "result", o.Result)
}

// begin adds an operation in the first free slot.
func (o *object) begin(p pendingOp) {
	slot := slices.IndexFunc(o.pending, func(p pendingOp) bool { return p.id == 0 })
	switch {
	case slot >= 0:
		o.pending[slot] = p
	case len(o.pending) < 64:
		o.pending = append(o.pending, p)
	default:
		o.unsure = true
		return
	}
	if _, alone := o.alone(); alone {
		return
	}
	for i := range o.worlds {
		o.worlds[i] = o.seen(o.worlds[i])
	}
}

// alone returns the only operation in progress if no other one has overlapped with it. Nothing is recorded for such operations,
// not even the values that a read has seen.
func (o *object) alone() (slot int, ok bool) {
	slot = -1
	for i := range o.pending {
		if o.pending[i].id == 0 {
			continue
		}
		if slot >= 0 {
			return -1, false
		}
		slot = i
	}
	if slot < 0 || slices.ContainsFunc(o.worlds, func(w world) bool { return w.done != 0 || w.answers != "" }) {
		return -1, false
	}
	return slot, true
}

// end keeps the worlds in which the operation in a slot has taken effect with this answer. If there are none, it returns false
// and starts again from all states that are consistent with the answer, so that one error is not reported many times.
func (o *object) end(slot int, result answer) bool {
	if _, ok := o.alone(); ok {
		return o.endAlone(slot, result)
	}
	wanted := o.answers.number(slot, result)
	queue, kept, seen := o.search.start(o.worlds)
	for len(queue) > 0 {
		at := queue[len(queue)-1]
		queue = queue[:len(queue)-1]
		if seen[at] {
			continue
		}
		seen[at] = true
		o.steps += 4 + len(kept)/64
		if len(seen) > maxWorlds || len(o.answers) > maxAnswers {
			o.unsure = true
			return true
		}
		explained := at.answers.has(wanted)
		if explained {
			at.done &^= 1 << slot
			if next := o.unasked(at, slot); !slices.Contains(kept, next) {
				kept = append(kept, next)
			}
		}
		if explained || at.done&(1<<slot) != 0 {
			continue
		}
		for i := range o.pending {
			if p := &o.pending[i]; p.id != 0 && p.op.op != kv.Get && at.done&(1<<i) == 0 {
				queue = append(queue, o.after(at, i))
			}
		}
	}
	o.pending[slot] = pendingOp{}
	o.answers.forget(slot)
	if len(kept) == 0 {
		o.unsure = true
		return false
	}
	o.worlds, o.search.kept = kept, o.worlds
	o.search.queue = queue
	o.settle()
	return true
}

// start clears the memory and puts the worlds into the queue.
func (s *search) start(worlds []world) (queue, kept []world, seen map[world]bool) {
	if s.seen == nil || len(s.seen) > 64 { // clearing a large map is slow
		s.seen = map[world]bool{}
	}
	clear(s.seen)
	return append(s.queue[:0], worlds...), s.kept[:0], s.seen
}

// endAlone is like end for an operation that did not overlap with others.
func (o *object) endAlone(slot int, result answer) bool {
	op := o.pending[slot].op
	o.pending[slot] = pendingOp{}
	kept := o.worlds[:0]
	for _, w := range o.worlds {
		value, would := op.do(w.value)
		if next := (world{value: value}); would == result && !slices.Contains(kept, next) {
			kept = append(kept, next)
		}
	}
	if len(kept) == 0 {
		o.unsure = true
		return false
	}
	o.worlds = kept
	return true
}

// giveUp handles an operation whose answer will never be known. Reads can be dropped.
func (o *object) giveUp(slot int) {
	o.pending[slot].unknown = true
	if o.pending[slot].op.op == kv.Get {
		o.pending[slot] = pendingOp{}
	}
	var kept []world
	for _, w := range o.worlds {
		w = o.unasked(w, slot)
		if !slices.Contains(kept, w) {
			kept = append(kept, w)
		}
	}
	o.worlds = kept
	o.answers.forget(slot)
	o.settle()
}

// settle frees the slots of operations with unknown outcome that have taken effect in every world.
func (o *object) settle() {
	all := ^uint64(0)
	for _, w := range o.worlds {
		all &= w.done
	}
	for slot := range o.pending {
		if p := &o.pending[slot]; p.unknown && all&(1<<slot) != 0 {
			*p = pendingOp{}
			for i := range o.worlds {
				o.worlds[i].done &^= 1 << slot
			}
		}
	}
}

// after returns the world after the operation in a slot has taken effect.
func (o *object) after(w world, slot int) world {
	value, result := o.pending[slot].op.do(w.value)
	w.value, w.done = value, w.done|1<<slot
	o.steps += 3 + len(o.answers)/32
	if !o.pending[slot].unknown {
		w.answers = w.answers.with(o.answers.number(slot, result))
	}
	return o.seen(w)
}

// seen returns the world in which the reads in progress may have seen the current value.
func (o *object) seen(w world) world {
	for slot := range o.pending {
		if p := &o.pending[slot]; p.id != 0 && p.op.op == kv.Get {
			o.steps += 1 + len(o.answers)/32
			w.answers = w.answers.with(o.answers.number(slot, answer{sim.OutcomeOK, w.value}))
		}
	}
	return w
}

// unasked returns the world without the answers for the operation in a slot.
func (o *object) unasked(w world, slot int) world {
	o.steps += 1 + len(o.answers)/32
	for i := range o.answers {
		if o.answers[i].slot == slot {
			w.answers = w.answers.without(rune(i))
		}
	}
	return w
}

func (o *object) clone() *object {
	return &object{pending: slices.Clone(o.pending), answers: slices.Clone(o.answers), worlds: slices.Clone(o.worlds), unsure: o.unsure, returned: o.returned}
}
