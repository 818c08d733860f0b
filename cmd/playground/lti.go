package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"log/slog"
	"time"

	"raftplayground/internal/homework/lti"
	"raftplayground/internal/store/natsconn"
	"raftplayground/internal/store/records"
)

const ltiUsage = `Usage: playground lti rotate-key (-data DIR | -cluster URLS)
       playground lti restored   (-data DIR | -cluster URLS)

rotate-key replaces the key that signs messages to course platforms. Platforms fetch the new key by themselves, and a grade
that they refuse until then is sent again.

restored notes that you have restored a backup other than with "playground data import". Run it before you start the server.
If a platform doesn't let the playground read its gradebook, teachers then confirm each student's next grade.

Stop the server that uses DIR first. Replicas can keep running.

Options:
`

// An ltiAction changes the records, and returns what to tell the operator.
type ltiAction func(context.Context, *records.Store) (string, error)

var ltiActions = map[string]ltiAction{
	"rotate-key": func(ctx context.Context, store *records.Store) (string, error) {
		id, until, err := lti.RotateKey(ctx, store, time.Now())
		if errors.Is(err, lti.ErrNoKey) {
			err = fmt.Errorf("%w, because no course platform has used this store; check -data or -cluster", err)
		}
		return fmt.Sprintf("The new key has the ID %s. The previous key is accepted until %s.", id, until.UTC().Format(time.RFC3339)), err
	},
	"restored": func(ctx context.Context, store *records.Store) (string, error) {
		return "The restore is noted. You can start the server.", lti.MarkRestored(ctx, store)
	},
}

// maintainLTI changes the LTI records in a data directory or in NATS.
func maintainLTI(ctx context.Context, args []string, env environment, stdout, stderr io.Writer) (exit int) {
	action, o, err := parseLTIOptions(args, env, stderr)
	if err != nil {
		if !errors.Is(err, flag.ErrHelp) {
			fmt.Fprintf(stderr, "playground: %s\nRun `playground lti -h` for help.\n", hideCredentials(err.Error()))
		}
		return parseFailed(err)
	}
	log := slog.New(slog.NewTextHandler(stderr, nil))
	var store *records.Store
	if o.cluster != "" {
		cluster, disconnect, code := openCluster(ctx, o, log, stderr)
		if cluster == nil {
			return code
		}
		defer disconnect()
		store = cluster.Records
	} else {
		defer keepOwner(o.dir, &exit, stderr)()
		dir, code := openDirectory(o.dir, "Stop that server first", log, stderr)
		if dir == nil {
			return code
		}
		defer dir.Close()
		store = dir.Records
	}
	message, err := action(ctx, store)
	if err != nil {
		fmt.Fprintln(stderr, "playground:", err)
		return exitFailed
	}
	fmt.Fprintln(stdout, message)
	return exitOK
}

func parseLTIOptions(args []string, env environment, stderr io.Writer) (action ltiAction, o dataOptions, err error) {
	if len(args) > 0 && ltiActions[args[0]] != nil {
		action, args = ltiActions[args[0]], args[1:]
	}
	o, err = parseStores(ltiUsage, args, stderr)
	both := o.dir != "" && o.cluster != ""
	if o.dir == "" && o.cluster == "" { // as for the server, a cluster takes precedence
		o.dir, o.cluster = env("PLAYGROUND_DATA"), env("PLAYGROUND_CLUSTER")
	}
	switch {
	case err != nil:
	case action == nil:
		err = errors.New("specify what to do: `playground lti rotate-key` or `playground lti restored`")
	case len(o.rest) > 0:
		err = fmt.Errorf("unexpected argument %q", o.rest[0])
	case both, o.dir == "" && o.cluster == "":
		err = errors.New("specify either -data or -cluster, as for the server")
	case o.cluster == "":
		err = checkUsed(o.dir)
	default:
		if err = natsconn.CheckURLs(o.cluster); err != nil {
			err = fmt.Errorf("-cluster: %w", err)
		}
	}
	return action, o, err
}
