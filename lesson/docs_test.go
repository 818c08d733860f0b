package lesson_test

import (
	"os"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"raftplayground/lesson"
)

// manual reads docs/guides/writing-lessons.md or its Chinese version.
func manual(t *testing.T, name string) string {
	t.Helper()
	raw, err := os.ReadFile("../docs/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return string(raw)
}

// The example in docs/guides/writing-lessons.md with all fields is a valid lesson.
func TestManualExample(t *testing.T) {
	_, reference, found := strings.Cut(manual(t, "guides/writing-lessons.md"), "\n## lesson.yaml\n")
	if !found {
		t.Fatal("docs/guides/writing-lessons.md has no section about lesson.yaml")
	}
	block := func(language string) []byte {
		_, rest, found := strings.Cut(reference, "```"+language+"\n")
		text, _, ended := strings.Cut(rest, "\n```")
		if !found || !ended {
			t.Fatalf("docs/guides/writing-lessons.md has no block of %s", language)
		}
		return []byte(text)
	}
	files := fstest.MapFS{
		"01-manual/lesson.yaml": {Data: block("yaml")}, "01-manual/en.md": {Data: block("markdown")}, "01-manual/zh.md": {Data: block("markdown")},
	}
	l, err := lesson.Load(files, "01-manual", lesson.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if problems := l.Check("01-manual"); problems != nil {
		t.Error(problems)
	}
}

// The complete example in the manuals is the sample lesson, which the tests of cmd/playground check.
func TestManualCompleteLesson(t *testing.T) {
	for _, doc := range []string{"guides/writing-lessons.md", "guides/writing-lessons.zh.md"} {
		text := manual(t, doc)
		for _, file := range []struct{ name, language string }{{"lesson.yaml", "yaml"}, {"en.md", "markdown"}, {"zh.md", "markdown"}} {
			raw, err := os.ReadFile("sample/01-two-copies/" + file.name)
			if err != nil {
				t.Fatal(err)
			}
			if !strings.Contains(text, "```"+file.language+"\n"+string(raw)+"```\n") {
				t.Errorf("docs/%s does not show lesson/sample/01-two-copies/%s as it is", doc, file.name)
			}
		}
	}
}

// The example of a lesson about a trace is the beginning of one.
func TestManualTraceLesson(t *testing.T) {
	raw, err := os.ReadFile("course/16-find-the-bug/lesson.yaml")
	if err != nil {
		t.Fatal(err)
	}
	begins, _, _ := strings.Cut(string(raw), "\n\n")
	if !strings.Contains(manual(t, "guides/writing-lessons.md"), "```yaml\n"+begins+"\n```\n") {
		t.Error("docs/guides/writing-lessons.md does not show how lesson/course/16-find-the-bug/lesson.yaml begins")
	}
}

// Both languages of the manual have the same headings and the same code.
func TestManualLanguagesMatch(t *testing.T) {
	type outline struct{ headings, code []string }
	read := func(name string) (o outline) {
		var block []string
		inside := false
		for line := range strings.Lines(manual(t, name)) {
			fence := strings.HasPrefix(line, "```")
			switch {
			case fence && inside:
				o.code = append(o.code, strings.Join(block, ""))
				block, inside = nil, false
			case fence || inside:
				block, inside = append(block, line), true
			case strings.HasPrefix(line, "#"):
				level, _, _ := strings.Cut(line, " ")
				o.headings = append(o.headings, level)
			case strings.HasPrefix(line, "    "):
				o.code = append(o.code, line)
			}
		}
		return o
	}
	en, zh := read("guides/writing-lessons.md"), read("guides/writing-lessons.zh.md")
	if !slices.Equal(en.headings, zh.headings) || len(en.headings) < 4 {
		t.Errorf("the headings are\n%q, and in Chinese\n%q", en.headings, zh.headings)
	}
	if len(en.code) != len(zh.code) || len(en.code) < 8 {
		t.Fatalf("%d pieces of code, and in Chinese %d", len(en.code), len(zh.code))
	}
	for i := range en.code {
		if en.code[i] != zh.code[i] {
			t.Errorf("this code is in English:\n%s\nand this in Chinese:\n%s", en.code[i], zh.code[i])
		}
	}
	if !strings.Contains(manual(t, "guides/writing-lessons.md"), "(writing-lessons.zh.md)") || !strings.Contains(manual(t, "guides/writing-lessons.zh.md"), "(writing-lessons.md)") {
		t.Error("the manuals do not link to each other")
	}
	readme, err := os.ReadFile("../docs/README.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, link := range []string{"(guides/writing-lessons.md)", "(guides/writing-lessons.zh.md)"} {
		if !strings.Contains(string(readme), link) {
			t.Errorf("docs/README.md has no link to %s", link)
		}
	}
}
