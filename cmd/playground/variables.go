package main

import (
	"log/slog"
	"regexp"
	"runtime"
	"slices"
	"strings"

	"raftplayground/internal/process/desktop"
	"raftplayground/internal/text/usertext"
)

// warnOfUnknown names the environment variables that look like an option, and are none.
func warnOfUnknown(variables []string, log *slog.Logger) {
	var known []string
	for _, o := range options() {
		known = append(known, o.env())
	}
	for _, variable := range variables {
		name, value, _ := strings.Cut(variable, "=")
		upper := strings.ToUpper(name)
		if !strings.HasPrefix(upper, desktop.VariablePrefix) || slices.Contains(known, name) || runtime.GOOS == "windows" && slices.Contains(known, upper) || isOfService(name, value) {
			continue
		}
		if nearest := nearest(upper, known); nearest != "" {
			log.Warn("ignoring unknown environment variable", "variable", name, "nearest", nearest)
		} else {
			log.Warn("ignoring unknown environment variable; run playground serve -h to list the valid ones", "variable", name)
		}
	}
}

// nearest is the name that somebody may have meant, "" if none is like it.
func nearest(name string, known []string) string {
	if meant, ok := alsoCalled[name]; ok {
		return meant
	}
	best, distance := "", (len(name)-len(desktop.VariablePrefix)+1)/2+1
	for _, one := range known {
		if d := usertext.Distance(name, one); d < distance {
			best, distance = one, d
		}
	}
	return best
}

// alsoCalled are names that other programs have for the same.
var alsoCalled = map[string]string{"PLAYGROUND_PORT": "PLAYGROUND_ADDR", "PLAYGROUND_HOST": "PLAYGROUND_ADDR", "PLAYGROUND_LISTEN": "PLAYGROUND_ADDR"}

// isOfService tells the variables by which Kubernetes and Docker tell a container of a service that is called playground.
func isOfService(name, value string) bool {
	return ofService.MatchString(name) || name == "PLAYGROUND_PORT" && strings.Contains(value, "://")
}

var ofService = regexp.MustCompile(`^PLAYGROUND_(SERVICE_HOST|SERVICE_PORT(_\w+)?|PORT_\d+_(TCP|UDP)(_\w+)?)$`)
