package main

import (
	"context"
	"fmt"
	"io"

	"raftplayground/internal/process/notices"
)

// printLicences gives the licences of what others have written and this program contains.
func printLicences(_ context.Context, args []string, _ environment, stdout, stderr io.Writer) int {
	if len(args) > 0 {
		fmt.Fprintf(stderr, "playground: licenses: unexpected argument %q\n", args[0])
		return exitUnusable
	}
	fmt.Fprintln(stdout, "This program and its web pages include third-party code under the following licenses.")
	if err := notices.Print(stdout); err != nil {
		fmt.Fprintln(stderr, "playground:", err)
		return exitFailed
	}
	return exitOK
}
