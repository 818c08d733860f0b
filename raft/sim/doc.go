// Package sim simulates a Raft cluster: servers with their disks, the network, clients and faults, in virtual time. It
// is a discrete-event simulation. The next occurrence comes from a queue ordered by time and sequence number, and all
// randomness from one seeded source. Therefore a run is determined by its configuration and actions: the same ones
// produce the same events and the same Hash on every machine.
//
// A Cluster is not safe for concurrent use. It reads no real clock and starts no goroutines.
package sim
