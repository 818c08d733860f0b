package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"log/slog"
	"net"
	"slices"
	"strings"
	"time"

	"raftplayground/internal/store/natsconn"
	"raftplayground/session"
	"raftplayground/web"
	"raftplayground/web/wsconn"
)

// config is what the options of `serve` say.
type config struct {
	addr      string
	logLevel  slog.Level
	logFormat string
	limits    session.Limits
	data      string // empty: memory only
	cluster   string // NATS servers; empty: this is the only replica
	lessons   string // empty: the built-in ones alone
	open      string // whether to open the browser: yes, no, or auto
	web       web.Options
	ops       string // address for metrics and profiles; empty: none
	given     []any  // what was given and is in force, as attributes for the log
}

// option is one setting. It can be given as a flag, or as the environment variable of the same name:
// PLAYGROUND_ADDR is -addr. A flag wins.
type option struct {
	name  string
	value string // by default
	help  string
	set   func(c *config, value string) error
}

func (o option) env() string {
	return "PLAYGROUND_" + strings.ToUpper(strings.ReplaceAll(o.name, "-", "_"))
}

// attribute returns the setting for the log.
func (o option) attribute(value string) slog.Attr {
	if o.name == "cluster" {
		value = natsconn.Redact(value)
	}
	return slog.String(o.name, value)
}

// give notes a setting for the log, in place of what it was.
func (c *config) give(setting slog.Attr) {
	c.given = slices.DeleteFunc(c.given, func(was any) bool { return was.(slog.Attr).Key == setting.Key })
	c.given = append(c.given, setting)
}

// options is the one table from which flags, environment and help are made.
func options() []option {
	return slices.Concat(serverOptions(), operatorOptions(), limitOptions(), clusterOptions())
}

const defaultAddr = ":8080"

const ltiHelp = `To register a platform, write "platforms: [{url: https://moodle.example.edu, invitation: SECRET}]" with 20 or more random letters and digits as SECRET, ` +
	`and give its administrator the one-time link YOUR-URL/embed/lti/register/SECRET. To register by hand, see docs/guides/lti.md`

var errLTIInMemory = errors.New("-lti needs -data or -cluster, because registrations, keys and grades must survive a restart")

func serverOptions() []option {
	return []option{
		{"addr", defaultAddr, "address to listen on; port 0 picks a free port", setAddr},
		{"url", "", "public URL to use in links and QR codes, such as https://raft.example.org; defaults to the host in each request", setURL},
		{"base-path", "", "URL path prefix, such as /raft/ for https://example.edu/raft/; works whether or not your reverse proxy strips it", setBasePath},
		{"open", "auto", "open a browser on startup: yes, no or auto; auto opens one when you double-click a release build", setOpen},
		{"allowed-origins", "", "comma-separated list of other origins whose pages may use this server, such as https://course.example.org", setOrigins},
		{"frame-ancestors", "*", "sites that may embed clusters (/embed), in Content-Security-Policy syntax: *, 'none', or a list such as https://course.example.org https://*.example.edu; the playground's own pages are always allowed", setAncestors},
		{"trusted-proxies", "", "comma-separated IP addresses or CIDR ranges of your reverse proxies; X-Forwarded-For and X-Forwarded-Proto are ignored from anyone else", setProxies},
		{"drain-delay", "0s", "how long to keep serving after SIGTERM while reporting not ready, so that load balancers can react; at most 8s", setDrainDelay},
		{"lessons", "", "directory with one custom lesson, or one subdirectory per lesson; lessons are added to the built-in ones and reloaded when they change", func(c *config, v string) error { c.lessons = v; return nil }},
		{"lti", "", "YAML file that lists the course platforms, such as Moodle or Canvas, that may launch assignments and receive grades (LTI 1.3); needs -data or -cluster; off if unset. " + ltiHelp, func(c *config, v string) error { c.web.LTIFile = v; return nil }},
		{"log-level", "info", "minimum log level: debug, info, warn or error", setLogLevel},
		{"log-format", "text", "log format: text or json", setLogFormat},
	}
}

