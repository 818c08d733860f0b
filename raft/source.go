package raft

import "embed"

// Source contains the source files of this package as they were compiled, so that the page can show the code
// that actually runs. Package source finds the rules in it.
//
//go:embed checkquorum.go commit.go conf.go config.go digest.go digest_untimed.go doc.go election.go errors.go log.go
//go:embed membership.go message.go node.go noop.go persistence.go prevote.go reading.go ready.go replication.go rule.go
//go:embed rule_prevents.go rule_table.go share.go snapshot.go source.go status.go trace.go trace_election.go
//go:embed trace_log.go transfer.go types.go
var Source embed.FS
