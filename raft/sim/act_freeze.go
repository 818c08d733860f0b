package sim

func (c *Cluster) doFreeze(a *Action) error {
	s := c.server(a.Server)
	switch {
	case !s.up():
		return impossible("crashed", s.id)
	case s.frozen():
		return impossible("frozenAlready", s.id)
	}
	s.freeze()
	return nil
}

func (c *Cluster) doThaw(a *Action) error {
	s := c.server(a.Server)
	if !s.frozen() {
		return impossible("notFrozen", s.id)
	}
	s.thaw()
	return nil
}

// checkRunning returns an error if the server's process is not running.
func (s *server) checkRunning() error {
	switch {
	case !s.up():
		return impossible("crashed", s.id)
	case s.frozen():
		return impossible("frozen", s.id)
	}
	return nil
}
