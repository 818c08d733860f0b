package main

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"net"
	"net/http"
	"os"
	"os/signal"
	"path/filepath"
	"sync"
	"syscall"
	"time"

	"raftplayground/internal/desktop"
	"raftplayground/internal/listen"
	"raftplayground/internal/tracecheck"
	"raftplayground/session"
	"raftplayground/web"
)

const traceUsage = `Usage: playground trace [options] FILE

Replays a run of your own Raft implementation in the browser. FILE is your program's output, with one JSON
event per line in the format described in docs/guides/tracing.md. Other lines may be mixed in.

Use - as FILE to read from standard input:

  go test -run 3A | playground trace -

Lines that are not part of the trace, such as test results, are printed as they arrive. The trace opens when
the input ends.

With -check, the command prints a verdict for every test in FILE and exits. It needs no browser:

  go test -v | playground trace -check -

Options:
`

const traceCodes = `
Exit status with -check:
  0  no problems were found, or only performance warnings in tests that passed
  1  a problem was found, or a test failed
  2  nothing could be checked, or the arguments are invalid
`

// showTrace opens a file, or the standard input, in the browser.
func showTrace(ctx context.Context, args []string, _ environment, stdout, stderr io.Writer) int {
	flags := flag.NewFlagSet("trace", flag.ContinueOnError)
	flags.SetOutput(stderr)
	flags.Usage = func() {
		fmt.Fprint(stderr, traceUsage)
		flags.PrintDefaults()
		fmt.Fprint(stderr, traceCodes)
	}
	check := flags.Bool("check", false, "print the verdict and exit, instead of opening the page")
	format := flags.String("format", "text", "`format` of the verdict: text or json. json implies -check, and sends other output to standard error")
	port := flags.Int("port", 0, "localhost port for the web page; 0 picks a free port")
	opens := flags.Bool("open", true, "open the page in a browser")
	if err := flags.Parse(args); err != nil {
		return parseFailed(err)
	}
	if flags.NArg() != 1 {
		flags.Usage()
		return exitUnusable
	}
	if *format != "text" && *format != "json" {
		fmt.Fprintf(stderr, "playground: trace: -format is %q, but must be text or json\n", *format)
		return exitUnusable
	}
	if *check || *format == "json" {
		return checkTrace(ctx, flags.Arg(0), *format == "json", os.Stdin, stdout, stderr)
	}
	source, piped, err := traceOf(flags.Arg(0), os.Stdin, stdout)
	ctx, stop := signal.NotifyContext(ctx, os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err != nil {
		fmt.Fprintln(stderr, "playground:", err)
		return exitUnusable
	}
	trace := web.Trace{Name: filepath.Base(flags.Arg(0)), Source: source}
	var meanwhile func(context.Context)
	if flags.Arg(0) == "-" {
		trace.Name = ""
		meanwhile = func(ctx context.Context) { // whoever watches a test's output also gets its verdict there
			if report, err := tracecheck.Check(ctx, piped); err == nil {
				_ = report.WriteText(stdout)
			}
		}
	}
	return serveTrace(ctx, trace, *port, *opens, meanwhile, stdout, stderr)
}

// checkTrace is `playground trace -check`.
func checkTrace(ctx context.Context, name string, asJSON bool, stdin io.Reader, stdout, stderr io.Writer) int {
	other, write := stdout, (*tracecheck.Report).WriteText
	if asJSON {
		other, write = stderr, (*tracecheck.Report).WriteJSON
	}
	var report *tracecheck.Report
	text, err := readTrace(name, stdin, other)
	if err == nil {
		report, err = tracecheck.Check(ctx, text)
	}
	if err == nil {
		err = write(report, stdout)
	}
	if err != nil {
		fmt.Fprintln(stderr, "playground:", err)
		return exitUnusable
	}
	return report.ExitCode
}

// readTrace reads a file or the standard input, and copies the lines that are not trace data to other.
func readTrace(name string, stdin io.Reader, other io.Writer) ([]byte, error) {
	if name == "-" {
		text, err := tracecheck.Read(stdin, other)
		if err != nil {
			return nil, fmt.Errorf("can't read standard input: %w", err)
		}
		return text, nil
	}
	if err := statTrace(name); err != nil {
		return nil, err
	}
	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return tracecheck.Read(file, other)
}

func statTrace(name string) error {
	info, err := os.Stat(name)
	if errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("file %s does not exist", name)
	}
	if err == nil && info.IsDir() {
		return fmt.Errorf("%s is a directory; specify the trace file inside it", name)
	}
	return err
}

// traceOf serves a file as it is at the time of each request, or all of the standard input, which it also returns.
func traceOf(name string, stdin io.Reader, stdout io.Writer) (source http.Handler, piped []byte, err error) {
	if name != "-" {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Content-Type", "text/plain")
			http.ServeFile(w, r, name)
		}), nil, statTrace(name)
	}
	piped, err = readTrace(name, stdin, stdout)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/plain")
		http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(piped))
	}), piped, err
}

// serveTrace shows a trace on this machine alone, to whoever has its address, until ctx ends. meanwhile, if not nil, runs
// once the address is printed.
func serveTrace(ctx context.Context, trace web.Trace, port int, opens bool, meanwhile func(context.Context), stdout, stderr io.Writer) int {
	log := slog.New(slog.NewTextHandler(stderr, &slog.HandlerOptions{Level: slog.LevelWarn}))
	listener, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: port})
	if err != nil {
		fmt.Fprintln(stderr, "playground:", err)
		return exitFailed
	}
	defer listener.Close()
	trace.Key = rand.Text()
	library, err := openLibrary("", log)
	if err != nil {
		fmt.Fprintln(stderr, "playground:", err)
		return exitFailed
	}
	manager := session.NewManager(session.DefaultLimits(), log)
	manager.Teach(library)
	server, err := web.New(manager, web.Options{Listener: listener.Addr(), Version: version(), Lessons: library, Trace: &trace}, log)
	if err != nil {
		fmt.Fprintln(stderr, "playground:", err)
		return exitFailed
	}
	url := listen.LocalURL(listener.Addr()) + trace.Path()[1:]
	what := "trace"
	if trace.Live {
		what = "program"
	}
	fmt.Fprintf(stdout, "Your %s: %s\nPress Ctrl+C to stop.\n", what, url)
	if opens {
		desktop.OpenBrowser(url, stderr)
	}
	if meanwhile != nil {
		var running sync.WaitGroup
		defer running.Wait()
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		running.Go(func() { meanwhile(ctx) })
	}
	if err := server.Serve(ctx, listener); err != nil {
		fmt.Fprintln(stderr, "playground:", err)
		return exitFailed
	}
	return exitOK
}
