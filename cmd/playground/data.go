package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"log/slog"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"
	"time"

	"raftplayground/internal/store/disk"
	"raftplayground/internal/store/natsconn"
	"raftplayground/internal/store/transfer"
	"raftplayground/session/journal"
)

const dataUsage = `Usage: playground data import -data DIR -cluster URLS   copy a data directory into NATS
       playground data export -data DIR -cluster URLS   copy NATS into a data directory, for example as a backup

Copies all clusters, links, classes, learner records, assignments and LTI data, and keeps their URLs. It never changes the source
or discards work at the destination, so you can run it again at any time. Stop the server that uses DIR first.
Replicas can keep running.

Options:
`

// dataOptions are the options of `playground data`.
type dataOptions struct {
	export       bool
	dir, cluster string
	wait         time.Duration
}

// copyData copies between a data directory and NATS.
func copyData(ctx context.Context, args []string, env environment, stdout, stderr io.Writer) int {
	o, err := parseDataOptions(args, env, stderr)
	if err != nil {
		if !errors.Is(err, flag.ErrHelp) {
			fmt.Fprintf(stderr, "playground: %s\nRun `playground data -h` for help.\n", hideCredentials(err.Error()))
		}
		return parseFailed(err)
	}
	ctx, stop := signal.NotifyContext(ctx, os.Interrupt, syscall.SIGTERM)
	defer stop()
	log := slog.New(slog.NewTextHandler(stderr, nil))

	dir, err := transfer.OpenDir(o.dir, log)
	if errors.Is(err, journal.ErrInUse) {
		err = fmt.Errorf("%w\nStop that server first, or use a copy of the directory", err)
	}
	if err != nil {
		fmt.Fprintln(stderr, "playground:", disk.Explain(o.dir, err))
		return exitUnusable
	}
	defer dir.Close()
	conn, err := natsconn.Connect(o.cluster, "playground data", log)
	if err != nil {
		fmt.Fprintln(stderr, "playground: -cluster:", err)
		return exitUnusable
	}
	defer conn.Close()
	waiting, cancel := context.WithTimeoutCause(ctx, o.wait, fmt.Errorf("gave up after %v (-wait)", o.wait))
	defer cancel()
	cluster, err := transfer.OpenNATS(waiting, conn.JetStream, log)
	if err != nil {
		fmt.Fprintln(stderr, "playground: -cluster:", err)
		return exitFailed
	}
	defer cluster.Close()

	from, to := dir, cluster
	if o.export {
		from, to = cluster, dir
	}
	report, err := transfer.Copy(ctx, from, to, log)
	printCounts(stdout, "clusters", report.Clusters)
	printCounts(stdout, "links", report.Links)
	printCounts(stdout, "classes", report.Classes)
	printCounts(stdout, "records", report.Records)
	if err != nil {
		fmt.Fprintf(stderr, "playground: %v\nThe copy is incomplete. Fix the cause and run the same command again.\n", err)
		return exitFailed
	}
	return exitOK
}

func parseDataOptions(args []string, env environment, stderr io.Writer) (o dataOptions, err error) {
	flags := flag.NewFlagSet("playground data", flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	flags.StringVar(&o.dir, "data", "", "the data `directory` (or PLAYGROUND_DATA)")
	flags.StringVar(&o.cluster, "cluster", "", "`URLs` of the NATS servers, separated by commas (or PLAYGROUND_CLUSTER)")
	flags.DurationVar(&o.wait, "wait", 30*time.Second, "how long to wait for the NATS servers at the start")
	direction := ""
	if len(args) > 0 && (args[0] == "import" || args[0] == "export") {
		direction, args = args[0], args[1:]
	}
	if err = flags.Parse(args); errors.Is(err, flag.ErrHelp) {
		fmt.Fprint(stderr, dataUsage)
		flags.SetOutput(stderr)
		flags.PrintDefaults()
	}
	o.export = direction == "export"
	o.dir, o.cluster = cmp.Or(o.dir, env("PLAYGROUND_DATA")), cmp.Or(o.cluster, env("PLAYGROUND_CLUSTER"))
	switch {
	case err != nil:
		return o, err
	case direction == "":
		return o, errors.New("specify a direction: `playground data import` (into NATS) or `playground data export` (out of NATS)")
	case flags.NArg() > 0:
		return o, fmt.Errorf("unexpected argument %q", flags.Arg(0))
	case o.dir == "" || o.cluster == "":
		return o, errors.New("both -data and -cluster are required")
	}
	if err := natsconn.CheckURLs(o.cluster); err != nil {
		return o, fmt.Errorf("-cluster: %w", err)
	}
	// Opening a mistyped path would create it, and the import would succeed with nothing.
	if _, err := os.Stat(filepath.Join(o.dir, "journals")); err != nil && !o.export {
		return o, fmt.Errorf("-data must be a directory that a playground has used: %w", err)
	}
	return o, nil
}

func printCounts(w io.Writer, kind string, c transfer.Counts) {
	fmt.Fprintf(w, "%-9s %d copied, %d already there, %d newer at the destination, %d skipped, %d failed\n", kind+":", c.Copied, c.Same, c.Newer, c.Skipped, c.Failed)
}
