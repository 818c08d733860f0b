package sim

import (
	"raftplayground/raft"
)

// doManual switches manual mode. In manual mode no message arrives and no timer expires by itself: the user picks each
// one.
func (c *Cluster) doManual(a *Action) error {
	on := a.On != nil && *a.On
	switch {
	case on && c.manual:
		return impossible("manualOn")
	case !on && !c.manual:
		return impossible("manualOff")
	}
	c.manual = on
	c.emit(Event{Kind: ManualSet, Reason: onOff(on)})
	for _, m := range c.net.flights {
		switch {
		case on && m.Dies == "":
			m.Ends = raft.Never
		case !on && m.Ends == raft.Never:
			c.schedule(m, c.randomLatency(c.net.settingsFor(m.From, m.To)))
			c.emit(Event{Kind: Delayed, Reason: "released", Message: m})
		}
	}
	if !on {
		for _, o := range c.held {
			o.at = max(o.at, c.now)
			c.queue.push(o)
		}
		c.held = nil
		for _, cl := range c.clients {
			cl.catchUp()
		}
	}
	return nil
}

func onOff(on bool) string {
	if on {
		return "on"
	}
	return "off"
}

// inFlight finds the message of an action.
func (c *Cluster) inFlight(a *Action) (int, error) {
	i, ok := c.net.find(a.Message)
	if !ok {
		return 0, impossible("noMessage", a.Message)
	}
	return i, nil
}

func (c *Cluster) doDeliver(a *Action) error {
	i, err := c.inFlight(a)
	if err != nil {
		return err
	}
	m := c.net.remove(i)
	m.Dies = ""
	c.arrive(m)
	return nil
}

func (c *Cluster) doDrop(a *Action) error {
	i, err := c.inFlight(a)
	if err != nil {
		return err
	}
	c.lose(c.net.remove(i), lostDropped)
	return nil
}

func (c *Cluster) doDuplicate(a *Action) error {
	i, err := c.inFlight(a)
	if err != nil {
		return err
	}
	c.duplicate(c.net.flights[i])
	return nil
}

func (c *Cluster) doDelay(a *Action) error {
	i, err := c.inFlight(a)
	switch {
	case err != nil:
		return err
	case c.manual:
		return impossible("noDelay")
	case a.By <= 0 || a.By > maxSpan:
		return outOfRange(DoDelay, wrong("by", "got %d µs, but must be between 1 and %d", a.By, maxSpan))
	}
	m := c.net.flights[i]
	c.schedule(m, m.Ends+a.By-c.now)
	c.emit(Event{Kind: Delayed, Message: m})
	return nil
}
