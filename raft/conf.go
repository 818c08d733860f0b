package raft

import (
	"encoding/binary"
	"slices"
)

// Conf is a configuration of the cluster (§6, dissertation chapter 4). Voters elect leaders and commit entries.
// If Outgoing is not empty, the configuration is joint: decisions need a majority of Voters and a majority of
// Outgoing. Learners receive the log but have no vote. LearnersNext are outgoing voters that will become
// learners after the joint configuration. All lists are sorted and without duplicates. ManualLeave marks a joint
// configuration that no leader leaves by itself: see ConfChange.
type Conf struct {
	Voters       []NodeID
	Outgoing     []NodeID
	Learners     []NodeID
	LearnersNext []NodeID
	ManualLeave  bool
}

// Joint reports whether decisions need two majorities.
func (c *Conf) Joint() bool { return len(c.Outgoing) > 0 }

// IsVoter reports whether a server is a voter in either half.
func (c *Conf) IsVoter(id NodeID) bool {
	return slices.Contains(c.Voters, id) || slices.Contains(c.Outgoing, id)
}

// Members returns all servers of the configuration, sorted.
func (c *Conf) Members() []NodeID {
	all := slices.Concat(c.Voters, c.Outgoing, c.Learners, c.LearnersNext)
	slices.Sort(all)
	return slices.Compact(all)
}

// Equal reports whether two configurations are the same.
func (c *Conf) Equal(d *Conf) bool {
	return slices.Equal(c.Voters, d.Voters) &&
		slices.Equal(c.Outgoing, d.Outgoing) &&
		slices.Equal(c.Learners, d.Learners) &&
		slices.Equal(c.LearnersNext, d.LearnersNext) &&
		c.ManualLeave == d.ManualLeave
}

// afterJoint returns the configuration that follows a joint one.
func (c *Conf) afterJoint() Conf {
	learners := slices.Concat(c.Learners, c.LearnersNext)
	slices.Sort(learners)
	return Conf{Voters: c.Voters, Learners: slices.Compact(learners)}
}

// joint returns the joint configuration between c and target (dissertation §4.3).
func (c *Conf) joint(target *Conf) Conf {
	j := Conf{Voters: target.Voters, Outgoing: c.Voters}
	for _, id := range target.Learners {
		if slices.Contains(c.Voters, id) {
			j.LearnersNext = append(j.LearnersNext, id)
		} else {
			j.Learners = append(j.Learners, id)
		}
	}
	return j
}

// votersChanged counts the voters that are in only one of the two configurations.
func (c *Conf) votersChanged(d *Conf) int {
	changed := 0
	for _, pair := range [2][2][]NodeID{{c.Voters, d.Voters}, {d.Voters, c.Voters}} {
		for _, id := range pair[0] {
			if !slices.Contains(pair[1], id) {
				changed++
			}
		}
	}
	return changed
}

// normalized returns a sorted copy. It fails unless the configuration is a valid target: not joint, with at
// least one voter, and no server listed twice.
func (c Conf) normalized() (Conf, error) {
	c = c.sorted()
	switch {
	case len(c.Voters) == 0:
		return c, ErrNoVoter
	case c.Voters[0] == None || len(c.Learners) > 0 && c.Learners[0] == None:
		return c, ErrNoServer
	case len(c.Outgoing)+len(c.LearnersNext) > 0 || c.ManualLeave:
		return c, ErrJointTarget
	}
	for _, id := range c.Learners {
		if slices.Contains(c.Voters, id) {
			return c, because(ErrTwice, "%v is both a voter and a learner", id)
		}
	}
	return c, nil
}

// sorted returns a copy whose lists are sorted and without duplicates.
func (c Conf) sorted() Conf {
	return Conf{sorted(c.Voters), sorted(c.Outgoing), sorted(c.Learners), sorted(c.LearnersNext), c.ManualLeave}
}

// sorted returns a sorted copy without duplicates.
func sorted(ids []NodeID) []NodeID {
	ids = slices.Clone(ids)
	slices.Sort(ids)
	return slices.Compact(ids)
}

// Encode returns the configuration in the format of log entries: the lists, each after its length, and a 1 if
// ManualLeave is set.
func (c *Conf) Encode() []byte {
	var b []byte
	for _, ids := range [...][]NodeID{c.Voters, c.Outgoing, c.Learners, c.LearnersNext} {
		b = binary.AppendUvarint(b, uint64(len(ids)))
		for _, id := range ids {
			b = binary.AppendUvarint(b, uint64(id))
		}
	}
	if c.ManualLeave {
		b = append(b, 1)
	}
	return b
}

// DecodeConf decodes a configuration from a log entry. It fails with ErrConfData.
func DecodeConf(data []byte) (Conf, error) {
	var c Conf
	for _, ids := range [...]*[]NodeID{&c.Voters, &c.Outgoing, &c.Learners, &c.LearnersNext} {
		count, n := binary.Uvarint(data)
		if n <= 0 || count > uint64(len(data)) {
			return Conf{}, ErrConfData
		}
		data = data[n:]
		for range count {
			id, n := binary.Uvarint(data)
			if n <= 0 || id == 0 {
				return Conf{}, ErrConfData
			}
			*ids = append(*ids, NodeID(id))
			data = data[n:]
		}
	}
	c.ManualLeave = len(data) == 1 && data[0] == 1
	if len(data) > 0 && !c.ManualLeave {
		return Conf{}, ErrConfData
	}
	return c, c.check()
}

// check returns an error if the configuration is invalid: lists must be sorted and without duplicates, there
// must be a voter, and no learner may be a voter. Servers in LearnersNext still are voters.
func (c *Conf) check() error {
	for _, ids := range [...][]NodeID{c.Voters, c.Outgoing, c.Learners, c.LearnersNext} {
		for i, id := range ids {
			if id == None || i > 0 && id <= ids[i-1] {
				return ErrConfData
			}
		}
	}
	for _, id := range c.Learners {
		if c.IsVoter(id) {
			return ErrConfData
		}
	}
	for _, id := range c.LearnersNext {
		if slices.Contains(c.Voters, id) || !slices.Contains(c.Outgoing, id) {
			return ErrConfData
		}
	}
	if len(c.Voters) == 0 || c.ManualLeave && !c.Joint() {
		return ErrConfData
	}
	return nil
}
