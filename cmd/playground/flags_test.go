package main

import (
	"io"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// optionInHelp finds the options in a list of them, or in a usage line such as "[-moves N]".
var optionInHelp = regexp.MustCompile(`(?m)(?:^  |\[)-([a-z][a-z-]*)`)

// wantMistake checks for the two lines that every mistake gets, and returns the first.
func (r result) wantMistake(t *testing.T, code int, reason string) string {
	t.Helper()
	all := lines(r.stderr)
	if r.want(t, code, reason); len(all) != 2 || !strings.HasPrefix(all[0], "playground: ") || !strings.HasPrefix(all[1], `Run "playground `) {
		t.Errorf("want a reason and a pointer to the help, got %q", r.stderr)
	}
	return all[0]
}

func TestEveryCommandTreatsMistakesAlike(t *testing.T) {
	var paths [][]string
	for _, c := range commands() {
		paths = append(paths, []string{c.name})
		for _, sub := range c.subcommands {
			paths = append(paths, []string{c.name, sub})
		}
	}
	version, overview, durations := playground(t, nil, "version"), playground(t, nil, "-h"), 0
	for _, path := range paths {
		t.Run(strings.Join(path, " "), func(t *testing.T) {
			with := func(args ...string) result { return playground(t, nil, slices.Concat(path, args)...) }
			help := playground(t, nil, append([]string{"help"}, path...)...)
			if help.code != exitOK || !strings.HasPrefix(help.stdout, "Usage: playground "+path[0]) || !strings.Contains(help.stdout, path[len(path)-1]) {
				t.Errorf("help: %+v", help)
			}
			if !strings.Contains(overview.stdout, "\n  "+path[0]+" ") {
				t.Error("the list of commands lacks it")
			}
			for _, arg := range []string{"-h", "-help", "--help"} {
				if r := with(arg); r.code != exitOK || r.stdout+r.stderr != help.stdout {
					t.Errorf("%s: %+v", arg, r)
				}
			}
			for _, arg := range []string{"-version", "--version"} {
				if r := with(arg); r != version {
					t.Errorf("%s: %+v", arg, r)
				}
			}
			code := exitUnusable
			if path[0] == "version" {
				code = exitOK
			}
			if said := with("-entirely-else").wantMistake(t, code, "unknown option -entirely-else"); strings.Contains(said, "did you mean") {
				t.Error(said)
			}
			with("--verison").wantMistake(t, code, "did you mean -version?")

			// A final -h keeps the command from running if it accepts the value.
			for _, match := range optionInHelp.FindAllStringSubmatch(help.stdout, -1) {
				option := "-" + match[1]
				nonsense := with(option+"=?", "-h")
				if strings.Contains(nonsense.stderr, "unknown option "+option) {
					continue // the help is shared with another subcommand
				}
				if len(option) > 3 {
					with(option+option[len(option)-1:]).wantMistake(t, code, "did you mean "+option+"?")
				}
				if nonsense.code == exitOK {
					continue
				}
				if said := nonsense.wantMistake(t, code, option); strings.Contains(said, "parse error") {
					t.Error(said)
				}
				if bare := with(option+"=7", "-h"); strings.Contains(nonsense.stderr, "duration") && bare.code != exitOK {
					bare.wantMistake(t, code, "must have a unit")
					durations++
				}
			}
		})
	}
	if durations == 0 {
		t.Error("the sweep found no option that takes a duration")
	}
}

func TestMistakesSayWhatToDo(t *testing.T) {
	for args, reason := range map[string]string{
		"fly":                          `playground: unknown command "fly"` + "\n",
		"hnut":                         "did you mean hunt?",
		"lab":                          "specify a command: check, install or remove",
		"lesson chekc -moves 1":        `unknown command "chekc"; did you mean check?`,
		"lesson -lang zh check":        "put the command before its options",
		"export pdf":                   `unknown command "pdf"; use figure, site or scorm`,
		"build raft.js":                "use check",
		"data -data here backup":       "put backup before the options",
		"lti -data here":               "specify a command: restored or rotate-key",
		"lab install here there":       "expected one directory",
		"hunt":                         "specify the rule",
		"hunt -formt x":                "unknown option -formt\n",
		"hunt -output x":               "did you mean -out?",
		"serve --loglevel=debug":       "did you mean -log-level?",
		"serve -proxies x":             "did you mean -trusted-proxies?",
		"serve -max 1":                 "unknown option -max\n",
		"-port=9000":                   "did you mean -addr?",
		"serve -data":                  "-data needs a value",
		"run -until 5":                 `-until is "5", but must have a unit`,
		"run -until soon":              "must be a duration such as",
		"run -seed -1":                 "must be a whole number of at least 0",
		"run -servers 1.5":             "must be a whole number",
		"run -heartbeats=yes":          "must be true or false",
		"attach -loss 5%":              "must be a number",
		"trace run.ndjson -chek":       "did you mean -check?",
		"lesson verify a.json -format": "put options before the files",
	} {
		t.Run(args, func(t *testing.T) { playground(t, nil, strings.Fields(args)...).wantMistake(t, exitUnusable, reason) })
	}
	playground(t, nil, "help", "hnut").wantMistake(t, exitOK, "did you mean hunt?")
}

func TestArgumentsThatLookLikeOptions(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, name := range []string{"-b.log", "-n"} {
		if err := os.WriteFile(name, nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for _, c := range []struct {
		where       placement
		args, words string
		n           string
	}{
		{beforeRest, "-n 3 -- prog -h --version -n 4", "prog -h --version -n 4", "3"},
		{beforeRest, "prog -- -h", "prog -- -h", ""},
		{beforeFiles, "-n --version - -b.log", "- -b.log", "--version"},
		{beforeFiles, "-- -h -n", "-h -n", ""},
		{anywhere, "a -n -h b", "a b", "-h"},
		{anywhere, "-- -a --n=3", "-a", "3"},
	} {
		flags := newFlags("test", "", io.Discard)
		n := flags.String("n", "", "")
		words, err := flags.parse(strings.Fields(c.args), c.where)
		if err != nil || strings.Join(words, " ") != c.words || *n != c.n {
			t.Errorf("%s: arguments %q, -n %q, error %v", c.args, words, *n, err)
		}
	}
}

func TestAttachSuggestsAnInterpreter(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("raft.py", []byte("print()\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, program := range []string{"./raft.py", "raft.py"} {
		playground(t, nil, "attach", "-check", "1s", "--", program).want(t, exitFailed, "playground attach -- python3 "+program)
	}
}
