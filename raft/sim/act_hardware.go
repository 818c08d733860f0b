package sim

// doWipe erases a server's disk. A running server crashes first. After a restart it has no state.
func (c *Cluster) doWipe(a *Action) error {
	s := c.server(a.Server)
	switch {
	case s.up():
		s.crash()
	case s.disk.empty():
		return impossible("diskEmpty", s.id)
	}
	s.wipe()
	c.addGround(Ground{What: GroundWiped, Server: s.id, From: c.now})
	return nil
}

// doDisk sets the duration of writes that begin from now on. With Flush, pending writes start over at the new speed,
// which is the only way to end a hang without a crash.
func (c *Cluster) doDisk(a *Action) error {
	if a.Write == nil || *a.Write < 0 || *a.Write > maxSpan {
		return outOfRange(DoDisk, wrong("write", "must be a disk write time between 0 and %d µs", maxSpan))
	}
	s := c.server(a.Server)
	s.disk.write = *a.Write
	if a.Flush {
		s.disk.reschedule(s)
	}
	c.emit(Event{Kind: DiskChanged, Server: s.id, Write: s.disk.write})
	return nil
}

// doDrift sets the rate of a server's clock, which its timers use.
func (c *Cluster) doDrift(a *Action) error {
	if a.Rate == nil {
		return bad("rateless",
			`drift: field "rate" is missing; use a value between 0.5 and 2, where 1 is an accurate clock`)
	}
	rate, ok := rateOf(*a.Rate)
	if !ok {
		return outOfRange(DoDrift,
			wrong("rate", "got %v, but must be between 0.5 and 2, where 1 is an accurate clock", *a.Rate))
	}
	s := c.server(a.Server)
	s.clock.setRate(c.now, rate)
	c.checkClockDrift()
	if s.up() && !s.frozen() {
		s.sleepUntil(s.replica.Deadline())
	}
	c.emit(Event{Kind: DriftChanged, Server: s.id, Rate: s.clock.wireRate(), Timers: s.timers()})
	return nil
}
