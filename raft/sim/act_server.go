package sim

func (c *Cluster) doTimeout(a *Action) error {
	s := c.server(a.Server)
	switch {
	case !s.up():
		return impossible("crashed", s.id)
	case s.frozen():
		return s.checkRunning()
	case s.leads():
		return impossible("leads", s.id)
	}
	s.replica.Campaign(s.now())
	s.replica.handleReady()
	return nil
}

func (c *Cluster) doBeat(a *Action) error {
	s := c.server(a.Server)
	switch {
	case !s.up() || !s.leads():
		return impossible("noBeat", s.id)
	case s.frozen():
		return s.checkRunning()
	}
	s.replica.Beat(s.now())
	s.replica.handleReady()
	return nil
}

func (c *Cluster) doCrash(a *Action) error {
	s := c.server(a.Server)
	if !s.up() {
		return impossible("crashedAlready", s.id)
	}
	s.crash()
	return nil
}

func (c *Cluster) doRestart(a *Action) error {
	s := c.server(a.Server)
	switch {
	case s.frozen():
		return s.checkRunning()
	case s.up():
		return impossible("running", s.id)
	case s.former > 0:
		return impossible("formerCluster", s.id)
	}
	return s.restart()
}

func (c *Cluster) doSnapshot(a *Action) error {
	s := c.server(a.Server)
	if err := s.checkRunning(); err != nil {
		return err
	}
	if err := s.replica.(*raftReplica).snapshot(); err != nil {
		return impossible("nothingApplied", s.id)
	}
	return nil
}
