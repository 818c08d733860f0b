// Package systems is a table of how well-known systems run Raft: their defaults, and where each of them is written. What is said about
// them stands in the catalogues, below "system." and the ID.
package systems

import (
	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// System is a system with its default settings.
type System struct {
	ID, Name string
	// Version is the release that Sources point to.
	Version string

	ElectionTimeout [2]raft.Micros
	Heartbeat       raft.Micros
	PreVote         bool
	CheckQuorum     bool
	// Lease means that a leader answers reads for some time without asking the others.
	Lease bool
	// SnapshotEvery is the number of entries after which the log is cut; 0: there is no fixed interval, because size or time counts too.
	SnapshotEvery int
	// Joint means that several voters can change at once, by joint consensus.
	Joint bool

	// Sources are the addresses of the files and manuals that the settings are from.
	Sources []string
}

const (
	ms     raft.Micros = 1_000
	second             = 1_000 * ms
)

var all = []System{
	{
		ID: "etcd", Name: "etcd", Version: "3.7.1",
		// 10 to 19 ticks of 100 ms.
		ElectionTimeout: [2]raft.Micros{1_000 * ms, 1_900 * ms}, Heartbeat: 100 * ms,
		PreVote: true, CheckQuorum: true, SnapshotEvery: 10_000,
		Sources: []string{
			"https://github.com/etcd-io/etcd/blob/v3.7.1/server/embed/config.go",
			"https://github.com/etcd-io/etcd/blob/v3.7.1/server/etcdserver/bootstrap.go",
			"https://github.com/etcd-io/etcd/blob/v3.7.1/server/etcdserver/server.go",
			"https://github.com/etcd-io/raft/blob/v3.7.0/raft.go",
		},
	},
	{
		ID: "consul", Name: "Consul", Version: "1.21.0, hashicorp/raft 1.7.3",
		// The library's timeouts, multiplied by Consul's raft_multiplier of 5.
		ElectionTimeout: [2]raft.Micros{5 * second, 10 * second}, Heartbeat: 500 * ms,
		PreVote: true, CheckQuorum: true, Lease: true, SnapshotEvery: 16_384,
		Sources: []string{
			"https://github.com/hashicorp/raft/blob/v1.7.3/config.go",
			"https://github.com/hashicorp/raft/blob/v1.7.3/raft.go",
			"https://github.com/hashicorp/raft/blob/v1.7.3/membership.md",
			"https://github.com/hashicorp/consul/blob/v1.21.0/agent/consul/config.go",
			"https://developer.hashicorp.com/consul/api-docs/features/consistency",
		},
	},
	{
		ID: "nomad", Name: "Nomad", Version: "2.0.5, hashicorp/raft 1.7.3",
		// The library's timeouts as they are: Nomad's raft_multiplier is 1.
		ElectionTimeout: [2]raft.Micros{1 * second, 2 * second}, Heartbeat: 100 * ms,
		PreVote: true, CheckQuorum: true, Lease: true, SnapshotEvery: 8_192,
		Sources: []string{
			"https://github.com/hashicorp/nomad/blob/v2.0.5/command/agent/agent.go",
			"https://github.com/hashicorp/nomad/blob/v2.0.5/nomad/config.go",
			"https://github.com/hashicorp/nomad/blob/v2.0.5/nomad/rpc.go",
			"https://github.com/hashicorp/raft/blob/v1.7.3/config.go",
			"https://github.com/hashicorp/raft/blob/v1.7.3/raft.go",
			"https://github.com/hashicorp/raft/blob/v1.7.3/membership.md",
		},
	},
	{
		ID: "cockroachdb", Name: "CockroachDB", Version: "25.2.0",
		ElectionTimeout: [2]raft.Micros{2 * second, 4 * second}, Heartbeat: 1 * second,
		PreVote: true, CheckQuorum: true, Lease: true, Joint: true,
		Sources: []string{
			"https://github.com/cockroachdb/cockroach/blob/v25.2.0/pkg/base/testdata/raft_config",
			"https://github.com/cockroachdb/cockroach/blob/v25.2.0/docs/RFCS/20190321_atomic_replication_changes.md",
			"https://www.cockroachlabs.com/docs/v25.2/architecture/replication-layer",
		},
	},
	{
		ID: "tikv", Name: "TiKV", Version: "8.5.7",
		// 10 to 19 ticks of 1 s.
		ElectionTimeout: [2]raft.Micros{10 * second, 19 * second}, Heartbeat: 2 * second,
		PreVote: true, CheckQuorum: true, Lease: true, Joint: true,
		Sources: []string{
			"https://github.com/tikv/tikv/blob/v8.5.7/components/raftstore/src/store/config.rs",
			"https://github.com/tikv/tikv/blob/v8.5.7/components/raftstore/src/store/util.rs",
			"https://github.com/tikv/raft-rs/blob/v0.7.0/src/config.rs",
		},
	},
	{
		ID: "kafka", Name: "Kafka (KRaft)", Version: "4.1.0",
		// A follower gives the leader up 2 s after the last answer. Answers come at most 500 ms apart, to each follower at its own time: this
		// is what spreads elections.
		ElectionTimeout: [2]raft.Micros{2 * second, 2_500 * ms}, Heartbeat: 500 * ms,
		PreVote: true, CheckQuorum: true,
		Sources: []string{
			"https://github.com/apache/kafka/blob/4.1.0/raft/src/main/java/org/apache/kafka/raft/QuorumConfig.java",
			"https://github.com/apache/kafka/blob/4.1.0/raft/src/main/java/org/apache/kafka/raft/KafkaRaftClient.java",
			"https://github.com/apache/kafka/blob/4.1.0/raft/src/main/java/org/apache/kafka/raft/QuorumState.java",
			"https://github.com/apache/kafka/blob/4.1.0/raft/src/main/java/org/apache/kafka/raft/LeaderState.java",
			"https://github.com/apache/kafka/blob/4.1.0/raft/src/main/java/org/apache/kafka/raft/internals/AddVoterHandler.java",
			"https://github.com/apache/kafka/blob/4.1.0/raft/src/main/java/org/apache/kafka/raft/MetadataLogConfig.java",
		},
	},
	{
		ID: "scylladb", Name: "ScyllaDB", Version: "2026.2.5",
		// A leader that has not answered for 2 s counts as gone, and 11 to 20 ticks of 100 ms later a follower asks for votes.
		ElectionTimeout: [2]raft.Micros{3_100 * ms, 4 * second}, Heartbeat: 100 * ms,
		PreVote: true, CheckQuorum: true, SnapshotEvery: 1_024, Joint: true,
		Sources: []string{
			"https://github.com/scylladb/scylladb/blob/scylla-2026.2.5/raft/README.md",
			"https://github.com/scylladb/scylladb/blob/scylla-2026.2.5/raft/fsm.cc",
			"https://github.com/scylladb/scylladb/blob/scylla-2026.2.5/raft/server.hh",
			"https://github.com/scylladb/scylladb/blob/scylla-2026.2.5/service/raft/group0_fwd.hh",
			"https://github.com/scylladb/scylladb/blob/scylla-2026.2.5/service/raft/raft_group_registry.cc",
			"https://github.com/scylladb/scylladb/blob/scylla-2026.2.5/main.cc",
		},
	},
	{
		ID: "redpanda", Name: "Redpanda", Version: "24.3.1",
		ElectionTimeout: [2]raft.Micros{1_500 * ms, 2_250 * ms}, Heartbeat: 150 * ms,
		PreVote: true, CheckQuorum: true, Joint: true,
		Sources: []string{
			"https://github.com/redpanda-data/redpanda/blob/v24.3.1/src/v/config/configuration.cc",
			"https://github.com/redpanda-data/redpanda/blob/v24.3.1/src/v/random/simple_time_jitter.h",
			"https://github.com/redpanda-data/redpanda/blob/v24.3.1/src/v/raft/consensus.cc",
			"https://github.com/redpanda-data/redpanda/blob/v24.3.1/src/v/raft/group_configuration.h",
			"https://github.com/redpanda-data/redpanda/blob/v24.3.1/src/v/cluster/log_eviction_stm.h",
		},
	},
	{
		ID: "mongodb", Name: "MongoDB", Version: "9.0.4",
		// 10 s, and up to 15 % more.
		ElectionTimeout: [2]raft.Micros{10 * second, 11_500 * ms}, Heartbeat: 2 * second,
		PreVote: true, CheckQuorum: true,
		Sources: []string{
			"https://github.com/mongodb/mongo/blob/r9.0.4/src/mongo/db/repl/repl_set_config.idl",
			"https://github.com/mongodb/mongo/blob/r9.0.4/src/mongo/db/repl/repl_server_parameters.idl",
			"https://github.com/mongodb/mongo/blob/r9.0.4/src/mongo/db/repl/README.md",
			"https://www.mongodb.com/docs/manual/reference/command/replSetReconfig/",
		},
	},
	{
		ID: "nats", Name: "NATS JetStream", Version: "2.14.5",
		ElectionTimeout: [2]raft.Micros{4 * second, 9 * second}, Heartbeat: 1 * second,
		CheckQuorum: true,
		Sources: []string{
			"https://github.com/nats-io/nats-server/blob/v2.14.5/server/raft.go",
			"https://github.com/nats-io/nats-server/blob/v2.14.5/server/filestore.go",
			"https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_cluster.go",
		},
	},
}

// All returns the systems in the order in which they are offered.
func All() []System { return all }

// Named returns the system with this ID.
func Named(id string) (System, bool) {
	for _, s := range all {
		if s.ID == id {
			return s, true
		}
	}
	return System{}, false
}

// Config returns a cluster with the system's settings. What the table does not have, such as the network, is the playground's default.
func (s System) Config() sim.Config {
	c := sim.DefaultConfig()
	c.ElectionTimeout, c.Heartbeat = s.ElectionTimeout, s.Heartbeat
	c.PreVote = s.PreVote
	c.CheckQuorum = s.CheckQuorum
	c.LeaderLease = s.Lease
	c.SnapshotEvery = s.SnapshotEvery
	return c
}
