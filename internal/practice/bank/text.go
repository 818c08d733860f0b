package bank

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"raftplayground/internal/practice"
	"raftplayground/web/i18n"
)

// Text returns an exercise with its answer as plain text for a terminal.
func Text(e *practice.Exercise, p *i18n.Printer) (string, error) {
	blocks := []string{p.T("exercise.print.heading", i18n.A("kind", e.Kind), i18n.A("level", e.Level), i18n.A("seed", e.Seed))}
	for _, t := range e.Turns {
		mark, err := t.Solution()
		if err != nil {
			return "", err
		}
		q := t.Question
		blocks = append(blocks, q.Title+"\n"+q.Prompt, indented(textOf(q.Data, p)))
		if before, ok := q.Labels["before"]; ok {
			blocks = append(blocks, indented(p.T("exercise.print.change", i18n.A("before", before), i18n.A("after", q.Labels["after"]))))
		}
		for _, f := range q.Fields {
			lines := []string{f.Label}
			for _, o := range f.Options {
				lines = append(lines, "  ( ) "+o.Label)
			}
			blocks = append(blocks, strings.Join(lines, "\n"))
		}
		answer := p.T("exercise.print.answer", i18n.A("answer", answerText(t, p)))
		blocks = append(blocks, strings.TrimSpace(answer+"\n"+mark.Reason+"\n"+mark.Rule))
	}
	return strings.Join(slices.DeleteFunc(blocks, func(b string) bool { return b == "" }), "\n\n") + "\n", nil
}

// answerText names the right option of each field, followed by the part of the answer that is given in the picture.
func answerText(t practice.Turn, p *i18n.Printer) string {
	var parts []string
	var picked map[string]any
	if raw, err := json.Marshal(t.Answer); err == nil && json.Unmarshal(raw, &picked) == nil {
		for _, f := range t.Question.Fields {
			for _, o := range f.Options {
				if picked[f.Name] == o.ID {
					parts = append(parts, o.Label)
					delete(picked, f.Name)
				}
			}
		}
	}
	if _, ok := t.Answer.(practice.Printable); ok || len(parts) == 0 {
		parts = append(parts, textOf(t.Answer, p))
	} else if len(picked) > 0 {
		parts = append(parts, textOf(picked, p))
	}
	return strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), " · ")
}

func textOf(value any, p *i18n.Printer) string {
	switch v := value.(type) {
	case practice.Printable:
		return v.Text(p)
	case []string:
		return p.List(v)
	}
	raw, err := json.Marshal(value)
	if err != nil {
		return fmt.Sprint(value)
	}
	return string(raw)
}

func indented(text string) (out string) {
	for line := range strings.Lines(text) {
		out += strings.TrimRight("  "+line, " \n") + "\n"
	}
	return strings.TrimSuffix(out, "\n")
}
