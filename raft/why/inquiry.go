package why

import (
	"math"
	"slices"

	"raftplayground/internal/critical"
	"raftplayground/raft"
	"raftplayground/raft/sim"
)

const (
	// pastWork bounds the work of the replays that one answer may try.
	pastWork = 240_000
	// A replay changes at most about this many events of the past. An older fault is ended there, not left out.
	maxChanged = 10_000
	// A suspect is tested in this many replays, or in twice as many if luck plays a part.
	replays = 4
	// At most this many suspects are tested one by one, and an answer names at most maxNamed causes.
	maxTested, maxNamed = 16, 3
)

// inquiry finds the suspects that led to a symptom, by replaying the run without them.
//
// Leaving anything out also shifts the random numbers, so a symptom can vanish by luck. Two things guard against
// that. It must vanish in several replays with different random numbers. And as a control, the same replays are run
// with the suspect left in: unless the symptom returns in all of those, the suspect needs other evidence.
type inquiry struct {
	*rewinder
	*symptom
	path     *critical.Path
	earliest raft.Micros            // no replay differs from the real run before this time
	actual   int64                  // the size of the symptom in the real run
	bound    int64                  // a replay is free of the symptom if it measures at most this
	strict   int64                  // the bound for a set of suspects, which has to account for nearly all of the symptom
	loose    int64                  // the bound for dropping a suspect from such a set
	controls map[controlKey][]int64 // the sizes with nothing left out
}

type controlKey struct {
	fork  raft.Micros // from which the random numbers differ
	limit int64
}

// finding is the result of the replays without a set of suspects.
type finding struct {
	without []*suspect
	Replay
	gone  bool
	sizes []int64
}

// investigate returns the causes of a symptom, the most important first, and the replay without them. If the
// symptom is known to be repairable, it only looks for suspects that are necessary: the repairs say the rest better.
func (w *rewinder) investigate(s *symptom, path *critical.Path, repairable bool) ([]*suspect, *Replay) {
	q := &inquiry{rewinder: w, symptom: s, path: path, controls: map[controlKey][]int64{}}
	q.earliest = max(min(w.v.history.eventsBefore(s.until, maxChanged), s.since-w.v.leadUp(), s.from), 0)
	near, far := q.lineUp()
	q.noteUntested()
	if len(near)+len(far) == 0 {
		return nil, nil
	}
	defer func() { w.unfinished = w.unfinished || w.v.work > w.allowed || w.v.exhausted() }()
	w.allowed = w.v.limit
	if _, ok := w.moment(q.earliest); !ok {
		return nil, nil
	}
	w.allowed = w.v.work + pastWork
	all := slices.Concat(near, far)
	if !q.calibrate(near, all) {
		return nil, nil
	}
	f := q.each(near)
	if !f.gone && !repairable {
		f = q.together(near)
	}
	if !f.gone {
		f = q.first(far)
	}
	if !f.gone && !repairable && len(far) > 0 {
		f = q.together(all)
	}
	if f.gone {
		return f.without, &f.Replay
	}
	return nil, nil
}

// calibrate sets the bounds. A wait is a symptom only if it's clearly longer than in a run without faults, and a cause
// has to account for a good part of the difference.
func (q *inquiry) calibrate(near, all []*suspect) bool {
	limit := int64(max(q.v.horizon(&Goal{}), sim.OperationTimeout+second))
	if !q.wait {
		limit = 3*q.tolerated + 2
	}
	actual, _, ok := q.replay(nil, q.from, 0, limit)
	if q.actual, q.bound, q.strict, q.loose = actual, q.tolerated, q.tolerated, max(q.tolerated, actual/2); !ok || actual <= q.tolerated || !q.wait {
		return ok && actual > q.tolerated
	}
	for _, without := range [][]*suspect{near, all} {
		var sizes []int64
		for variant := 0; variant < replays-1 && len(without) > 0; variant++ {
			size, _, ok := q.replay(without, q.forkOf(without), variant, actual)
			if !ok {
				return false
			}
			sizes = append(sizes, size)
		}
		if slices.Sort(sizes); len(sizes) == 0 {
			continue
		}
		usual := max(sizes[1], q.tolerated)
		if excess := actual - usual; excess > usual*2/5+1000 {
			q.bound, q.strict = usual+excess*3/5, usual+max(excess/4, min(excess/2, usual/2))
			if q.loose = q.bound; actual > limit { // to end it at all is enough
				q.loose = actual * 9 / 10
			}
			// If the wait goes on, what caused it is what has made it last until now, if that's long enough to tell.
			if so := int64(q.v.now-q.from) * 4 / 5; q.outcome.At == 0 && so > 2*(usual+int64(usualCommit)) {
				q.bound, q.strict = min(q.bound, so), min(q.strict, so)
			}
			return true
		}
	}
	return false
}

