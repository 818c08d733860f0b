package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"raftplayground/internal/debug/buildcheck"
	"raftplayground/internal/text/spreadsheet"
	"raftplayground/internal/text/usertext"
	"raftplayground/web/i18n"
)

const buildUsage = `Usage: playground build check [options] FILE...

Checks files from "Build your own Raft" with the page's checker, and prints the last stage that each one passes.
FILE can also be a folder or a ZIP archive, whose .js and .mjs files are checked, and .txt files that hold code. The
code can't reach your files or the network. For a whole class, the page /build/check is much faster.

The exit status is 0 if every file got a result, 1 if some couldn't be checked, and 2 if the arguments are invalid.

Options:
`

// The page has the same limits: see static/src/build/class/submissions.ts.
const (
	maxClassFiles = 10_000
	maxClassCode  = 200_000_000
)

var errNoCode = errors.New("no code was handed in")

type buildOptions struct {
	format, lang string
	timeout      time.Duration
	paths        []string
}

// gradedBuild has its result or its Err once done is closed.
type gradedBuild struct {
	submission
	result buildcheck.Result
	done   chan struct{}
}

// checkBuilds is `playground build check`.
func checkBuilds(ctx context.Context, args []string, _ environment, stdout, stderr io.Writer) int {
	options, err := parseBuildOptions(args, stderr)
	if err != nil {
		return parseFailed(err)
	}
	files, err := findBuilds(options.paths, stderr)
	if err != nil {
		fmt.Fprintln(stderr, "playground: build check:", err)
		return exitUnusable
	}
	go gradeBuilds(ctx, files, options.timeout)
	p, exit, start := i18n.For(options.lang), exitOK, time.Now()
	rows := [][]any{{"file", "last stage passed", "problem"}}
	for i, f := range files {
		name := plainName(f.Name)
		hide := showStatus(stderr, func() string {
			return fmt.Sprintf("Checking file %d of %d (%s so far)", i+1, len(files), time.Since(start).Round(time.Second))
		})
		<-f.done
		hide()
		var stage any = f.result.Passed
		key, problem := "build.check.some", usertext.Line(f.result.Headline(p), 500)
		switch {
		case f.Err != nil:
			key, stage, problem = "build.check.unknown", "", obstacle(f.Err, p)
			if !errors.Is(f.Err, errNoCode) {
				exit = exitFailed
			}
		case f.result.Problem == nil:
			key = "build.check.all"
		case f.result.Passed == 0:
			key = "build.check.none"
		}
		rows = append(rows, []any{name, stage, problem})
		line := name + ": " + p.T(key, i18n.A("stage", stage), i18n.A("next", f.result.Passed+1), i18n.A("problem", problem))
		if options.format == "csv" {
			fmt.Fprintf(stderr, "[%d/%d] %s\n", i+1, len(files), line)
		} else {
			fmt.Fprintln(stdout, line)
		}
	}
	if options.format == "csv" {
		if err := spreadsheet.Write(stdout, ',', rows); err != nil {
			fmt.Fprintln(stderr, "playground: build check:", err)
			return exitFailed
		}
	}
	return exit
}

