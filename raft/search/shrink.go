package search

import (
	"slices"

	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// Shrink shortens a schedule by removing steps (delta debugging), then servers and options, as long as it still
// violates the same property. No single step of the result can be removed.
func Shrink(f Find) Find {
	for {
		before, cfg := Format(f.Steps), f.Config
		f = f.shorten()
		f = f.renumber()
		f = f.simplify()
		if Format(f.Steps) == before && f.Config == cfg {
			return f
		}
	}
}

// try plays a modified schedule. If it violates the same property, try returns it without the impossible steps and
// those after the violation.
func (f Find) try(cfg sim.Config, steps []Step) (Find, bool) {
	if cfg.Validate() != nil {
		return f, false
	}
	p, err := NewPlayer(cfg, nil)
	if err != nil {
		return f, false
	}
	var played []Step
	for i, s := range steps {
		if !p.Play(s) {
			continue
		}
		played = append(played, s)
		if !p.fallen(f.Property) {
			continue
		}
		if len(played) <= i {
			return f.try(cfg, played) // a skipped step still takes time, which a disk write may have needed
		}
		return Find{cfg, played, f.Property, f.Seed}, true
	}
	return f, false
}

// shorten removes consecutive steps, trying long ranges first.
func (f Find) shorten() Find {
	for size := len(f.Steps) / 2; size > 0; {
		found := false
		for at := 0; at+size <= len(f.Steps); {
			shorter, ok := f.try(f.Config, slices.Delete(slices.Clone(f.Steps), at, at+size))
			if ok {
				f, found = shorter, true
			} else {
				at++
			}
		}
		if !found || size > len(f.Steps)/2 {
			size = min(size-1, max(len(f.Steps)/2, size/2))
		}
	}
	return f
}

// renumber tries to remove single steps that send messages. To compensate, it lowers Nth in later steps, first for all
// senders and then for one at a time.
func (f Find) renumber() Find {
	for from := raft.None; int(from) <= f.Config.Servers; from++ {
		for at := 0; at < len(f.Steps); at++ {
			steps := slices.Delete(slices.Clone(f.Steps), at, at+1)
			lowered := false
			for i := at; i < len(steps); i++ {
				if steps[i].Nth > 0 && (from == raft.None || steps[i].Server == from) {
					steps[i].Nth--
					lowered = true
				}
			}
			if !lowered {
				continue
			}
			if shorter, ok := f.try(f.Config, steps); ok {
				f = shorter
				at--
			}
		}
	}
	return f
}

// simplify tries the oldest message instead of a later one, no duplicates, fewer servers and the default options.
func (f Find) simplify() Find {
	for i := range f.Steps {
		for _, change := range []func(*Step){
			func(s *Step) { s.Keep = false },
			func(s *Step) { s.Nth = 0 },
			func(s *Step) { s.Millis = min(s.Millis, 100) },
			func(s *Step) {
				if s.Verb == Crash {
					s.Verb = Restart
				}
			},
		} {
			if i >= len(f.Steps) {
				break
			}
			steps := slices.Clone(f.Steps)
			change(&steps[i])
			if steps[i].String() == f.Steps[i].String() {
				continue
			}
			if simpler, ok := f.try(f.Config, steps); ok {
				f = simpler
			}
		}
	}
	drifts := slices.ContainsFunc(f.Steps, func(s Step) bool { return s.Verb == Drift })
	for _, change := range []func(*sim.Config){
		func(c *sim.Config) {
			if !drifts { // a lease has to allow for the schedule's drift
				c.ClockDrift = 0
			}
		},
		func(c *sim.Config) { c.PreVote = false },
		func(c *sim.Config) { c.LeaderLease = false },
		func(c *sim.Config) { c.CheckQuorum, c.LeaderLease = false, false },
		func(c *sim.Config) { c.EmptyHeartbeats = false },
		func(c *sim.Config) { c.MaxEntriesPerAppend = 0 },
		func(c *sim.Config) { c.SnapshotChunk = 0 },
		func(c *sim.Config) { c.DiskWrite = pace / 10 },
		func(c *sim.Config) { c.ElectionTimeout = sim.DefaultConfig().ElectionTimeout },
	} {
		cfg := f.Config
		change(&cfg)
		if simpler, ok := f.try(cfg, f.Steps); ok {
			f = simpler
		}
	}
	for f.Config.Servers > 1 {
		cfg := f.Config
		cfg.Servers--
		gone := raft.NodeID(f.Config.Servers)
		steps := slices.DeleteFunc(slices.Clone(f.Steps), func(s Step) bool { return s.mentions(gone) })
		simpler, ok := f.try(cfg, steps)
		if !ok {
			break
		}
		f = simpler
	}
	return f
}