// forkOf returns the time from which a run without some suspects differs from the real one.
func (q *inquiry) forkOf(without []*suspect) raft.Micros {
	fork := q.until
	for _, s := range without {
		if s.At >= q.earliest {
			fork = min(fork, s.At)
		} else { // it's too old to be left out, so it's ended shortly before the symptom
			late := min(q.since, q.from) - 2*q.v.leadUp()
			if s.Until != 0 {
				late = min(late, s.Until-q.v.leadUp())
			}
			fork = min(fork, max(late, q.earliest))
		}
	}
	return fork
}

// begin starts a replay without some suspects, or returns nil if the work ran out. It also returns the replay's initial
// configuration if that differs from the real one.
func (q *inquiry) begin(without []*suspect, fork raft.Micros, variant int) (r *rerun, changed *sim.Config) {
	from, ok := q.moment(max(min(fork, q.from), 0))
	if !ok {
		return nil, nil
	}
	cfg := q.v.c.Config()
	for _, s := range without {
		if s.reset != nil {
			s.reset(&cfg)
			from.c, changed = newCluster(cfg), &cfg
		}
	}
	last := q.until
	if q.outcome.At == 0 { // it lasts, so a replay that skipped the latest commands would differ in more than the suspects
		last = q.v.now
	}
	r = q.start(&q.v.copy, from, last)
	r.fork, r.without, r.variant = fork, without, variant
	return r, changed
}

// replay measures the symptom in one replay, but stops once that exceeds a limit. ok is false if the work ran out.
func (q *inquiry) replay(without []*suspect, fork raft.Micros, variant int, limit int64) (size int64, shown Replay, ok bool) {
	r, cfg := q.begin(without, fork, variant)
	if r == nil {
		return 0, shown, false
	}
	defer q.v.copy.Forget()
	shown.Config, size = cfg, q.measure(r, limit)
	if variant == 0 && size <= limit && len(without) > 0 {
		r.see = nil
		r.advance(q.until, nil) // to find out which of the remaining commands are still possible
	}
	shown.From, shown.Actions, shown.Until = fork, append(shown.Actions, r.given...), r.c.Now()
	return size, shown, !r.cutShort && !q.v.exhausted()
}

// convinces reports whether the replay that the reader can open is visibly free of the outcome.
func (q *inquiry) convinces(without []*suspect, fork raft.Micros) bool {
	if q.remains == nil {
		return true
	}
	r, _ := q.begin(without, fork, 0)
	if r == nil {
		return false
	}
	defer q.v.copy.Forget()
	return !q.remains(r) && !r.cutShort
}

// test replays the run without some suspects. The symptom must be gone from the first replay, which is the one that
// the reader can open. One of the others may have it back by chance, at the price of two more.
func (q *inquiry) test(without []*suspect, runs int, bound int64) finding {
	f, fork := finding{without: without}, q.forkOf(without)
	for variant := 0; variant < runs; variant++ {
		size, shown, ok := q.replay(without, fork, variant, bound)
		switch {
		case !ok, size > bound && (variant == 0 || f.Recurred > 0), variant == 0 && !q.convinces(without, fork):
			return finding{}
		case size > bound:
			f.Recurred, runs = 1, runs+2
		case variant == 0:
			if f.Replay = shown; q.timed {
				f.Took = raft.Micros(size)
			}
		}
		if f.sizes = append(f.sizes, size); q.timed && size <= bound {
			f.Longest = max(f.Longest, raft.Micros(size))
		}
	}
	f.gone, f.Runs = true, runs
	return f
}

// control returns the sizes of the symptom in replays that leave the suspects in, but vary the random numbers as
// those without them do. It returns nil if the work ran out.
func (q *inquiry) control(without []*suspect, runs int, limit int64) []int64 {
	key := controlKey{q.forkOf(without), limit}
	for len(q.controls[key]) < runs {
		size, _, ok := q.replay(nil, key.fork, len(q.controls[key])+1, limit)
		if !ok {
			return nil
		}
		q.controls[key] = append(q.controls[key], size)
	}
	return q.controls[key][:runs]
}

