package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"
)

// flagSet parses the command line of every command, so that all of them report mistakes the same way and answer -h and -version.
// Package flag only defines and lists the options: its own parser prints the whole help after each error.
type flagSet struct {
	*flag.FlagSet
	notes         string   // the part of the help that follows the options
	hasCommands   bool     // whether the first argument must be a subcommand
	optionalValue []string // Boolean options that also take a value after a space
}

// newFlags returns the parser for a command such as "lab check". usage is the part of the help that precedes the options.
func newFlags(command, usage string, stderr io.Writer) *flagSet {
	f := &flagSet{FlagSet: flag.NewFlagSet(command, flag.ContinueOnError)}
	f.SetOutput(stderr)
	f.Usage = func() {
		fmt.Fprint(stderr, usage)
		f.PrintDefaults()
		fmt.Fprint(stderr, f.notes)
	}
	return f
}

// placement says where a command's options may appear among its other arguments.
type placement int

const (
	anywhere    placement = iota
	beforeFiles           // an option after the first other argument is a mistake
	beforeRest            // from the first other argument on, everything belongs to another command or program
)

var errVersion = errors.New("the version was requested")

// parse sets the options and returns the other arguments. Pass its error to parseFailed.
func (f *flagSet) parse(args []string, where placement) (words []string, err error) {
	afterDashes := false
	for len(args) > 0 {
		arg := args[0]
		name, _, _ := strings.Cut(strings.TrimPrefix(strings.TrimPrefix(arg, "-"), "-"), "=")
		known := f.Lookup(name) != nil
		switch {
		case arg == "--" && len(args) == 1:
			return words, nil
		case arg == "--":
			afterDashes, args = true, args[1:]
			fallthrough
		case !isOption(arg), len(words) > 0 && (afterDashes || !known) && exists(arg): // a file's name may start with a dash
			if where == beforeRest {
				return args, nil
			}
			words, args = append(words, args[0]), args[1:]
		case known && len(words) > 0 && where == beforeFiles:
			return nil, f.misuse("-%s comes after a file name; put options before the files", name)
		case known:
			if args, err = f.setOption(f.Lookup(name), args); err != nil {
				return nil, err
			}
		case name == "h" || name == "help":
			f.Usage()
			return nil, flag.ErrHelp
		case name == "version":
			return nil, errVersion
		default:
			return nil, f.unknownOption(name)
		}
	}
	return words, nil
}

// parseOnlyOptions is parse for a command that has no other arguments.
func (f *flagSet) parseOnlyOptions(args []string) error {
	words, err := f.parse(args, anywhere)
	if len(words) > 0 {
		return f.misuse("unexpected argument %q", words[0])
	}
	return err
}

func isOption(arg string) bool { return len(arg) > 1 && arg[0] == '-' }

func exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}

// setOption sets the option that args starts with, and returns the arguments after it.
func (f *flagSet) setOption(o *flag.Flag, args []string) ([]string, error) {
	_, value, hasValue := strings.Cut(args[0], "=")
	args = args[1:]
	boolean, ok := o.Value.(interface{ IsBoolFlag() bool })
	valueFollows := slices.Contains(f.optionalValue, o.Name) && len(args) > 0 && !isOption(args[0])
	switch {
	case hasValue:
	case ok && boolean.IsBoolFlag() && !valueFollows:
		value = "true"
	case len(args) == 0:
		return nil, f.misuse("-%s needs a value", o.Name)
	default:
		value, args = args[0], args[1:]
	}
	err := f.Set(o.Name, value)
	if err == nil {
		return args, nil
	}
	if typed, ok := o.Value.(flag.Getter); ok { // package flag only says "parse error"
		err = expected(typed.Get(), value)
	}
	if rule, ok := strings.CutPrefix(err.Error(), strconv.Quote(value)+" must "); ok {
		return nil, f.misuse("-%s is %q, but must %s", o.Name, value, rule)
	}
	return nil, f.misuse("invalid value %q for -%s: %v", value, o.Name, err)
}

// expected explains why a value isn't of the same type as example.
func expected(example any, value string) error {
	kind := "a whole number"
	switch example.(type) {
	case time.Duration:
		return badDuration(value, "such as 500ms, 30s or 2m")
	case bool:
		kind = "true or false"
	case float64:
		kind = "a number, such as 0.5"
	case uint, uint64:
		kind = "a whole number of at least 0"
	}
	if _, err := strconv.ParseInt(value, 10, 0); errors.Is(err, strconv.ErrRange) {
		kind += ", with fewer digits"
	}
	return fmt.Errorf("%q must be %s", value, kind)
}

// badDuration explains why a value was refused. wanted completes "must be a duration".
func badDuration(value, wanted string) error {
	_, asGiven := time.ParseDuration(value)
	if _, err := strconv.ParseFloat(value, 64); err == nil && asGiven != nil {
		return fmt.Errorf("%q must have a unit (ms, s, m or h): use a duration %s", value, wanted)
	}
	return fmt.Errorf("%q must be a duration %s", value, wanted)
}

func (f *flagSet) unknownOption(name string) error {
	names := []string{"help", "version"}
	f.VisitAll(func(o *flag.Flag) { names = append(names, o.Name) })
	if meant := nearest(name, names); meant != "" {
		return f.misuse("unknown option -%s; did you mean -%s?", name, meant)
	}
	if f.hasCommands {
		return f.misuse("unknown option -%s; put the command before its options", name)
	}
	return f.misuse("unknown option -%s", name)
}

// wrongCommand reports that words doesn't start with one of these subcommands, or that options came before it.
func (f *flagSet) wrongCommand(words, names []string) error {
	f.hasCommands = true
	choice := names[len(names)-1]
	if len(names) > 1 {
		choice = strings.Join(names[:len(names)-1], ", ") + " or " + choice
	}
	if len(words) == 0 {
		return f.misuse("specify a command: %s", choice)
	}
	switch meant := nearest(words[0], names); {
	case meant == words[0]:
		return f.misuse("put %s before the options", meant)
	case meant != "":
		return f.misuse("unknown command %q; did you mean %s?", words[0], meant)
	case f.Name() == "": // the program has too many commands for one line
		return f.misuse("unknown command %q", words[0])
	}
	return f.misuse("unknown command %q; use %s", words[0], choice)
}

// misuse reports a mistake in the command line in two lines: what is wrong, and where the help is.
func (f *flagSet) misuse(format string, args ...any) error {
	err := fmt.Errorf(format, args...)
	prefix := "playground"
	command := "playground"
	topic := "options"
	if f.Name() != "" {
		prefix += ": " + f.Name()
		command += " " + f.Name()
	}
	if f.hasCommands {
		topic = "commands"
	}
	fmt.Fprintf(f.Output(), "%s: %s\nRun \"%s -h\" to see the %s.\n", prefix, hideCredentials(err.Error()), command, topic)
	return err
}

// refuse is misuse for a caller that returns the exit code.
func (f *flagSet) refuse(format string, args ...any) int {
	_ = f.misuse(format, args...)
	return exitUnusable
}

// isSet reports whether the command line has this option.
func (f *flagSet) isSet(name string) (set bool) {
	f.Visit(func(o *flag.Flag) { set = set || o.Name == name })
	return set
}

// parseFailed ends a command whose command line had a mistake, which has been reported, or asked for the help or the version.
func parseFailed(err error, stdout io.Writer) int {
	switch {
	case errors.Is(err, errVersion):
		writeVersion(stdout)
	case !errors.Is(err, flag.ErrHelp):
		return exitUnusable
	}
	return exitOK
}