// parseOptions reads defaults, environment and arguments, in this order. What is wrong is reported to
// stderr, with the name under which it was given.
func parseOptions(command string, args []string, env environment, stderr io.Writer) (config, error) {
	var c config
	flags := flag.NewFlagSet("playground "+command, flag.ContinueOnError)
	flags.SetOutput(io.Discard) // it would print all options behind the reason
	all := options()
	var alone string // the last flag, if it may stand without a value
	for _, o := range all {
		if err := o.set(&c, o.value); err != nil {
			return c, fmt.Errorf("invalid default for -%s: %w", o.name, err)
		}
	}
	for _, o := range all {
		if value := env(o.env()); value != "" {
			if err := o.set(&c, value); err != nil {
				err = fmt.Errorf("%s: %w", o.env(), err)
				fmt.Fprintln(stderr, "playground:", err)
				return c, err
			}
			c.give(o.attribute(value))
		}
		first, inForce := true, ""
		mayStandAlone := o.name == "open" || o.name == "log-clients" // which is yes
		set := func(value string) error {
			alone = ""
			if mayStandAlone {
				alone = o.name
			}
			if o.name == "link" && !first && inForce != "" && value != "" { // which are collected
				inForce += "\n" + value
			} else {
				inForce = value
			}
			if first { // so that flags replace what the environment has, also where several are collected
				first = false
				if err := o.set(&c, o.value); err != nil {
					return err
				}
			}
			c.give(o.attribute(inForce))
			return o.set(&c, value)
		}
		if mayStandAlone {
			flags.BoolFunc(o.name, o.help, set)
			continue
		}
		flags.Func(o.name, o.help, set)
	}
	err := flags.Parse(args)
	for err == nil && flags.NArg() > 0 && alone != "" && isFlag(args[len(args)-flags.NArg()-1], alone) { // its value stands behind a space
		rest := flags.Args()
		err = flags.Parse(append([]string{"-" + alone + "=" + rest[0]}, rest[1:]...))
	}
	if err == nil && flags.NArg() > 0 {
		err = fmt.Errorf("%s: unexpected argument %q", command, flags.Arg(0))
	}
	if errors.Is(err, flag.ErrHelp) {
		printOptions(stderr, command, all)
		return c, err
	}
	if err != nil {
		fmt.Fprintf(stderr, "playground: %s\nRun \"playground %s -h\" to see the options.\n", hideCredentials(withNearest(err, all)), command)
		return c, err
	}
	if c.data != "" && c.cluster != "" {
		fmt.Fprintln(stderr, "playground:", errDataAndCluster)
		return c, errDataAndCluster
	}
	if c.web.LTIFile != "" && c.data == "" && c.cluster == "" {
		fmt.Fprintln(stderr, "playground:", errLTIInMemory)
		return c, errLTIInMemory
	}
	return c, nil
}

// withNearest is what to say of a command line that can't be used. For an unknown option it names the one that may be meant.
func withNearest(err error, all []option) string {
	name, unknown := strings.CutPrefix(err.Error(), "flag provided but not defined: -")
	if !unknown {
		return err.Error()
	}
	known := make([]string, len(all))
	for i, o := range all {
		known[i] = o.env()
	}
	said := "unknown option -" + name
	if i := slices.Index(known, nearest(option{name: name}.env(), known)); i >= 0 {
		said += "; did you mean -" + all[i].name + "?"
	}
	return said
}

// isFlag tells whether an argument is this flag, without a value.
func isFlag(argument, name string) bool { return argument == "-"+name || argument == "--"+name }

func printOptions(w io.Writer, command string, all []option) {
	fmt.Fprintf(w, "Usage: playground %s [options]\n\nOptions and their environment variables:\n", command)
	for _, o := range all {
		fmt.Fprintf(w, "  -%s, %s", o.name, o.env())
		if o.value != "" {
			fmt.Fprintf(w, " (default %s)", o.value)
		}
		fmt.Fprintf(w, "\n        %s\n", o.help)
	}
}

func setAddr(c *config, value string) error {
	if _, _, err := net.SplitHostPort(value); err != nil {
		return fmt.Errorf("%q must have the form host:port or :port", value)
	}
	c.addr = value
	return nil
}

func setURL(c *config, value string) error {
	if value == "" {
		c.web.URL = ""
		return nil
	}
	origins, err := wsconn.ParseOrigins(strings.TrimSuffix(value, "/"))
	if err != nil || len(origins) != 1 {
		return fmt.Errorf("%q must be a scheme and host, such as https://raft.example.org; use -base-path for a path", value)
	}
	c.web.URL = origins[0]
	return nil
}

func setBasePath(c *config, value string) (err error) {
	c.web.BasePath, err = web.ParseBasePath(value)
	return err
}

func setOpen(c *config, value string) error {
	switch value {
	case "true":
		value = "yes"
	case "false":
		value = "no"
	case "yes", "no", "auto":
	default:
		return fmt.Errorf("%q must be yes, no or auto, for example -open=no", value)
	}
	c.open = value
	return nil
}

func setOrigins(c *config, value string) (err error) {
	c.web.Origins, err = wsconn.ParseOrigins(value)
	return err
}

func setAncestors(c *config, value string) (err error) {
	c.web.FrameAncestors, err = web.ParseAncestors(value)
	return err
}

func setProxies(c *config, value string) (err error) {
	c.web.TrustedProxies, err = web.ParseProxies(value)
	return err
}

func setDrainDelay(c *config, value string) error {
	d, err := time.ParseDuration(value)
	if err != nil || d < 0 || d > 8*time.Second {
		return fmt.Errorf("%q must be a duration between 0s and 8s", value)
	}
	c.web.DrainDelay = d
	return nil
}

func setLogLevel(c *config, value string) error {
	if c.logLevel.UnmarshalText([]byte(value)) != nil {
		return fmt.Errorf("%q must be debug, info, warn or error", value)
	}
	return nil
}

func setLogFormat(c *config, value string) error {
	if value != "text" && value != "json" {
		return fmt.Errorf("%q must be text or json", value)
	}
	c.logFormat = value
	return nil
}
