package main

import (
	"context"
	"io"
)

// exports are the subcommands of `playground export`, in the order of the help.
func exports() []command {
	return []command{
		{"figure", "write a story as one HTML file that plays offline", exportFigure, nil},
		{"site", "write the playground and the course as files for any static host", exportSite, nil},
		{"scorm", "package lessons as SCORM 1.2 for a course platform", exportScorm, nil},
	}
}

// exportFiles is `playground export`.
func exportFiles(ctx context.Context, args []string, env environment, stdout, stderr io.Writer) int {
	usage := "Usage: playground export COMMAND [options]\n\nWrites course material that needs no server.\n\n" + listCommands(exports()) +
		"\nRun \"playground help export COMMAND\" to see the options for a command.\n"
	if len(args) > 0 && isHelp(args[0]) {
		stderr = stdout
	}
	return runSubcommand(ctx, newFlags("export", usage, stderr), exports(), args, env, stdout, stderr)
}
