package cluster

import (
	"fmt"
	"os"
	"path/filepath"
)

// Dir returns a server's directory. Change it only while the server is down.
func (c *Cluster) Dir(i int) string { return c.options[i].StoreDir }

// StreamDir returns where a server's directory has a stream.
func StreamDir(dir, stream string) string {
	return filepath.Join(dir, "jetstream", "$G", "streams", stream)
}

// EmptyStream truncates a stream's message files in the directory of a stopped server. The stream keeps its metadata and its index.
func EmptyStream(dir, stream string) error {
	blocks, err := filepath.Glob(filepath.Join(StreamDir(dir, stream), "msgs", "*.blk"))
	if len(blocks) == 0 {
		return fmt.Errorf("stream %s has no message files: %v", stream, err)
	}
	for _, block := range blocks {
		if err := os.Truncate(block, 0); err != nil {
			return err
		}
	}
	return nil
}
