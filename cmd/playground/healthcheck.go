package main

import (
	"context"
	"fmt"
	"io"

	"raftplayground/internal/process/listen"
)

// healthcheck asks the server that the same options would start, for containers whose image has no
// other program to ask with.
func healthcheck(ctx context.Context, args []string, env environment, stdout, stderr io.Writer) int {
	c, err := parseOptions("healthcheck", args, env, stderr)
	if err != nil {
		return parseFailed(err)
	}
	if err := listen.CheckHealth(ctx, c.addr); err != nil {
		fmt.Fprintln(stderr, "playground:", err)
		return exitFailed
	}
	fmt.Fprintln(stdout, "ok")
	return exitOK
}
