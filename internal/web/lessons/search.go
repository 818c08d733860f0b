package lessons

import (
	"html"
	"regexp"
	"slices"
	"strings"

	"raftplayground/lesson"
	"raftplayground/web/i18n"
	"raftplayground/web/ui"
)

const (
	maxQueryBytes = 100 // the rest is ignored
	maxResults    = 20
)

// Ranks of search results, best first.
const (
	inTermName = iota
	inPageName
	inLessonTitle
	inStepTitle
	inPageText
	inLessonText
	inStepText
	inTermText
	ranks
)

var (
	tags       = regexp.MustCompile(`<[^>]*>`)
	separators = regexp.MustCompile(`[^\pL\pN]+`)
	// chinese finds the words of a text such as "etcd日志", which has no spaces.
	chinese = regexp.MustCompile(`\p{Han}+`)
)

// stopWords are dropped from a question such as "what is a quorum".
var stopWords = []string{"a", "an", "the", "is", "are", "what", "how", "why", "does", "do", "of", "in", "to", "i", "my", "can", "for", "and"}

// A query has one or more alternative phrasings. Each is a list of words that must all occur.
type query [][]string

// search returns the glossary terms, pages, lessons and steps that match a question, best first. place describes a
// lesson's position in the course.
func search(question string, all []*lesson.Lesson, p *i18n.Printer, place func(*lesson.Lesson) string) []ui.Found {
	q := parseQuery(strings.ToValidUTF8(question[:min(len(question), maxQueryBytes)], ""), p)
	if q == nil {
		return nil
	}
	var found [ranks][]ui.Found
	add := func(rank int, f ui.Found) { found[rank] = append(found[rank], f) }
	for _, t := range p.Glossary() {
		f := ui.Found{Term: t.ID, Title: t.Word, Text: t.Text}
		if q.matchesOne(termNames(t)...) {
			add(inTermName, f)
		} else if q.matches(t.Word, t.Text) {
			add(inTermText, f)
		}
	}
	// People search in either language, and a translation doesn't always use the word that they know.
	others := sitePages(all, p.Other())
	for i, page := range sitePages(all, p) {
		if other := others[i]; q.matches(page.Title, page.words, other.Title, other.words) {
			add(inPageName, page.Found)
		} else if q.matches(page.Title, page.words, page.Text, page.body, other.Title, other.words, other.Text, other.body) {
			add(inPageText, page.Found)
		}
	}
	for _, l := range all {
		text, other := l.Text(p.Lang()), l.Text(p.Other().Lang())
		result := ui.Found{Lesson: l.Name, Title: text.Title.Text, Text: text.Description.Text}
		if q.matchesOne(l.Keywords...) || q.matchesOne(result.Title, other.Title.Text) {
			result.Place = place(l)
			add(inLessonTitle, result)
		} else if q.matches(slices.Concat(lessonTexts(text), lessonTexts(other), l.Keywords)...) {
			result.Place = place(l)
			add(inLessonText, result)
		}
		for _, s := range l.Steps {
			step, translated := text.Steps[s.ID], other.Steps[s.ID]
			f := ui.Found{Lesson: l.Name, Step: s.ID, Title: step.Title.Text, Text: result.Title}
			if q.matchesOne(f.Title, translated.Title.Text) {
				add(inStepTitle, f)
			} else if q.matchesOne(stepText(step), stepText(translated)) {
				add(inStepText, f)
			}
		}
	}
	best := slices.Concat(found[:]...)
	return best[:min(len(best), maxResults)]
}

func lessonTexts(text *lesson.Text) []string {
	return append([]string{text.Title.Text, text.Description.Text, text.Intro}, text.Summary...)
}

func stepText(step *lesson.StepText) string {
	texts := []string{step.Title.Text, step.Body}
	for _, part := range step.Parts {
		texts = append(texts, part.Heading.Text, part.Body)
	}
	return strings.Join(texts, "\n")
}

// parseQuery returns nil if the question has no words. If the question is a glossary term, in either language or in
// another form such as a plural, the query also matches the term's canonical name in both languages.
func parseQuery(question string, p *i18n.Printer) query {
	words := tokenize(question)
	if content := slices.DeleteFunc(slices.Clone(words), func(w string) bool { return slices.Contains(stopWords, w) }); len(content) > 0 {
		words = content
	}
	if len(words) == 0 {
		return nil
	}
	q := query{words}
	joined := strings.Join(words, "")
	translated := p.Other().Glossary()
	for i, t := range p.Glossary() {
		if slices.ContainsFunc(append(termNames(t), translated[i].Forms...), func(name string) bool { return strings.Join(tokenize(name), "") == joined }) {
			q = append(q, tokenize(t.Word), tokenize(t.Other))
		}
	}
	return q
}

func termNames(t i18n.Term) []string { return append([]string{t.Word, t.Other}, t.Forms...) }

func tokenize(text string) []string {
	return strings.Fields(separators.ReplaceAllString(chinese.ReplaceAllString(strings.ToLower(text), " $0 "), " "))
}

// matches reports whether the texts, which may be HTML, together contain all the words of one phrasing.
func (q query) matches(texts ...string) bool {
	text := strings.ToLower(html.UnescapeString(tags.ReplaceAllString(strings.Join(texts, "\n"), "")))
	return slices.ContainsFunc(q, func(words []string) bool {
		return !slices.ContainsFunc(words, func(word string) bool { return !hasWordPrefix(text, singular(word)) })
	})
}

// singular drops the s of what may be a plural. Words match by their start, so the plural is still found.
func singular(word string) string {
	if len(word) <= len("its") || strings.HasSuffix(word, "ss") {
		return word
	}
	return strings.TrimSuffix(word, "s")
}

// matchesOne reports whether any one of the texts matches by itself.
func (q query) matchesOne(texts ...string) bool {
	return slices.ContainsFunc(texts, func(text string) bool { return q.matches(text) })
}

// hasWordPrefix reports whether a word in text starts with word, so "lease" doesn't match "please". Chinese has no
// spaces, so it matches anywhere.
func hasWordPrefix(text, word string) bool {
	for from := 0; ; {
		i := strings.Index(text[from:], word)
		if i < 0 {
			return false
		}
		from += i
		if from == 0 || !isLatin(text[from-1]) || !isLatin(word[0]) {
			return true
		}
		from++
	}
}

func isLatin(b byte) bool { return b >= 'a' && b <= 'z' }
