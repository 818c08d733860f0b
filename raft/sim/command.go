package sim

import (
	"bytes"

	"raftplayground/raft/kv"
)

// commandCache decodes the commands in entries. All servers apply the same entries at nearly the same time, so caching
// the last command means that each is decoded once.
type commandCache struct {
	data    []byte
	command kv.Command
	err     error
}

func (c *commandCache) read(data []byte) (kv.Command, error) {
	if c.data == nil || !bytes.Equal(data, c.data) {
		c.data = data
		c.command, c.err = kv.Decode(data)
	}
	return c.command, c.err
}
