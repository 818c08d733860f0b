package lesson

import (
	_ "embed"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"raftplayground/raft/check"
	"raftplayground/raft/sim"
)

var (
	//go:embed testdata/draft/lesson.yaml
	draftYAML string
	//go:embed testdata/draft/en.md
	draftText string
)

// draft loads and checks a valid lesson after replacing pairs of strings in its files. It returns the problems as text.
func draft(edits ...string) (*Lesson, string) {
	edit := strings.NewReplacer(edits...)
	l, err := Load(fstest.MapFS{
		"draft/lesson.yaml":  {Data: []byte(edit.Replace(draftYAML))},
		"draft/en.md":        {Data: []byte(edit.Replace(draftText))},
		"draft/img/a b.svg":  {Data: []byte("<svg/>")},
		"outside/secret.png": {Data: []byte("x")},
	}, "draft", Options{})
	if err != nil {
		return nil, err.Error()
	}
	warnings := l.Warnings("draft")
	for i := range warnings {
		warnings[i].Reason = "warning: " + warnings[i].Reason
	}
	return l, slices.Concat(l.Check("draft"), warnings).Error()
}

func TestAuthoringMistakes(t *testing.T) {
	const condition, control = `event.to == "leader"`, "**Split the network**"
	for _, tc := range []struct{ old, new, want string }{
		{condition, condition, ""},
		{condition, `event.to == "Leader"`, `did you mean "leader"`},
		{condition, `event.reason == "counted"`, `event.reason is never "counted"`},
		{condition, `"s3" != event.server`, `did you mean "S3"`},
		{condition, `leader() not in ["S1", "S6"]`, `never "S6"`},
		{condition, `any(servers, .role == "master")`, `never "master"`},
		{condition, `reaches("S1", "n2")`, `never "n2"`},
		{condition, `reached("won")`, `never "won"`},
		{condition, `event.kind == "commit"`, `never "commit"`},
		{"Press", `$\frac{n}{2$`, `en.md:7: warning: formula $\frac{n}{2$: { is never closed; add }`},
		{"Press", `$n^2}$`, "} has nothing to close"},
		{"Press", `$\left( n$`, `\left is never closed; add \right`},
		{"Press", `$$\begin{cases} a \end{matrix}$$`, `close it with \end{cases} first`},
		{"Press", `$\left\{ a \leftarrow [0, 1) \right. \begin{cases} {b} \\{c} \end{cases}$`, ""},
		{control, "![Map](missing.png)", "no readable file"},
		{control, "![Map](../outside/secret.png)", "save the image in the lesson's folder"},
		{control, "![Map](https://example.com/a.png)", "save the image in the lesson's folder"},
		{control, "![Map](lesson.yaml)", "use a PNG"},
		{control, "![](img/a%20b.svg)", "describe the image"},
		{"steps:", "after: nowhere\nsteps:", `no lesson "nowhere"`},
		{"    goals:", "    ask: [{id: a}, {id: b}]\n    goals:", "mark exactly one"},
	} {
		if _, got := draft(tc.old, tc.new); !strings.Contains(got, tc.want) || tc.want == "" && got != "" {
			t.Errorf("%s: got %q, want %q", tc.new, got, tc.want)
		}
	}
}

func TestAnUnknownVersionCausesNoProblemsInTheText(t *testing.T) {
	const card = "{#elected}\n\n#### A card's heading"
	for _, tc := range []struct{ version, want string }{
		{"version: 2\nkeywords: [-]", "invalid YAML"},
		{"version: 3", "3 is not supported"},
		{"version: two", "version"},
		{"", "version is missing"},
	} {
		_, problems := draft("version: 1", tc.version, "{#elected}", card)
		if !strings.Contains(problems, tc.want) || strings.Contains(problems, "en.md") {
			t.Errorf("with %q, want only %q, got:\n%s", tc.version, tc.want, problems)
		}
	}
	_, problems := draft("version: 1", "version: 1\nkeyword: []", "{#elected}", card)
	if !strings.Contains(problems, "keyword") || !strings.Contains(problems, "only heading levels 1 to 3") {
		t.Errorf("with a known version, want the problems of both files, got:\n%s", problems)
	}
}

func TestAnImagesDescriptionKeepsItsCode(t *testing.T) {
	l, problems := draft("Press", "![The `commitIndex` of *S1*, `a*b*c` & `\"<x>\"`](img/a%20b.svg) Press")
	if problems != "" {
		t.Fatal(problems)
	}
	body := l.Text("en").Steps["split"].Body
	if want := `alt="The commitIndex of S1, a*b*c &amp; &quot;&lt;x&gt;&quot;"`; !strings.Contains(body, want) {
		t.Errorf("want %s in %s", want, body)
	}
}

func TestLaterChecksAreWarningsInVersion1(t *testing.T) {
	l, _ := draft(`event.to == "leader"`, `event.to == "leader" || event.to == "master"`, "Press", `$n^2}$`)
	if problems, warnings := l.Check("draft"), l.Warnings("draft"); problems != nil || len(warnings) != 2 {
		t.Errorf("version 1: problems %v, warnings %v", problems, warnings)
	}
	l.HasCards = true
	if problems := l.Check("draft").Error(); !strings.Contains(problems, "master") || l.Warnings("draft") != nil {
		t.Errorf("version 2: problems %v", problems)
	}
}

