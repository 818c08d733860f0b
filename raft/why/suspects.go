package why

import (
	"slices"

	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// suspect is one way in which a run has differed from a healthy one, whether or not it still does, and how to leave
// it out of a replay. Whether it mattered is for an inquiry to find out.
type suspect struct {
	Culprit
	command int      // its position among the run's commands, or initial
	setting *setting // nil if the whole command is the suspect
	place   place
	instant bool              // a single command that nothing ends
	undo    []sim.Action      // these end it
	reset   func(*sim.Config) // set instead of undo if no command can change it
}

// initial is the position of what a run started with.
const initial = -1

// place identifies what a command changes. The next command for the same place ends the suspect.
type place struct {
	name           string
	server, target raft.NodeID
}

func (s *suspect) lasts() bool { return !s.instant && s.Until == 0 }

// overlaps reports whether the suspect was in force at some time from then on.
func (s *suspect) overlaps(from raft.Micros) bool { return s.lasts() || max(s.At, s.Until) >= from }

// isolates reports whether the suspect stops a server or cuts one of its links.
func (s *suspect) isolates(id raft.NodeID) bool {
	return s.setting == nil && (slices.Contains(s.Servers, id) || slices.ContainsFunc(s.Links, func(l [2]raft.NodeID) bool { return l[0] == id || l[1] == id }))
}

// lineup collects the suspects of a run by going through its commands.
type lineup struct {
	all     []*suspect
	open    map[place]*suspect
	cfg     sim.Config            // the cluster's settings so far
	own     map[place]*sim.Action // the values that single servers and links have instead, by verb
	servers int
	cuts    [sim.MaxServers + 1][sim.MaxServers + 1]bool // only up to date for the open suspects
	command int
	event   Citation
}

// suspects returns the suspects of a run up to and including a time, oldest first.
func (h *History) suspects(first sim.Config, until raft.Micros) []*suspect {
	l := lineup{open: map[place]*suspect{}, own: map[place]*sim.Action{}, cfg: healthy, servers: first.Servers, command: initial}
	l.cfg.Algorithm = first.Algorithm
	l.start(&first)
	known := len(l.all)
	for i := range h.commands {
		l.command, l.event = i, h.commands[i].event
		if l.observe(&h.commands[i].Action); l.event.At <= until {
			known = len(l.all)
		}
	}
	return l.all[:known] // later commands only say when these ended
}

func (l *lineup) start(first *sim.Config) {
	if first.Start != nil {
		l.servers = len(first.Start.Servers)
		for i, s := range first.Start.Servers {
			if s.Crashed {
				l.observe(&sim.Action{Do: "crash", Server: raft.NodeID(i + 1)})
			}
		}
	}
	values := valuesOf(first)
	for _, values.Do = range []string{"network", "configure"} {
		l.configure(values)
	}
	for id := 1; id <= l.servers; id++ {
		l.configure(&sim.Action{Do: "disk", Server: raft.NodeID(id), Write: values.Write})
	}
	for _, rule := range slices.Concat(first.Broken.Names(), first.BrokenPaxos.Names()) {
		l.observe(&sim.Action{Do: "break", Rule: rule})
	}
	if first.ClientTimeout != 0 {
		l.begin(place{name: "clientTimeout"}, "clientTimeout", Facts{Span: first.ClientTimeout}).reset = func(c *sim.Config) { c.ClientTimeout = 0 }
	}
	if first.Sessions != 0 {
		l.begin(place{name: "sessions"}, "sessions", Facts{Count: uint64(first.Sessions)}).reset = func(c *sim.Config) { c.Sessions = 0 }
	}
}

func (l *lineup) begin(p place, code string, f Facts, undo ...sim.Action) *suspect {
	l.end(p)
	if f.At = l.event.At; l.event.exists() {
		f.Events = []Citation{l.event}
	}
	s := &suspect{Culprit: Culprit{Code: code, Facts: f}, command: l.command, place: p, undo: undo}
	l.all, l.open[p] = append(l.all, s), s
	return s
}

func (l *lineup) end(p place) {
	if s := l.open[p]; s != nil {
		s.Until = max(l.event.At, 1)
		delete(l.open, p)
	}
}

func (l *lineup) endAll(match func(*suspect) bool) {
	for p, s := range l.open {
		if match(s) {
			l.end(p)
		}
	}
}

// once adds a command that is over as soon as it's given.
func (l *lineup) once(code string, f Facts) {
	l.begin(place{}, code, f).instant = true
	delete(l.open, place{})
}

func (l *lineup) observe(a *sim.Action) {
	on := Facts{}
	if a.Server != raft.None {
		on.Servers = []raft.NodeID{a.Server}
	}
	process := place{name: "process", server: a.Server}
	switch a.Do {
	case "crash":
		l.begin(process, "down", on, sim.Action{Do: "restart", Server: a.Server})
	case "freeze":
		l.begin(process, "frozen", on, sim.Action{Do: "thaw", Server: a.Server})
	case "restart", "thaw":
		l.end(process)
	case "wipe":
		if s := l.open[process]; s != nil && s.Code == "down" {
			l.once("wiped", on)
		} else {
			l.begin(process, "wiped", on, sim.Action{Do: "restart", Server: a.Server})
		}
	case "force":
		l.end(process)
		l.once("forced", on)
	case "cut", "heal", "partition", "healAll":
		l.cut(a)
	case "network", "configure", "disk", "drift":
		l.configure(a)
	case "break":
		l.begin(place{name: a.Rule}, "rule", Facts{Rule: a.Rule}, sim.Action{Do: "mend", Rule: a.Rule})
	case "mend":
		l.end(place{name: a.Rule})
	case "manual":
		if l.end(place{name: a.Do}); a.On != nil && *a.On {
			l.begin(place{name: a.Do}, a.Do, on, sim.Action{Do: "manual", On: new(false)})
		}
	case "workload":
		if l.end(place{name: a.Do}); a.Clients != nil && *a.Clients > 0 {
			l.begin(place{name: a.Do}, a.Do, on, sim.Action{Do: "workload", Clients: new(0)})
		}
	case "timeout", "align":
		l.once(a.Do, on)
	case "transfer":
		l.once(a.Do, Facts{Servers: []raft.NodeID{a.To}})
	case "drop", "delay", "duplicate":
		l.once("tampered", Facts{Reason: a.Do})
	case "addServer", "removeServer", "promote", "demote", "joint":
		l.servers, on.Reason = max(l.servers, int(a.Server)), a.Do
		if member := (place{name: "member", server: a.Server}); a.Do == "removeServer" { // it may go on disrupting the others
			l.begin(member, "membership", on, sim.Action{Do: "addServer", Server: a.Server})
		} else {
			l.end(member)
			l.once("membership", on)
		}
	}
}

func (l *lineup) cut(a *sim.Action) {
	var links [][2]raft.NodeID
	switch a.Do {
	case "cut":
		if links = append(links, [2]raft.NodeID{a.From, a.To}); a.Both {
			links = append(links, [2]raft.NodeID{a.To, a.From})
		}
	case "heal":
		l.cuts[a.From][a.To], l.cuts[a.To][a.From] = false, false
		l.endAll(func(s *suspect) bool {
			return s.Code == "cut" && !slices.ContainsFunc(s.Links, func(link [2]raft.NodeID) bool { return l.cuts[link[0]][link[1]] })
		})
		return
	default:
		l.endAll(func(s *suspect) bool { return s.Code == "cut" })
		links = crossing(a.Groups, l.servers)
	}
	for _, link := range links {
		l.cuts[link[0]][link[1]] = true
	}
	if len(links) > 0 {
		l.begin(place{"cut", a.From, a.To}, "cut", Facts{Links: links}, healing(links)...)
	}
}

// crossing returns the links that a partition cuts. The servers that are in no group form one.
func crossing(groups [][]raft.NodeID, servers int) [][2]raft.NodeID {
	member := make([]uint64, servers+1)
	for i, group := range groups {
		for _, id := range group {
			member[id] |= 1 << min(i, 63)
		}
	}
	var links [][2]raft.NodeID
	for a := 1; a <= servers; a++ {
		for b := 1; b <= servers; b++ {
			if member[a] != member[b] && member[a]&member[b] == 0 {
				links = append(links, [2]raft.NodeID{raft.NodeID(a), raft.NodeID(b)})
			}
		}
	}
	return links
}

func healing(links [][2]raft.NodeID) []sim.Action {
	var all []sim.Action
	for _, l := range links {
		if l[0] < l[1] || !slices.Contains(links, [2]raft.NodeID{l[1], l[0]}) {
			all = append(all, sim.Action{Do: "heal", From: l[0], To: l[1]})
		}
	}
	return all
}

func (l *lineup) configure(a *sim.Action) {
	server := max(a.Server, a.From)
	before, here := l.cfg, place{a.Do, server, a.To}
	if own := l.own[here]; own != nil {
		before = changedBy(before, own)
	}
	after := changedBy(before, a)
	switch {
	case server == raft.None:
		l.cfg = after
	case slices.ContainsFunc(settings, func(s *setting) bool { return s.in(a) }):
		l.own[here] = overlaid(l.own[here], *a)
	default: // back to the cluster's values
		delete(l.own, here)
		l.endAll(func(s *suspect) bool {
			return s.setting != nil && s.setting.verb == a.Do && s.place.server == server && s.place.target == a.To
		})
	}
	for _, s := range settings {
		if !s.in(a) {
			continue
		}
		p := place{s.name, server, a.To}
		code, f := s.describe(a, &before, &after)
		if code == "" {
			if server != raft.None || !s.relative {
				l.end(p)
			}
			continue
		}
		if a.To != raft.None {
			f.Links = [][2]raft.NodeID{{a.From, a.To}}
		} else if server != raft.None {
			f.Servers = []raft.NodeID{server}
		}
		normal := healthy
		if normal.Algorithm = before.Algorithm; s.relative {
			normal = before
		}
		undo := sim.Action{Do: a.Do, Server: a.Server, From: a.From, To: a.To}
		s.move(&undo, valuesOf(&normal))
		l.begin(p, code, f, undo).setting = s
	}
}
