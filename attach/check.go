package attach

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"raftplayground/internal/debug/tracecheck"
)

const (
	judgeEvery = 500 * time.Millisecond
	judgeBound = 5 * time.Second  // for one key
	recovery   = 20 * time.Second // in which all has to work again after the last fault
)

// Verdict is what a run has shown.
type Verdict struct {
	Found      []Finding
	Broken     []string       // safety properties that the servers violate, going by their messages and trace lines
	Undecided  []string       // keys whose history would take too long to judge
	Unanswered []string       // keys that nobody could read at the end, when everything worked again
	Outcomes   map[string]int // how many operations had each
	Errors     map[string]int // that servers answered, with their texts
	Messages   uint64         // between servers

	// Report is the trace page's verdict on the run. Besides Broken, it has the known mistakes that the servers make.
	Report *tracecheck.Report
	// Truncated is set if the trace was so long that Report covers only its beginning.
	Truncated bool
}

// Good reports whether clients saw one copy of the data, and got an answer at the end. An undecided key is not good.
func (v Verdict) Good() bool {
	return len(v.Found) == 0 && len(v.Broken) == 0 && len(v.Undecided) == 0 && len(v.Unanswered) == 0 && v.Outcomes[OK] > 0
}

// Check lets clients work while faults of these kinds happen. Then it mends everything, reads every key once more, and judges. It ends early
// at the first finding.
func (c *Cluster) Check(ctx context.Context, length time.Duration, w Workload, faults []string, tell func(string)) (Verdict, error) {
	work, stop := context.WithTimeout(ctx, length)
	defer stop()
	c.Work(w)
	var disturbing sync.WaitGroup
	var failed error
	disturbing.Go(func() {
		defer stop()
		failed = c.Disturb(work, faults, tell)
		if len(faults) == 0 {
			<-work.Done()
		}
	})
	var v Verdict
	for round, due := 1, 1; len(v.Found) == 0 && len(v.Broken) == 0 && c.wait(work, judgeEvery); round++ {
		v.Found, _ = c.history.judge(judgeBound)
		if round == due { // each check starts from the beginning, so they get rarer
			due *= 4
			if report, _, err := c.checker.check(work); err == nil {
				v.Broken = violations(report)
			}
		}
	}
	stop()
	disturbing.Wait()
	c.Work(Workload{})
	if err := c.Err(); err != nil {
		return v, err
	}
	if ctx.Err() != nil {
		return v, ctx.Err()
	}
	if failed != nil {
		return v, failed
	}
	if len(v.Found) == 0 && len(v.Broken) == 0 {
		v.Unanswered = c.readAll(ctx)
		v.Found, v.Undecided = c.history.judge(judgeBound)
	}
	for _, f := range v.Found {
		c.trace.tell(`"note":` + quoted(f.String()))
	}
	c.noteUndecided(v.Undecided, map[string]bool{})
	c.mu.Lock()
	v.Messages = c.sent
	c.mu.Unlock()
	c.history.mu.Lock()
	v.Outcomes, v.Errors = maps.Clone(c.history.counts), maps.Clone(c.history.errors)
	c.history.mu.Unlock()
	if err := c.Err(); err != nil {
		return v, err
	}
	return v, c.checker.finish(ctx, c, &v)
}

// Watch judges what clients see, and tells each finding, until the context ends.
func (c *Cluster) Watch(ctx context.Context, tell func(Finding)) {
	judged, noted := make(chan Verdict, 1), map[string]bool{}
	for wait(ctx, judgeEvery) {
		go func() { // judging may take long, and ctx can't end it
			found, undecided := c.history.judge(judgeBound)
			judged <- Verdict{Found: found, Undecided: undecided}
		}()
		select {
		case v := <-judged:
			c.noteUndecided(v.Undecided, noted)
			for _, f := range v.Found {
				c.trace.tell(`"note":` + quoted(f.String()))
				tell(f)
			}
		case <-ctx.Done():
			return
		}
	}
}

// noteUndecided reports on the page, once for each key, that a check has timed out. Silence would look like a pass.
func (c *Cluster) noteUndecided(keys []string, noted map[string]bool) {
	for _, key := range keys {
		if !noted[key] {
			noted[key] = true
			c.trace.tell(`"note":` + quoted("It is unknown whether key "+key+" is linearizable: the check timed out. Lower the request rate."))
		}
	}
}

// wait also ends when the run can't go on.
func (c *Cluster) wait(ctx context.Context, d time.Duration) bool {
	select {
	case <-c.failed:
		return false
	default:
	}
	select {
	case <-c.failed:
	case <-ctx.Done():
	case <-time.After(d):
		return true
	}
	return false
}

// readAll reads every key, and gives those that nobody could read.
func (c *Cluster) readAll(ctx context.Context) (unanswered []string) {
	ctx, cancel := context.WithTimeout(ctx, recovery)
	defer cancel()
	c.history.mu.Lock()
	keys := slices.Sorted(maps.Keys(c.history.keys))
	c.history.mu.Unlock()
	for i, key := range keys {
		client := c.workers[i%len(c.workers)]
		outcome := Failed
		for outcome != OK && ctx.Err() == nil && c.Err() == nil {
			outcome, _ = client.Do(ctx, Operation{Kind: "read", Key: key})
		}
		if outcome != OK {
			unanswered = append(unanswered, key)
		}
	}
	return unanswered
}