func TestFormulasAndImages(t *testing.T) {
	for source, want := range map[string]string{
		`$\lfloor n/2 \rfloor + 1$`:  `>⌊n/2⌋ + 1</pg-math>`,
		"$$\n\\frac{n+1}{2} < a\n$$": `data-display>(n+1)/2 &lt; a</pg-math>`,
		"It costs $5 or $10.":        "It costs $5 or $10.",
		"`$x$` and \\$y$":            "<code>$x$</code> and $y$",
		"![Map](img/a%20b.svg)":      `<img src="/lessons/draft/images/`,
	} {
		l, problems := draft("Press", source+"\n\nPress")
		if problems != "" {
			t.Fatalf("%s: %s", source, problems)
		}
		body := l.Text("en").Steps["split"].Body
		if !strings.Contains(body, want) || l.HasFormulas != strings.Contains(want, "pg-math") {
			t.Errorf("%s: got %s, want %s", source, body, want)
		}
	}
}

func TestOwnLessonFollowsTheOneItNames(t *testing.T) {
	l, _ := draft("steps:", "after: election\nsteps:")
	builtIn, err := listBuiltIn(Options{})
	if err != nil {
		t.Fatal(err)
	}
	all := merge(builtIn, []*Lesson{l})
	i := slices.IndexFunc(all, func(one Listing) bool { return one.Name == "draft" })
	if all[i-1].Name != "election" || l.Part != "elections" || len(all) != len(builtIn)+1 {
		t.Errorf("the lesson follows %s in part %q", all[i-1].Name, l.Part)
	}
}

// Every word that occurs in the built-in solutions must be one that conditions may use.
func TestVocabularyCoversRealEvents(t *testing.T) {
	all, _ := BuiltIn(Options{tested: true})
	servers, seen := vocabulary{words: numbered("S", sim.MaxServers)}, map[[3]any]bool{}
	observe := func(raw *sim.Event) {
		e := eventOf(raw)
		for _, f := range [][2]any{{"reason", e.Reason}, {"type", e.Type}, {"to", e.To}, {"timer", e.Timer}, {"property", e.Property}, {"rule", e.Rule}} {
			word, _ := f[1].(string)
			if key := [3]any{raw.Kind, f[0], word}; word != "" && !seen[key] {
				seen[key] = true
				if v, _ := eventVocabulary(f[0].(string), []sim.Kind{raw.Kind}, servers); !slices.Contains(v.words, word) {
					t.Errorf("%s events can have the %s %q", raw.Kind, f[0], word)
				}
			}
		}
	}
	for _, l := range all {
		for _, s := range l.Steps {
			_, runs, _ := l.Solve(s) // A lesson about a trace has none.
			for _, run := range runs {
				_, _ = run.Run(observe, check.All())
			}
		}
	}
	if len(seen) < 100 {
		t.Errorf("only %d words occurred", len(seen))
	}
}

func TestATimeThatLacksItsUnitHasAWarning(t *testing.T) {
	for _, c := range []struct{ old, new, want string }{
		{"until: 1s", "until: 400", "draft/lesson.yaml:4: until: 400 has no unit, so it means 400 microseconds; write 400ms"},
		{"at: 1ms", "at: 50", ":10: at: 50 has no unit"},
		{"config: {", "config: {clientTimeout: 2000, ", ":4: clientTimeout: 2000 has no unit"},
		{"until: 1s", "until: 1s, actions: [{at: 300, do: crash, server: S1}]", ":4: at: 300 has no unit"},
		{"until: 1s", "until: 1000", ":4: until: 1000 has no unit, so it means 1000 microseconds; write 1000ms"},
		{"until: 1s", "until: 5000", ":4: until: 5000 has no unit"},
		{"until: 1s", "until: 50000", ""},
		{"at: 1ms", "at: 1000", ""},
		{"until: 1s", "until: 400us", ""},
		{"at: 1ms", "at: 0", ""},
		{"config: {", "config: {latency: 500, jitter: 50, diskWrite: 20, ", ""},
	} {
		l, problems := draft(c.old, c.new)
		if l == nil {
			t.Fatalf("%s: %s", c.new, problems)
		}
		if got := l.Warnings("draft").Error(); (got == "") != (c.want == "") || !strings.Contains(got, c.want) {
			t.Errorf("%s: got %q, want %q", c.new, got, c.want)
		}
	}
}

func TestAConditionWithACommaBetweenBracesNeedsQuotes(t *testing.T) {
	const goal = "id: elected\n        on: [role]\n        if: 'event.to == \"leader\"'"
	for _, condition := range []string{`value("S1", "x") == "1"`, `count(servers, .up) == 2`, `event.to in ["leader", "candidate"]`} {
		for old, entry := range map[string]string{goal: "{id: elected, on: [role], if: %s}", "{wait: 2s}": "{until: %s, within: 2s}"} {
			_, problems := draft(old, fmt.Sprintf(entry, condition))
			if first, _, _ := strings.Cut(problems, "\n"); !strings.HasSuffix(first, quoteAdvice) {
				t.Errorf("%s in %s: %s", condition, entry, problems)
			}
			if l, problems := draft(old, fmt.Sprintf(entry, "'"+condition+"'")); l == nil {
				t.Errorf("%s in quotes: %s", condition, problems)
			}
		}
	}
}