// reliable reports whether the symptom returns in every control.
func (q *inquiry) reliable(without []*suspect) bool {
	limit := q.actual
	if q.wait { // the rest of a long wait would only use up the work
		limit = q.bound
	}
	for runs := 1; runs < replays; runs++ {
		if sizes := q.control(without, runs, limit); sizes == nil || sizes[runs-1] <= q.bound {
			return false
		}
	}
	return true
}

// contrast compares more replays with and without a suspect. It returns by what share those without it are
// smaller on average.
func (q *inquiry) contrast(f finding) float64 {
	mean := func(sizes []int64) (sum float64) {
		for _, size := range sizes {
			sum += float64(min(size, q.actual)) / float64(len(sizes))
		}
		return sum
	}
	with, without := mean(q.control(f.without, len(f.sizes)-1, q.actual)), mean(f.sizes[1:])
	if q.wait || q.tolerated > 0 { // the real run may have been an unlucky one
		return (with - without) / max(with, float64(q.actual)/2)
	}
	return (with - without) / float64(q.actual)
}

// unrestContrast is like contrast, but compares the unrest that the symptom came from.
func (q *inquiry) unrestContrast(without []*suspect) float64 {
	if q.unrest == nil {
		return math.Inf(-1)
	}
	defer q.measuring(q.unrest)()
	fork := q.forkOf(without)
	mean := func(without []*suspect, first, runs int) (sum float64) {
		for variant := first; variant < first+runs; variant++ {
			size, _, _ := q.replay(without, fork, variant, 0)
			sum += float64(size) / float64(runs)
		}
		return sum
	}
	actual, with, spared := mean(nil, 0, 1), mean(nil, 1, replays), mean(without, 1, replays)
	if q.v.work > q.allowed || 2*spared >= with { // a smaller difference may be luck
		return math.Inf(-1)
	}
	return (with - spared) / max(with, actual/2)
}

// byChance are the suspects that only do harm now and then.
var byChance = []string{"lossy", "disorder", "equal", "narrow", "rule"}

// each returns the suspects that are each necessary for the symptom, or for most of it.
func (q *inquiry) each(among []*suspect) finding {
	var sure, unsure []finding
	var passed []*suspect
	judge := func(f finding) {
		if !f.gone {
			return
		}
		if passed = append(passed, f.without...); q.undermines(f.without[0]) || q.wait && q.share(f.without[0]) > 0.4 || q.reliable(f.without) {
			sure = append(sure, f)
		} else {
			unsure = append(unsure, f)
		}
	}
	for _, s := range among[:min(len(among), maxTested)] {
		judge(q.test([]*suspect{s}, replays, q.bound))
	}
	for i, s := range among { // such as the disks of all servers, of which no single one is necessary
		if slices.IndexFunc(among, s.joins) == i && !slices.ContainsFunc(passed, s.joins) {
			judge(q.shrink(slices.DeleteFunc(slices.Clone(among), func(other *suspect) bool { return !s.joins(other) }), q.bound))
		}
	}
	var likeliest finding
	most := math.Inf(-1)
	for _, earlier := range unsure {
		f := q.test(earlier.without, 2*replays, q.bound)
		if !f.gone && q.v.work > q.allowed && !likeliest.gone {
			likeliest = earlier
		}
		if !f.gone {
			continue
		}
		s, contrast := f.without[0], q.contrast(f)
		if contrast <= 0.3 {
			contrast = max(contrast, q.unrestContrast(f.without))
		}
		switch {
		case contrast > 0.3:
			sure = append(sure, f)
		case q.wait && contrast < 0.15 && q.share(s) < 0.15 && !slices.Contains(byChance, s.Code): // the wait was bad luck
		case contrast > most+0.15: // otherwise the order of the lineup decides
			likeliest, most = f, contrast
		}
	}
	// What the run started with has been harmless so far, so it can hardly be the whole story. The same goes for what
	// was there before the network became unreliable.
	if likeliest.gone && !slices.ContainsFunc(sure, func(f finding) bool {
		s, later := f.without[0], likeliest.without[0]
		return q.undermines(s) || s.command != initial && (s.At >= later.At || later.Code != "lossy" && later.Code != "disorder")
	}) {
		sure = slices.Insert(sure, 0, likeliest)
	}
	if len(sure) == 0 {
		return finding{}
	}
	var named []*suspect
	for _, f := range sure {
		// No leader can commit in manual mode, whatever else has happened.
		if s := f.without[0]; s.Code == "manual" && s.lasts() && q.outcome.Code == "noLeader" && q.outcome.Server != raft.None {
			return f
		}
		// Suspects of one kind are named as one cause, so leaving all of them out has to help too.
		kin := slices.DeleteFunc(slices.Clone(named), func(s *suspect) bool { return !s.joins(f.without[0]) })
		if len(kin) == 0 || q.test(append(kin, f.without...), replays, q.bound).gone {
			named = append(named, f.without...)
		}
	}
	limit := maxNamed
	if q.undermines(named[0]) { // the rest only set the stage
		limit, named = limit-1, slices.DeleteFunc(named, func(s *suspect) bool { return s.Code == "manual" || s.Code == "tampered" })
	}
	for len(merged(named)) > limit {
		named = named[:len(named)-1]
	}
	if len(named) > len(sure[0].without) {
		q.allowed += pastWork / 4 // what is known by now shouldn't be lost for want of one more test
		if f := q.test(named, replays, q.bound); f.gone {
			return f
		}
	}
	return sure[0]
}