// parseBuildOptions reports its errors itself.
func parseBuildOptions(args []string, stderr io.Writer) (o buildOptions, err error) {
	flags := flag.NewFlagSet("build check", flag.ContinueOnError)
	flags.SetOutput(stderr)
	flags.Usage = func() {
		fmt.Fprint(stderr, buildUsage)
		flags.PrintDefaults()
	}
	flags.StringVar(&o.format, "format", "text", "`format` of the report: text or csv")
	flags.StringVar(&o.lang, "lang", i18n.English, "`language` of the report: en or zh")
	flags.DurationVar(&o.timeout, "timeout", 10*time.Minute, "time limit for each file")
	var words []string
	for len(args) > 0 { // options may follow the files
		if err := flags.Parse(args); err != nil {
			return o, err
		}
		if args = flags.Args(); len(args) > 0 {
			words, args = append(words, args[0]), args[1:]
		}
	}
	switch {
	case len(words) < 2 || words[0] != "check":
		err = errors.New(`specify "check" and then files, a folder or a ZIP archive`)
	case o.format != "text" && o.format != "csv":
		err = fmt.Errorf("-format is %q, but must be text or csv", o.format)
	case o.lang != i18n.English && o.lang != i18n.Chinese:
		err = fmt.Errorf("-lang is %q, but must be en or zh", o.lang)
	case o.timeout <= 0:
		err = errors.New("-timeout must be positive, such as 10m")
	default:
		o.paths = words[1:]
		return o, nil
	}
	fmt.Fprintf(stderr, "playground: build: %v\n\n", err)
	flags.Usage()
	return o, err
}

// findBuilds returns the files with code, and then the students without any.
func findBuilds(paths []string, stderr io.Writer) (files []*gradedBuild, err error) {
	var items []buildcheck.Item
	size := 0
	add := func(f submission) { files = append(files, &gradedBuild{submission: f, done: make(chan struct{})}) }
	walker := submissionWalker{
		maxSize: buildcheck.MaxFile,
		visit: func(f submission) {
			isCode := buildcheck.IsCode(f.Name, f.Data) || isArchive(f.Name) || slices.Contains(paths, f.Name)
			items = append(items, buildcheck.Item{Name: filepath.ToSlash(f.Name), IsCode: isCode})
			if isCode {
				size += len(f.Data)
				add(f)
			} else {
				fmt.Fprintf(stderr, "Skipped %s, which isn't a .js file.\n", plainName(f.Name))
			}
		},
		visitFolder: func(name string) { items = append(items, buildcheck.Item{Name: filepath.ToSlash(name)}) },
		isDone:      func() bool { return len(items) > maxClassFiles || size > maxClassCode },
	}
	if err := walker.walk(paths); err != nil {
		return nil, err
	}
	if walker.isDone() {
		return nil, fmt.Errorf("there are more than %d files or %d MB of code; check the class in smaller parts", maxClassFiles, maxClassCode/1_000_000)
	}
	for _, name := range buildcheck.WithoutCode(items) {
		add(submission{Name: name, Err: errNoCode})
	}
	if len(files) == 0 {
		return nil, fmt.Errorf("no .js files found in %s", strings.Join(paths, ", "))
	}
	return files, nil
}

// obstacle says why a file has no grade, in the page's words if the page has them.
func obstacle(err error, p *i18n.Printer) string {
	for known, key := range map[error]string{
		errNoCode:             "build.check.noCode",
		errSubmissionTooLarge: "build.check.tooLarge",
		errDamagedArchive:     "build.check.damaged",
		errEmptyArchive:       "build.check.empty",
		errCrowdedArchive:     "build.check.manyFiles",
		errPassword:           "build.check.password",
		buildcheck.ErrNotText: "build.check.notText",
	} {
		if errors.Is(err, known) {
			return p.T(key, i18n.A("n", maxNestedFiles))
		}
	}
	return usertext.Line(err.Error(), 500)
}

// gradeBuilds works through the files in order, one for each CPU at a time.
func gradeBuilds(ctx context.Context, files []*gradedBuild, timeout time.Duration) {
	tooSlow := fmt.Errorf("no result after %s; raise -timeout, or open the file on the page", timeout)
	slots := make(chan struct{}, runtime.GOMAXPROCS(0))
	for _, f := range files {
		slots <- struct{}{}
		go func() {
			defer func() { close(f.done); <-slots }()
			ctx, cancel := context.WithTimeoutCause(ctx, timeout, tooSlow)
			defer cancel()
			if f.Err == nil {
				f.result, f.Err = buildcheck.Grade(ctx, f.Data)
			}
		}()
	}
}
