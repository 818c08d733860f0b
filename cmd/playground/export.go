package main

import (
	"context"
	"fmt"
	"io"
)

// exports are the subcommands of `playground export`, in the order of the help.
func exports() []command {
	return []command{
		{"figure", "write a story as one HTML file that plays offline", exportFigure},
		{"site", "write the playground and the course as files for any static host", exportSite},
		{"scorm", "package lessons as SCORM 1.2 for a course platform", exportScorm},
	}
}

// exportFiles is `playground export`.
func exportFiles(ctx context.Context, args []string, env environment, stdout, stderr io.Writer) int {
	if len(args) == 0 {
		exportUsage(stderr)
		return exitUnusable
	}
	if isHelp(args[0]) || args[0] == "help" {
		exportUsage(stdout)
		return exitOK
	}
	for _, c := range exports() {
		if c.name == args[0] {
			return c.run(ctx, args[1:], env, stdout, stderr)
		}
	}
	fmt.Fprintf(stderr, "playground: export: unknown command %q\n\n", args[0])
	exportUsage(stderr)
	return exitUnusable
}

func exportUsage(w io.Writer) {
	fmt.Fprint(w, "Usage: playground export COMMAND [options]\n\nWrites course material that needs no server.\n\nCommands:\n")
	for _, c := range exports() {
		fmt.Fprintf(w, "  %-8s %s\n", c.name, c.help)
	}
	fmt.Fprint(w, "\nRun \"playground export COMMAND -h\" to see the options for a command.\n")
}
