package desktop

import (
	"strings"
	"testing"
)

func TestDoubleClick(t *testing.T) {
	const desktop, terminalApp = "DISPLAY=:0", "TERM_PROGRAM=Apple_Terminal"
	windows := launch{system: "windows", released: true, program: `C:\Users\ann\playground.exe`, explorer: true}
	mac := launch{system: "darwin", released: true, program: "/Users/ann/playground", variables: []string{terminalApp}, terminal: true}
	linux := launch{system: "linux", released: true, program: "/home/ann/playground", variables: []string{desktop}}
	with := func(s launch, change func(*launch)) launch { change(&s); return s }
	for name, c := range map[string]struct {
		launch
		want bool
	}{
		"Explorer":                   {windows, true},
		"cmd.exe":                    {with(windows, func(s *launch) { s.explorer = false }), false},
		"a shortcut with options":    {with(windows, func(s *launch) { s.arguments = 2 }), false},
		"Finder":                     {mac, true},
		"macOS, typed":               {with(mac, func(s *launch) { s.program = "./playground" }), false},
		"launchd":                    {with(mac, func(s *launch) { s.terminal, s.variables = false, nil }), false},
		"a Linux desktop":            {linux, true},
		"Wayland":                    {with(linux, func(s *launch) { s.variables = []string{"WAYLAND_DISPLAY=wayland-0"} }), true},
		"Linux, typed":               {with(linux, func(s *launch) { s.program = "playground" }), false},
		"a service":                  {with(linux, func(s *launch) { s.variables = nil }), false},
		"ssh with a display":         {with(linux, func(s *launch) { s.variables = []string{desktop, "SSH_CONNECTION=192.0.2.1 1 192.0.2.2 22"} }), false},
		"options by the environment": {with(linux, func(s *launch) { s.variables = []string{desktop, "PLAYGROUND_ADDR=:9000"} }), false},
		"a variable without a value": {with(linux, func(s *launch) { s.variables = []string{desktop, "PLAYGROUND_ADDR="} }), true},
		"go run":                     {with(linux, func(s *launch) { s.released = false }), false},
	} {
		if got := c.byDoubleClick(); got != c.want {
			t.Errorf("%s: %v", name, got)
		}
	}
}

func TestWaitForEnter(t *testing.T) {
	var said strings.Builder
	keys := strings.NewReader("\nmore")
	WaitForEnter(keys, &said)
	if !strings.Contains(said.String(), "Press Enter") {
		t.Errorf("%q", said.String())
	}
}
