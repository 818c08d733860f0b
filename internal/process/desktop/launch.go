// Package desktop adapts the program to how it was started: from a file manager, a terminal or a container.
package desktop

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"

	"github.com/inconshreveable/mousetrap"
	"github.com/mattn/go-isatty"
)

// VariablePrefix starts the name of every environment variable that sets an option.
const VariablePrefix = "PLAYGROUND_"

// launch describes how the process was started.
type launch struct {
	system    string   // runtime.GOOS
	released  bool     // a release build, not one from `go run` or `go install`
	program   string   // os.Args[0]
	arguments int      // the number of command-line arguments
	variables []string // the environment, as NAME=value
	explorer  bool     // the parent process is Windows Explorer
	terminal  bool     // standard input is a terminal
}

// DoubleClicked reports whether the program was started from a file manager. That user expects a browser to open.
func DoubleClicked(released bool, arguments int) bool {
	return launch{
		system: runtime.GOOS, released: released, program: os.Args[0], arguments: arguments, variables: os.Environ(),
		explorer: mousetrap.StartedByExplorer(), terminal: isatty.IsTerminal(os.Stdin.Fd()),
	}.byDoubleClick()
}

// byDoubleClick rules out anyone who set options or connected over SSH. Finder and Linux desktops run a program by its
// absolute path, whereas people in a terminal type a relative path or a name.
func (s launch) byDoubleClick() bool {
	if !s.released || s.arguments > 0 {
		return false
	}
	var display, terminalApp bool
	for _, variable := range s.variables {
		name, value, _ := strings.Cut(variable, "=")
		switch {
		case value == "":
		case name == "SSH_CONNECTION", name == "SSH_TTY", name == "CI", name == "KUBERNETES_SERVICE_HOST", name == "container",
			strings.HasPrefix(name, VariablePrefix):
			return false
		case name == "DISPLAY", name == "WAYLAND_DISPLAY":
			display = true
		case name == "TERM_PROGRAM":
			terminalApp = true
		}
	}
	switch s.system {
	case "windows":
		return s.explorer
	case "darwin":
		return s.terminal && terminalApp && filepath.IsAbs(s.program)
	}
	return display && filepath.IsAbs(s.program)
}

// InContainer reports whether the program runs in a container or under WSL, where its network may not be the host's.
func InContainer(env func(string) string) bool {
	for _, mark := range []string{"/.dockerenv", "/run/.containerenv"} {
		if _, err := os.Stat(mark); err == nil {
			return true
		}
	}
	return env("KUBERNETES_SERVICE_HOST") != "" || env("container") != "" || env("WSL_DISTRO_NAME") != ""
}
