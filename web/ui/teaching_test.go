package ui

import (
	"encoding/json"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"raftplayground/internal/testkit/golden"
	"raftplayground/web/i18n"
)

// Teachers learn of each lesson what it teaches and what to discuss, in both languages, and of none that is not there.
func TestTeachersKnowEachLesson(t *testing.T) {
	all, problems := builtInLessons()
	if problems != nil {
		t.Fatal(problems)
	}
	known := make(map[string]bool)
	for _, l := range all {
		known[l.Name] = true
		for _, lang := range []string{i18n.English, i18n.Chinese} {
			if told := taughtOf(l, i18n.For(lang)); told.What == "" || told.Ask == "" || told.Minutes < 2 || told.Minutes > 60 {
				t.Errorf("%s, %s: %+v; its texts are in web/i18n/locales/%[2]s/teaching.json, or its description ends with a question", l.Path(), lang, told)
			}
		}
	}
	raw, err := os.ReadFile("../i18n/locales/en/teaching.json")
	if err != nil {
		t.Fatal(err)
	}
	var texts map[string]string
	if err := json.Unmarshal(raw, &texts); err != nil {
		t.Fatal(err)
	}
	for key := range texts {
		if name, ok := strings.CutPrefix(key, "teaching."); ok && !known[strings.TrimSuffix(name, ".ask")] {
			t.Errorf("%q is for a lesson that is not there", key)
		}
	}
}

var rows = regexp.MustCompile(`(?m)^\|---.*\n(\|.*\n)+`)

// The manual has the same tables of the course, the outages and the challenges. With -update they are written anew.
func TestManualListsLessons(t *testing.T) {
	all, problems := builtInLessons()
	if problems != nil {
		t.Fatal(problems)
	}
	for doc, lang := range map[string]string{"guides/teaching.md": i18n.English, "guides/teaching.zh.md": i18n.Chinese} {
		path := "../../docs/" + doc
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		sections := taughtIn(all, i18n.For(lang))
		tables := rows.FindAllIndex(text, -1)
		if len(tables) != 3 {
			t.Fatalf("%s has %d tables, want 3", doc, len(tables))
		}
		var want strings.Builder
		at := 0
		for i, table := range tables {
			want.Write(text[at:table[0]])
			want.WriteString("|---|---|---|---|\n")
			for n, l := range sections[i].Lessons {
				title := l.Title
				if i == 0 {
					title = fmt.Sprintf("%d. %s", n, title)
				}
				fmt.Fprintf(&want, "| %s | %d | %s | %s |\n", title, l.Minutes, l.What, l.Ask)
			}
			at = table[1]
		}
		want.Write(text[at:])
		golden.Compare(t, path, []byte(want.String()))
	}
}
