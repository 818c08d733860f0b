package lesson

import (
	"bytes"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"
	"sync"

	"raftplayground/learn/content"
)

// Listing is a lesson's place in the table of contents. It is known without parsing the lesson, so that a page about one lesson
// doesn't have to load all the others.
type Listing struct {
	Name      string
	Section   *Section // as in Lesson
	Practices string   // as in Lesson
	// Load returns the lesson, which is parsed on the first call.
	Load func() *Lesson

	files fs.FS // the folder of a built-in lesson
}

// IsOwn is Lesson.IsOwn, without parsing a built-in lesson.
func (l Listing) IsOwn() bool { return l.files == nil && l.Load().IsOwn() }

// Title returns the lesson's title in a language. A built-in lesson isn't parsed for that: a test compares the two results.
func (l Listing) Title(lang string) string {
	if l.files != nil {
		raw, _ := fs.ReadFile(l.files, lang+".md") // without it, Load finds another language
		first, _, _ := bytes.Cut(raw, []byte("\n"))
		if title, ok := bytes.CutPrefix(first, []byte("# ")); ok {
			return string(bytes.TrimSpace(title))
		}
	}
	return l.Load().Text(lang).Title.Text
}

// ListingsOf returns the listings of lessons that are already loaded.
func ListingsOf(all []*Lesson) []Listing {
	listings := make([]Listing, len(all))
	for i, l := range all {
		listings[i] = Listing{l.Name, l.Section, l.Practices, func() *Lesson { return l }, nil}
	}
	return listings
}

// listBuiltIn lists the lessons in the order of BuiltIn. Load panics if one is invalid: that is a broken build, which this package's
// tests catch.
func listBuiltIn(o Options) ([]Listing, error) {
	o.tested = true
	var all []Listing
	for i, name := range content.Sections {
		var in *Section
		if i > 0 {
			var problems Problems
			in, problems = loadSection(name, o)
			if problems != nil {
				return nil, problems
			}
		}
		files := section(name)
		folders, err := Folders(files)
		if err != nil {
			return nil, err
		}
		for _, folder := range folders {
			load := sync.OnceValue(func() *Lesson {
				l, err := Load(files, folder, o)
				if err != nil {
					panic(fmt.Errorf("loading a built-in lesson: %w", err))
				}
				l.Section = in
				l.useBuiltInSeeds()
				return l
			})
			own, err := fs.Sub(files, folder)
			if err != nil {
				return nil, err
			}
			all = append(all, Listing{folderNumber.ReplaceAllString(folder, ""), in, topLevelField(files, folder, "practices"), load, own})
		}
	}
	return all, nil
}

// topLevelField finds a field of a built-in lesson without parsing its YAML. A test compares the result with the parser's.
func topLevelField(files fs.FS, folder, name string) string {
	raw, _ := fs.ReadFile(files, path.Join(folder, "lesson.yaml")) // Load reports a missing file
	_, rest, _ := bytes.Cut(raw, []byte("\n"+name+":"))
	value, _, _ := bytes.Cut(rest, []byte("\n"))
	return string(bytes.TrimSpace(value))
}

// place checks a lesson's after field, and puts the lesson in the same part of the course as the lesson that it follows.
func (r *fileReader) place(l *Lesson, line int) {
	folders, _ := Folders(Course()) // Embedded directories can always be listed.
	names := withoutNumbers(folders)
	i := slices.Index(names, l.After)
	if i < 0 {
		r.report(line, "after: the course has no lesson %q; use one of %s", l.After, strings.Join(names, ", "))
		return
	}
	part := topLevelField(Course(), folders[i], "part")
	if l.Part != "" && l.Part != part {
		r.report(line, "after: %s is in the part %s, not %s; remove either part or after", l.After, part, l.Part)
	}
	l.Part = part
}

// merge inserts a teacher's lessons among the built-in ones, each after the lesson that it names or else at the end. A built-in
// lesson is left out if one of them has its name.
func merge(builtIn []Listing, own []*Lesson) (all []Listing) {
	after := func(name string) []Listing {
		return ListingsOf(slices.DeleteFunc(slices.Clone(own), func(l *Lesson) bool { return l.After != name }))
	}
	for _, listed := range builtIn {
		if !slices.ContainsFunc(own, func(l *Lesson) bool { return l.Name == listed.Name }) {
			all = append(all, listed)
		}
		all = append(all, after(listed.Name)...)
	}
	return append(all, after("")...)
}
