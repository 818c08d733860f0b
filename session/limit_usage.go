package session

import "log/slog"

// Shortage is what is used of a limit.
type Shortage struct {
	Limit Limit
	Used  int
	Max   int
}

// IsNear reports whether at least nine tenths of the limit are used.
func (s Shortage) IsNear() bool { return isNear(s.Used, s.Max) }

// Warning logs that a limit is nearly reached, and again only after use has dropped below eight tenths. The zero value is ready for
// use. Whoever has it guards it.
type Warning struct{ given bool }

// Update logs the warning if it is due. The cure tells an operator what to do, and of is whose limit it is, as attributes of the log.
func (w *Warning) Update(log *slog.Logger, s Shortage, cure string, of ...any) {
	switch {
	case s.IsNear() && !w.given:
		w.given = true
		log.Warn("a limit is nearly reached", "limit", string(s.Limit), "used", s.Used, "max", s.Max, "cure", cure, slog.Group("", of...))
	case s.Used*10 < s.Max*8:
		w.given = false
	}
}

// hints tell an operator what to do about a limit.
var hints = map[Limit]string{
	LimitSessions:           "raise -max-sessions if you have enough memory, or add a server",
	LimitSessionsPerAddress: "raise -max-sessions-per-address if many users share this address, or add the address to -trusted-proxies if it is a proxy",
	LimitViewers:            "raise -max-viewers (and the open file limit, if that is lower), or add a server",
	LimitViewersPerSession:  "raise -max-viewers-per-session, or share the cluster as a class, because students don't count toward this limit",
	LimitReplays:            "raise -max-replays if you have spare CPUs; a request timed out waiting to replay a long history",
	LimitMemory:             "give the server more memory, or add a server",
	LimitBusy:               "give the server more CPUs, or add a server",
	LimitJournals:           "no action is needed, because the least recently used clusters are deleted automatically; raise -max-kept to store more",
}

// isNear reports whether at least nine tenths of a limit are used.
func isNear(used, most int) bool { return used*10 >= most*9 }

// limitKey identifies a limit that is nearly reached, of the server or of one address.
type limitKey struct {
	limit   Limit
	address string
}

// warn updates the warning about a limit. The caller holds mu.
func (ad *admission) warn(what limitKey, used, most int) {
	var of []any
	if what.address != "" {
		of = []any{"client", what.address}
	}
	w := ad.warned[what]
	w.Update(ad.log, Shortage{what.limit, used, most}, hints[what.limit], of...)
	ad.warned[what] = w
	if !w.given {
		delete(ad.warned, what)
	}
}

// scanPerArrival is how many sessions a new one may cause to be counted, on average. Counting all of them for each
// arrival would make a rush of visitors quadratic, just when the server is nearly full.
const scanPerArrival = 100

// warnOfSessions counts only sessions with viewers, since the others can be suspended. The caller holds mu.
func (ad *admission) warnOfSessions(address string) {
	if isNear(ad.sessions, ad.limits.Sessions) || address != "" && isNear(ad.perAddress[address], ad.limits.SessionsPerAddress) {
		if ad.scanDebt -= scanPerArrival; ad.scanDebt > 0 {
			return
		}
		ad.scanDebt = ad.sessions
	}
	used := ad.sessions
	if isNear(used, ad.limits.Sessions) {
		used = ad.watched("")
	}
	ad.warn(limitKey{limit: LimitSessions}, used, ad.limits.Sessions)
	if address == "" {
		return
	}
	if used = ad.perAddress[address]; isNear(used, ad.limits.SessionsPerAddress) {
		used = ad.watched(address)
	}
	ad.warn(limitKey{LimitSessionsPerAddress, address}, used, ad.limits.SessionsPerAddress)
}

// warnOf updates the warning about a limit of the whole server.
func (ad *admission) warnOf(limit Limit, used, most int) {
	ad.mu.Lock()
	defer ad.mu.Unlock()
	ad.warn(limitKey{limit: limit}, used, most)
}

// watched counts the sessions with viewers, among those of one address or, if address is empty, among all.
func (ad *admission) watched(address string) (n int) {
	for s := range ad.registry.all {
		if s.activity.watched.Load() && (address == "" || s.address == address) {
			n++
		}
	}
	return n
}

// viewerCount returns the number of viewers of all sessions.
func (ad *admission) viewerCount() int {
	ad.mu.Lock()
	defer ad.mu.Unlock()
	return ad.viewers
}

// usage returns how much of each limit is in use. For a limit per address or session, it reports the largest user.
func (ad *admission) usage(journals int) []Shortage {
	all, watched, fullest, most := 0, map[string]int{}, 0, 0
	for s := range ad.registry.all {
		if !s.activity.watched.Load() {
			continue
		}
		all++
		most = max(most, int(s.activity.viewers.Load()))
		if s.address != "" {
			watched[s.address]++
			fullest = max(fullest, watched[s.address])
		}
	}
	return []Shortage{
		{LimitSessions, all, ad.limits.Sessions},
		{LimitSessionsPerAddress, fullest, ad.limits.SessionsPerAddress},
		{LimitViewers, ad.viewerCount(), ad.limits.Viewers},
		{LimitViewersPerSession, most, ad.limits.ViewersPerSession},
		{LimitReplays, len(ad.replays), ad.limits.Replays},
		{LimitJournals, journals, ad.limits.Journals},
	}
}
