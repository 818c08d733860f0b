package buildcheck

import (
	"path"
	"regexp"
	"strings"

	"raftplayground/internal/text/textfile"
)

// The page has the same rules in static/src/build/class/students.ts. Both are tested with testdata/class.json.

var (
	header    = regexp.MustCompile(`(?m)^// Raft Playground API \d`)
	handler   = regexp.MustCompile(`\b(function\s+on[A-Z]\w*\s*\(|(const|let|var)\s+on[A-Z]\w*\s*=)`)
	codeStart = regexp.MustCompile(`^\s*(//|/\*|["']use strict|(function|const|let|var|class|export)\s)`)
	// studentPrefix matches the part of a name with which a course platform marks all of one student's files.
	studentPrefix = regexp.MustCompile(`^(.+_(?:assignsubmission|attempt))_|^([^_]+_(?:LATE_)?\d+)_(?:\d+_|text\.|link\.)`)
)

// IsCode tells a student's code from prose. Some platforms accept code only as .txt, so such a file's contents decide.
// Without contents, it counts as code.
func IsCode(name string, file []byte) bool {
	name = strings.ToLower(name)
	if extension := path.Ext(strings.TrimSuffix(name, ".txt")); extension == ".js" || extension == ".mjs" {
		return true
	}
	if path.Ext(name) != ".txt" {
		return false
	}
	if text, err := textfile.Decode(file); err == nil && len(file) > 0 {
		file = text
	}
	return file == nil || header.Match(file) || codeStart.Match(file) && handler.Match(file)
}

// Item is a file that was handed in, or a folder if its name ends with a slash.
type Item struct {
	Name   string
	IsCode bool
}

// WithoutCode returns the folder, or else the first file, of each student who handed in no code.
func WithoutCode(items []Item) []string { return withoutCode(items, "") }

type student struct {
	name    string
	items   []Item
	hasCode bool
}

func withoutCode(items []Item, folder string) (names []string) {
	students, hasLooseCode := studentsIn(items, folder)
	for _, s := range students {
		inner, _ := studentsIn(s.items, s.name+"/")
		withCode := 0
		for _, one := range inner {
			if one.hasCode {
				withCode++
			}
		}
		// A folder holds a class if it is the only one, or if several of its folders have code.
		if len(students) == 1 && !hasLooseCode || withCode > 1 {
			names = append(names, withoutCode(s.items, s.name+"/")...)
		} else if !s.hasCode {
			names = append(names, s.name)
		}
	}
	return names
}

func studentsIn(items []Item, folder string) (students []*student, hasLooseCode bool) {
	byKey := map[string]*student{}
	for _, item := range items {
		rest, isInside := strings.CutPrefix(item.Name, folder)
		first, _, isFolder := strings.Cut(rest, "/")
		key := first
		if prefix := studentPrefix.FindStringSubmatch(first); isInside && prefix != nil {
			key = prefix[1] + prefix[2]
		} else if !isInside || !isFolder {
			hasLooseCode = hasLooseCode || item.IsCode
			continue
		}
		if byKey[key] == nil {
			byKey[key] = &student{name: folder + first}
			students = append(students, byKey[key])
		}
		byKey[key].items = append(byKey[key].items, item)
		byKey[key].hasCode = byKey[key].hasCode || item.IsCode
	}
	return students, hasLooseCode
}
