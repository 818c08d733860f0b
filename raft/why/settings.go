package why

import (
	"reflect"

	"raftplayground/raft/sim"
)

// setting is a group of fields that a command can change.
type setting struct {
	verb, name string
	relative   bool                       // no value is always the healthy one, so every change is a suspect
	move       func(to, from *sim.Action) // copies the fields
	// describe returns the code and the facts of the setting's values, or "" if they can do no harm.
	describe func(a *sim.Action, before, after *sim.Config) (string, Facts)
}

// in reports whether a command changes the setting.
func (s *setting) in(a *sim.Action) bool {
	if a.Do != s.verb {
		return false
	}
	var only sim.Action
	s.move(&only, a)
	return !reflect.ValueOf(only).IsZero()
}

var healthy = sim.DefaultConfig()

func codeIf(harmful bool, code string) string {
	if harmful {
		return code
	}
	return ""
}

var settings = []*setting{
	{"network", "slow", false, func(to, from *sim.Action) { to.Latency, to.Jitter = from.Latency, from.Jitter },
		func(_ *sim.Action, _, c *sim.Config) (string, Facts) {
			return codeIf(c.Latency+c.Jitter > healthy.Latency+healthy.Jitter, "slow"), Facts{Span: c.Latency, Longest: c.Latency + c.Jitter}
		}},
	{"network", "loss", false, func(to, from *sim.Action) { to.Loss = from.Loss },
		func(_ *sim.Action, _, c *sim.Config) (string, Facts) {
			if c.Loss == 1 {
				return "loss", Facts{Share: 1}
			}
			return codeIf(c.Loss > 0, "lossy"), Facts{Share: c.Loss}
		}},
	{"network", "disorder", false, func(to, from *sim.Action) { to.Duplicate, to.Reorder = from.Duplicate, from.Reorder },
		func(_ *sim.Action, _, c *sim.Config) (string, Facts) {
			return codeIf(c.Duplicate > 0 || c.Reorder > 0, "disorder"), Facts{}
		}},
	{"disk", "disk", false, func(to, from *sim.Action) { to.Write, to.Flush = from.Write, from.Flush },
		func(a *sim.Action, _, _ *sim.Config) (string, Facts) {
			return codeIf(*a.Write > healthy.DiskWrite, "slowDisk"), Facts{Span: *a.Write}
		}},
	{"drift", "clock", false, func(to, from *sim.Action) { to.Rate = from.Rate },
		func(a *sim.Action, _, _ *sim.Config) (string, Facts) {
			return codeIf(*a.Rate > 1, "hasty") + codeIf(*a.Rate < 1, "sluggish"), Facts{Rate: *a.Rate}
		}},
	{"configure", "timing", true, func(to, from *sim.Action) { to.ElectionTimeout, to.Heartbeat = from.ElectionTimeout, from.Heartbeat },
		func(_ *sim.Action, before, c *sim.Config) (string, Facts) {
			f := timingOf(c)
			f.Reason = codeIf(c.ElectionTimeout == before.ElectionTimeout, "heartbeat")
			return codeIf(f.Reason == "" || c.Heartbeat != before.Heartbeat, timingCode(c)), f
		}},
	{"configure", "limits", false, func(to, from *sim.Action) {
		to.MaxBatch, to.MaxInFlight, to.SnapshotChunk = from.MaxBatch, from.MaxInFlight, from.SnapshotChunk
	}, func(_ *sim.Action, _, c *sim.Config) (string, Facts) { return codeIf(limited(c), "limits"), Facts{} }},
	{"configure", "snapshots", false, func(to, from *sim.Action) { to.SnapshotEvery = from.SnapshotEvery },
		func(a *sim.Action, _, _ *sim.Config) (string, Facts) {
			return codeIf(*a.SnapshotEvery != 0, "overtaken"), Facts{Count: uint64(*a.SnapshotEvery)}
		}},
	{"configure", "clockDrift", true, func(to, from *sim.Action) { to.ClockDrift = from.ClockDrift },
		func(_ *sim.Action, before, c *sim.Config) (string, Facts) {
			return codeIf(c.ClockDrift != before.ClockDrift, "option"), Facts{Key: "clockDrift", Share: float64(c.ClockDrift) / 1e6}
		}},
	option("preVote", func(a *sim.Action) **bool { return &a.PreVote }),
	option("checkQuorum", func(a *sim.Action) **bool { return &a.CheckQuorum }),
	option("leaderLease", func(a *sim.Action) **bool { return &a.LeaderLease }),
	option("emptyHeartbeats", func(a *sim.Action) **bool { return &a.EmptyHeartbeats }),
	option("manualLeave", func(a *sim.Action) **bool { return &a.ManualLeave }),
	option("waitForDisk", func(a *sim.Action) **bool { return &a.WaitForDisk }),
}

