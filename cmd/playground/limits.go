package main

import (
	"fmt"
	"runtime"
	"strconv"
	"time"

	"raftplayground/classroom"
	"raftplayground/session"
)

// limitOptions say what visitors may take, and what is kept of it.
func limitOptions() []option {
	limits, classes := session.LimitsFor(availableMemory(), runtime.GOMAXPROCS(0)), classroom.DefaultLimits()
	return []option{
		{"max-sessions", strconv.Itoa(limits.Sessions), "maximum number of active clusters; the default depends on memory and CPUs. At the limit, a cluster without viewers is suspended to make room, and stored clusters can exceed it by a quarter", setLimit(func(c *config) *int { return &c.limits.Sessions })},
		{"max-sessions-per-address", strconv.Itoa(limits.SessionsPerAddress), "maximum number of active clusters per client IP address; a cluster counts against the address that created or resumed it", setLimit(func(c *config) *int { return &c.limits.SessionsPerAddress })},
		{"max-viewers", strconv.Itoa(limits.Viewers), "maximum number of concurrent viewers", setLimit(func(c *config) *int { return &c.limits.Viewers })},
		{"max-viewers-per-session", strconv.Itoa(limits.ViewersPerSession), "maximum number of concurrent viewers per cluster", setLimit(func(c *config) *int { return &c.limits.ViewersPerSession })},
		{"max-replays", strconv.Itoa(limits.Replays), "maximum number of long histories that are replayed concurrently", setLimit(func(c *config) *int { return &c.limits.Replays })},
		{"max-actions", strconv.Itoa(limits.Actions), "maximum number of state-changing commands in a cluster's lifetime", setLimit(func(c *config) *int { return &c.limits.Actions })},
		{"max-log-entries", strconv.Itoa(limits.LogEntries), "maximum number of entries in a server's log", setLimit(func(c *config) *int { return &c.limits.LogEntries })},
		{"max-branches", strconv.Itoa(limits.Branches), "maximum number of branches per cluster", setLimit(func(c *config) *int { return &c.limits.Branches })},
		{"max-past-bytes", strconv.Itoa(limits.PastBytes), "memory limit for a cluster and its history; above it, checkpoints are thinned out and then the oldest history is dropped", setLimit(func(c *config) *int { return &c.limits.PastBytes })},
		{"max-scenario-events", strconv.Itoa(limits.ScenarioEvents), "maximum number of events in a scenario that a visitor opens", setLimit(func(c *config) *int { return &c.limits.ScenarioEvents })},
		{"max-classes", strconv.Itoa(classes.Classes), "maximum number of concurrent classes", setLimit(func(c *config) *int { return &c.web.Classes.Classes })},
		{"class-followers", strconv.Itoa(classes.Followers), "maximum number of students per class", setLimit(func(c *config) *int { return &c.web.Classes.Followers })},
		{"commands-per-second", strconv.Itoa(limits.CommandsPerSecond), "maximum number of commands per second per cluster", setLimit(func(c *config) *int { return &c.limits.CommandsPerSecond })},
		{"idle-expiry", limits.IdleExpiry.String(), "suspend a cluster after this long without viewers or requests; it resumes on the next visit", setIdleExpiry},
		{"data", "", "directory for storing assignments, grades, saved progress, clusters, links and classes across restarts; if unset, they stay in memory, where each has a share of the available memory", func(c *config, v string) error { c.data = v; return nil }},
		{"max-kept", strconv.Itoa(limits.Journals), "maximum number of stored clusters, including suspended ones; the least recently used are deleted first", setLimit(func(c *config) *int { return &c.limits.Journals })},
		{"keep", limits.KeepJournals.String(), "delete a stored cluster after it has been unused for this long; server downtime does not count", setKeep},
	}
}

func setIdleExpiry(c *config, value string) error {
	d, err := time.ParseDuration(value)
	if err != nil || d < time.Second {
		return badDuration(value, "of at least 1s, such as 30m")
	}
	c.limits.IdleExpiry = d
	return nil
}

func setKeep(c *config, value string) error {
	d, err := time.ParseDuration(value)
	if err != nil || d < time.Hour {
		return badDuration(value, "of at least 1h, such as 720h")
	}
	c.limits.KeepJournals = d
	return nil
}

func setLimit(field func(*config) *int) func(*config, string) error {
	return func(c *config, value string) error {
		n, err := strconv.Atoi(value)
		if err != nil || n < 1 {
			return fmt.Errorf("%q must be a whole number of at least 1", value)
		}
		*field(c) = n
		return nil
	}
}