// first returns the latest suspect that is necessary for the symptom. With no other evidence, luck must play no part.
func (q *inquiry) first(among []*suspect) finding {
	for _, s := range among[:min(len(among), maxTested)] {
		if f := q.test([]*suspect{s}, replays, q.bound); f.gone && q.reliable(f.without) {
			return f
		}
	}
	return finding{}
}

// together handles suspects of different kinds that each suffice for the symptom, or that add up to it.
func (q *inquiry) together(among []*suspect) finding {
	// A change of membership that failed in the real run may succeed in a replay, and do harm only there.
	f := q.shrink(slices.DeleteFunc(slices.Clone(among), func(s *suspect) bool { return s.Code == "membership" }), q.strict)
	if q.loose > q.strict { // what only adds a little to a long wait isn't its cause
		f = q.dropKinds(f, q.loose)
	}
	f = q.dropPreempted(q.dropMasked(f))
	doubtful := len(f.without) == 1 || q.outcome.Code == "churn" || slices.ContainsFunc(f.without, func(s *suspect) bool { return !q.isNear(s) })
	if !f.gone || doubtful && !q.reliable(f.without) {
		return finding{}
	}
	return f
}

// dropMasked drops the suspects that only matter once the others are gone, and even then cause a clearly shorter wait.
// They neither made the real wait longer nor could have caused it.
func (q *inquiry) dropMasked(f finding) finding {
	nearlyAll := q.actual * 9 / 10
	for _, s := range slices.Backward(f.without) {
		own := slices.DeleteFunc(slices.Clone(f.without), func(other *suspect) bool { return !s.joins(other) })
		rest := slices.DeleteFunc(slices.Clone(f.without), s.joins)
		if !q.wait || q.loose >= nearlyAll || len(own) == 0 || len(rest) == 0 || q.test(own, replays, nearlyAll).gone {
			continue
		}
		if fewer := q.test(rest, replays, nearlyAll); fewer.gone {
			f = fewer
		} else if q.isUnproven(f, s, nearlyAll) {
			return finding{}
		}
	}
	return f
}

// measuring has the replays take another measure, until the function that it returns is called.
func (q *inquiry) measuring(other func(*rerun, int64) int64) (restore func()) {
	own := q.measure
	q.measure = other
	return func() { q.measure = own }
}

// dropPreempted drops the suspects that would only have caused a later or shorter symptom, had the others not come first.
func (q *inquiry) dropPreempted(f finding) finding {
	if q.alike == nil {
		return f
	}
	defer q.measuring(q.alike)()
	f = q.dropKinds(f, 0)
	if slices.ContainsFunc(f.without, func(s *suspect) bool { return q.isUnproven(f, s, 0) }) {
		return finding{}
	}
	return f
}

// isUnproven reports whether a kind of suspect makes a difference only with other random timers than the run's own.
// The reader, who can only open the one replay, would find it needless.
func (q *inquiry) isUnproven(f finding, s *suspect, bound int64) bool {
	own := slices.DeleteFunc(slices.Clone(f.without), func(other *suspect) bool { return !s.joins(other) })
	rest := slices.DeleteFunc(slices.Clone(f.without), s.joins)
	return len(rest) > 0 && q.test(rest, 1, bound).gone && !q.test(own, 1, bound).gone
}

