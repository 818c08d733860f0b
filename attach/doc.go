// Package attach runs somebody's own program as the servers of a cluster. The servers speak Maelstrom's protocol: a JSON message on a line
// of standard input or output. The network between them, the clients that write and read, and the judge of what clients saw are here.
// Everything that happens is told as a trace (docs/reference/traces.md).
package attach