func option(name string, field func(*sim.Action) **bool) *setting {
	return &setting{"configure", name, true, func(to, from *sim.Action) { *field(to) = *field(from) },
		func(a *sim.Action, before, _ *sim.Config) (string, Facts) {
			on, was := **field(a), *field(valuesOf(before))
			return codeIf(was != nil && on != *was, "option"), Facts{Key: name, Reason: codeIf(on, "on") + codeIf(!on, "off")}
		}}
}

func timingCode(c *sim.Config) string {
	switch low, high := c.ElectionTimeout[0], c.ElectionTimeout[1]; {
	case low == high:
		return "equal"
	case 2*high < 3*low:
		return "narrow"
	}
	return "timing"
}

func timingOf(c *sim.Config) Facts {
	return Facts{Span: c.ElectionTimeout[0], Longest: c.ElectionTimeout[1], Heartbeat: c.Heartbeat}
}

func limited(c *sim.Config) bool {
	return c.SnapshotChunk != 0 || c.MaxEntriesPerAppend != 0 || c.MaxInFlight != 0
}

// valuesOf returns a command whose fields point into a configuration.
func valuesOf(c *sim.Config) *sim.Action {
	a := &sim.Action{
		Latency: &c.Latency, Jitter: &c.Jitter, Loss: &c.Loss, Duplicate: &c.Duplicate, Reorder: &c.Reorder,
		Write: &c.DiskWrite, Flush: true, Rate: new(1.0),
		ElectionTimeout: &c.ElectionTimeout, Heartbeat: &c.Heartbeat, MaxInFlight: &c.MaxInFlight, WaitForDisk: &c.WaitForDisk,
	}
	if c.Algorithm == sim.Raft {
		a.MaxBatch, a.SnapshotChunk, a.SnapshotEvery, a.ClockDrift = &c.MaxEntriesPerAppend, &c.SnapshotChunk, &c.SnapshotEvery, &c.ClockDrift
		a.PreVote, a.CheckQuorum, a.LeaderLease = &c.PreVote, &c.CheckQuorum, &c.LeaderLease
		a.EmptyHeartbeats, a.ManualLeave = &c.EmptyHeartbeats, &c.ManualLeave
	}
	return a
}

// changedBy returns a configuration with the values of a command.
func changedBy(c sim.Config, a *sim.Action) sim.Config {
	var changes sim.Action
	for _, s := range settings {
		if s.verb == a.Do {
			s.move(&changes, a)
		}
	}
	given, fields := reflect.ValueOf(changes), valuesOf(&c)
	for i, own := 0, reflect.ValueOf(fields).Elem(); i < own.NumField(); i++ {
		if f := own.Field(i); f.Kind() == reflect.Pointer && !f.IsNil() && !given.Field(i).IsNil() {
			f.Elem().Set(given.Field(i).Elem())
		}
	}
	return c
}

// overlaid returns a command that also has the values of an earlier one, which may be nil, where it has none itself.
func overlaid(earlier *sim.Action, a sim.Action) *sim.Action {
	for i, own := 0, reflect.ValueOf(&a).Elem(); earlier != nil && i < own.NumField(); i++ {
		if f := own.Field(i); f.Kind() == reflect.Pointer && f.IsNil() {
			f.Set(reflect.ValueOf(earlier).Elem().Field(i))
		}
	}
	return &a
}
