// Command playground serves Raft clusters to learn from, and runs the same simulations without a
// browser.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"strings"
)

func main() {
	os.Exit(run(context.Background(), os.Args[1:], os.Getenv, os.Stdout, os.Stderr))
}

// Exit codes.
const (
	exitOK        = 0
	exitFailed    = 1
	exitUnusable  = 2 // the command line or a scenario can't be used
	exitViolation = 3 // a safety property was violated
)

// environment gives the value of an environment variable, "" if it is not set.
type environment func(name string) string

// command is a subcommand: it carries out what its arguments say and gives the exit code.
type command struct {
	name string
	help string
	run  func(ctx context.Context, args []string, env environment, stdout, stderr io.Writer) int
}

// commands in the order of the help. The first is what runs when none is named.
func commands() []command {
	return []command{
		{"serve", "start the web server (the default command)", serve},
		{"run", "run a simulation and print its events", simulate},
		{"hunt", "search for a run that violates safety when one rule is turned off", huntHarm},
		{"experiment", "simulate many runs and report latency, throughput or availability", runExperiment},
		{"attach", "run your own Raft implementation as a cluster and check it for linearizability", attachProgram},
		{"trace", "view or check a trace of your own Raft, or the logs of etcd and others", showTrace},
		{"lab", "check your Raft from the MIT 6.824/6.5840 labs, or add tracing to it", instrumentLab},
		{"build", "check students' files from Build your own Raft", checkBuilds},
		{"load", "load-test a server on this machine", measureLoad},
		{"lesson", "create, check and preview lessons, or verify certificates", lessons},
		{"practice", "print exercises with their answers", printExercises},
		{"export", "write course material as files that need no server", exportFiles},
		{"data", "back up or restore assignments, grades, clusters and all other data, or move them into or out of NATS", copyData},
		{"lti", "replace the key that signs messages to course platforms, or note that a backup was restored", maintainLTI},
		{"healthcheck", "exit with status 0 if the server on this machine is healthy", healthcheck},
		{"version", "print the version", printVersion},
		{"licenses", "print third-party licenses", printLicences},
	}
}

func run(ctx context.Context, args []string, env environment, stdout, stderr io.Writer) int {
	all := commands()
	if len(args) == 0 || strings.HasPrefix(args[0], "-") && !isHelp(args[0]) {
		return all[0].run(ctx, args, env, stdout, stderr)
	}
	name := args[0]
	if name == "licences" {
		name = "licenses"
	}
	for _, c := range all {
		if c.name == name {
			return c.run(ctx, args[1:], env, stdout, stderr)
		}
	}
	if isHelp(args[0]) || args[0] == "help" {
		usage(stdout, all)
		return exitOK
	}
	fmt.Fprintf(stderr, "playground: unknown command %q\n\n", args[0])
	usage(stderr, all)
	return exitUnusable
}

func isHelp(arg string) bool { return arg == "-h" || arg == "-help" || arg == "--help" }

func usage(w io.Writer, all []command) {
	fmt.Fprint(w, "Usage: playground [command] [options]\n\nCommands:\n")
	for _, c := range all {
		fmt.Fprintf(w, "  %-12s %s\n", c.name, c.help)
	}
	fmt.Fprint(w, "\nRun \"playground COMMAND -h\" to see the options for a command.\n")
}

// parseFailed gives the exit code for an error of flag parsing, which has been reported.
func parseFailed(err error) int {
	if errors.Is(err, flag.ErrHelp) {
		return exitOK
	}
	return exitUnusable
}
