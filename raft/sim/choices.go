package sim

// Choices lists what the user can trigger now in manual mode, as actions without a time: first the arrival or loss of
// messages by id, then the servers' timers, then the clients' waits.
func (c *Cluster) Choices() []Action {
	var all []Action
	for i := range c.net.flights {
		id := c.net.flights[i].ID
		all = append(all, Action{Do: DoDeliver, Message: id}, Action{Do: DoDrop, Message: id})
	}
	for _, s := range c.servers {
		switch {
		case !s.up() || s.frozen():
		case s.leads():
			all = append(all, Action{Do: DoBeat, Server: s.id})
		default:
			all = append(all, Action{Do: DoTimeout, Server: s.id})
		}
	}
	for _, cl := range c.clients {
		if cl.waits() {
			all = append(all, Action{Do: DoWake, Client: Client(cl.id)})
		}
	}
	return all
}