// dropKinds puts back one kind of suspect after another, as long as the replays stay within a bound.
func (q *inquiry) dropKinds(f finding, bound int64) finding {
	for i, s := range slices.Backward(f.without) {
		if rest := slices.DeleteFunc(slices.Clone(f.without), s.joins); len(rest) > 0 && slices.IndexFunc(f.without, s.joins) == i {
			if fewer := q.test(rest, replays, bound); fewer.gone {
				return q.dropKinds(fewer, bound)
			}
		}
	}
	return f
}

// shrink leaves several suspects out, and puts back those that make no difference. The result also has the suspects
// that could take the place of one of the same kind.
func (q *inquiry) shrink(among []*suspect, bound int64) finding {
	if len(among) < 2 {
		return finding{}
	}
	best := q.test(among, replays, bound)
	all := best
	for size := (len(among) + 1) / 2; best.gone && size > 0; size /= 2 { // by halves first, since there may be hundreds
		for end := len(best.without); end > 0; end -= size {
			if fewer := slices.Delete(slices.Clone(best.without), max(end-size, 0), end); len(fewer) > 0 {
				if f := q.test(fewer, replays, bound); f.gone {
					best = f
				}
			}
		}
	}
	// If the work ran out, some of the suspects that are left may be innocent. Suspects of one kind still are one cause.
	if kinds := len(merged(best.without)); kinds > maxNamed || q.v.work > q.allowed && kinds > 1 {
		return finding{}
	}
	named := best.without
	for _, spare := range among[:min(len(among), maxTested)] {
		i := slices.IndexFunc(best.without, spare.joins)
		if i >= 0 && len(best.without) > 1 && !slices.Contains(named, spare) {
			if swapped := slices.Replace(slices.Clone(best.without), i, i+1, spare); q.test(swapped, replays, bound).gone {
				named = append(slices.Clip(named), spare)
			}
		}
	}
	switch len(named) {
	case len(best.without):
		return best
	case len(among):
		return all
	}
	if f := q.test(named, replays, bound); f.gone {
		return f
	}
	return best
}

// joins reports whether two suspects can be named as one cause.
func (s *suspect) joins(other *suspect) bool {
	return s.Code == other.Code && s.Rule == other.Rule && s.Key == other.Key && s.Reason == other.Reason && s.Rate == other.Rate &&
		s.Share == other.Share && len(s.Servers) > 0 == (len(other.Servers) > 0) && len(s.Links) > 0 == (len(other.Links) > 0)
}

// merged returns one culprit for each kind of suspect, with the values of the first.
func merged(suspects []*suspect) []Culprit {
	var all []Culprit
	var firsts []*suspect
	for _, s := range suspects {
		i := slices.IndexFunc(firsts, s.joins)
		if i < 0 {
			i, firsts, all = len(all), append(firsts, s), append(all, s.Culprit)
		}
		c := &all[i]
		c.Servers = slices.Compact(slices.Sorted(slices.Values(slices.Concat(c.Servers, s.Servers))))
		c.Links = slices.Compact(slices.SortedFunc(slices.Values(slices.Concat(c.Links, s.Links)), func(a, b [2]raft.NodeID) int { return slices.Compare(a[:], b[:]) }))
		c.Events = latest(slices.Compact(slices.SortedFunc(slices.Values(slices.Concat(c.Events, s.Events)), bySeq)))
		if c.At = min(c.At, s.At); s.lasts() || c.Until == 0 {
			c.Until = 0
		} else {
			c.Until = max(c.Until, s.Until)
		}
		switch s.Code {
		case "slowDisk":
			c.Span = min(c.Span, s.Span)
		case "slow":
			c.Longest = max(c.Longest, s.Longest)
		}
		if s.lasts() {
			c.Remedies = append(c.Remedies, remedies(s.undo)...)
		}
	}
	for i, first := range firsts {
		lasting := slices.DeleteFunc(slices.Clone(suspects), func(s *suspect) bool { return !s.joins(first) || !s.lasts() })
		all[i].Partly = len(lasting) > 0 && (slices.ContainsFunc(all[i].Servers, func(id raft.NodeID) bool {
			return !slices.ContainsFunc(lasting, func(s *suspect) bool { return slices.Contains(s.Servers, id) })
		}) || slices.ContainsFunc(all[i].Links, func(link [2]raft.NodeID) bool {
			return !slices.ContainsFunc(lasting, func(s *suspect) bool { return slices.Contains(s.Links, link) })
		}))
	}
	return all
}
