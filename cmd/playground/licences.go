package main

import (
	"context"
	"fmt"
	"io"

	"raftplayground/internal/process/notices"
)

// printLicences gives the licences of what others have written and this program contains.
func printLicences(_ context.Context, args []string, _ environment, stdout, stderr io.Writer) int {
	flags := newFlags("licenses", "Usage: playground licenses\n\nPrints the licenses of the third-party code in this program and its web pages.\n", stderr)
	if err := flags.parseOnlyOptions(args); err != nil {
		return parseFailed(err, stdout)
	}
	fmt.Fprintln(stdout, "This program and its web pages include third-party code under the following licenses.")
	if err := notices.Print(stdout); err != nil {
		fmt.Fprintln(stderr, "playground:", err)
		return exitFailed
	}
	return exitOK
}
