package lesson

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"go.yaml.in/yaml/v4"

	"raftplayground/raft"
)

// fileReader reads a file of a lesson and collects its problems.
type fileReader struct {
	name     string
	source   []byte // the YAML that was parsed
	problems Problems
	warnings Problems
	tested   bool // see Options
	// hasVersion means that the file names a version that we support.
	hasVersion bool
}

func (r *fileReader) report(line int, format string, args ...any) {
	p := Problem{r.name, line, fmt.Sprintf(format, args...)}
	if n := len(r.problems); n == 0 || r.problems[n-1] != p { // an element has two tags, but is reported once
		r.problems = append(r.problems, p)
	}
}

// parse returns the root of the document; nil if it is not valid YAML.
func (r *fileReader) parse(raw []byte) *yaml.Node {
	r.source = raw
	var document yaml.Node
	if err := yaml.Unmarshal(raw, &document); err != nil {
		line, reason := ExplainYAML(raw, err)
		r.report(line, "%s", reason)
		return nil
	}
	if len(document.Content) == 0 {
		r.report(0, "the file is empty")
		return nil
	}
	return resolve(document.Content[0])
}

// resolve follows aliases.
func resolve(n *yaml.Node) *yaml.Node {
	for n.Kind == yaml.AliasNode {
		n = n.Alias
	}
	return n
}

// field is a key of a mapping with its value.
type field struct {
	name  string
	line  int
	value *yaml.Node
}

// fields returns the fields of a mapping in order. If known is not empty, it reports other keys.
func (r *fileReader) fields(n *yaml.Node, what string, known ...string) []field {
	if n.Kind != yaml.MappingNode {
		r.report(n.Line, "%s: expected fields with values, such as {id: first}", what)
		return nil
	}
	var all []field
	for i := 0; i+1 < len(n.Content); i += 2 {
		key, value := n.Content[i], resolve(n.Content[i+1])
		twice := slices.ContainsFunc(all, func(f field) bool { return f.name == key.Value })
		switch {
		case isRestOfCondition(n, key):
			r.report(key.Line, "%s: the comma before %q ends a condition between { and }; %s", what, key.Value, quoteAdvice)
		case twice:
			r.report(key.Line, "%s: duplicate field %q", what, key.Value)
		case len(known) > 0 && !slices.Contains(known, key.Value):
			r.report(key.Line, "%s: unknown field %q; valid fields are %s", what, key.Value, strings.Join(known, ", "))
		default:
			all = append(all, field{key.Value, key.Line, value})
		}
	}
	return all
}

func (r *fileReader) list(n *yaml.Node, what string) []*yaml.Node {
	if n.Kind != yaml.SequenceNode {
		r.report(n.Line, "%s: expected a list, such as [a, b]", what)
		return nil
	}
	all := make([]*yaml.Node, len(n.Content))
	for i, item := range n.Content {
		all[i] = resolve(item)
	}
	return all
}

func (r *fileReader) strings(n *yaml.Node, what string) (all []string) {
	for _, item := range r.list(n, what) {
		var text string
		if r.scalar(item, what, &text) {
			all = append(all, text)
		}
	}
	return all
}

// scalar decodes a scalar; into points to a string, bool, int or float64.
func (r *fileReader) scalar(n *yaml.Node, what string, into any) bool {
	if n.Kind != yaml.ScalarNode {
		r.report(n.Line, "%s: expected a single value", what)
		return false
	}
	err := n.Decode(into)
	if number, is := into.(*float64); err != nil && is && n.Style == 0 { // 0,05 is how much of the world writes it
		n.Value, n.Tag = strings.Replace(n.Value, ",", ".", 1), ""
		err = n.Decode(number)
	}
	if err != nil {
		r.report(n.Line, "%s: %q is not %s", what, n.Value, kindOf(into))
		return false
	}
	return true
}

// kindOf says what can be decoded into a value, for people who write no programs.
func kindOf(into any) string {
	switch into.(type) {
	case *bool:
		return "true or false"
	case *int:
		return "a whole number, such as 3"
	case *float64:
		return "a number, such as 0.05"
	}
	return "text"
}

var idPattern = regexp.MustCompile(`^[a-z0-9]+(-[a-z0-9]+)*$`)

const maxID = 64

func isID(s string) bool { return len(s) <= maxID && idPattern.MatchString(s) }

// id reads an id such as "first-vote".
func (r *fileReader) id(n *yaml.Node, what string) string {
	var id string
	if !r.scalar(n, what, &id) {
		return ""
	}
	if !isID(id) {
		r.report(n.Line, "%s: invalid id %q; use at most %d lowercase letters, digits and hyphens", what, id, maxID)
	}
	return id
}

// predicate reads an expression.
func (r *fileReader) predicate(n *yaml.Node, what string) *predicate {
	var source string
	if r.startsWithBang(n) {
		r.report(n.Line, "%s: %s", what, bangAdvice)
		return nil
	}
	if !r.scalar(n, what, &source) {
		return nil
	}
	if r.tested {
		return compiledLater(source)
	}
	p, err := compile(source)
	if err != nil {
		first := n.Line
		if n.Style&(yaml.LiteralStyle|yaml.FoldedStyle) != 0 {
			first++ // the text of a block scalar begins one line below
		}
		r.report(first+lineOf(err), "%s: %s", what, reasonOf(err))
		return nil
	}
	p.line = n.Line
	return p
}

// maxDuration bounds the time that an entry of a solution may take.
const maxDuration = time.Hour

// duration reads a duration such as 200ms.
func (r *fileReader) duration(n *yaml.Node, what string) raft.Micros {
	var text string
	if !r.scalar(n, what, &text) {
		return 0
	}
	d, err := time.ParseDuration(text)
	if err == nil && (d <= 0 || d > maxDuration) {
		err = errors.New("out of range")
	}
	if err != nil {
		r.report(n.Line, "%s: %q must be a duration such as 200ms or 5s, up to %v", what, text, maxDuration)
	}
	return raft.Micros(d.Microseconds())
}
