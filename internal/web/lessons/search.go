package lessons

import (
	"cmp"
	"maps"
	"math"
	"regexp"
	"slices"
	"strings"
	"sync"

	"raftplayground/internal/text/fulltext"
	"raftplayground/lesson"
	"raftplayground/web/i18n"
	"raftplayground/web/ui"
)

const (
	maxQueryRunes = 100 // the rest is ignored
	maxResults    = 12
	// shortlist is how many of the best documents are ranked again by their best paragraph.
	shortlist = 40
	// termRank is the lowest place for the glossary's entry on the only term in a question.
	termRank = 3
	// minRarity leaves out the terms that over half of the documents use, such as "leader". It is on the scale of Query.Coverage.
	minRarity = math.Ln2
)

// Weights, compared with a word in a paragraph of the course. testdata/questions.txt measures their effect.
const (
	titleWeight     = 2
	contextWeight   = 0.5
	paragraphWeight = 0.5 // added for having the words together in one paragraph
	asideWeight     = 0.8
	setupWeight     = 0.7 // in choosing the paragraph to quote
)

// A document is something that search can find, in one language.
type document struct {
	ui.Found
	// paragraphs are what a result can quote. Among equal matches, the first is quoted.
	paragraphs []paragraph
	// keywords and context are matched, but never quoted.
	keywords, context string
	// isAside marks the lessons outside the course, which are about narrow cases.
	isAside bool
}

type paragraph struct {
	text   string
	anchor string // overrides the result's step
	// isSetup marks the description of a situation, which answers less than an explanation does.
	isSetup bool
}

// searchIndex has each document once, with the words of both languages, because questions mix them: "leader 挂了怎么办".
type searchIndex struct {
	lessons   []*lesson.Lesson
	documents map[string][]document // by language, in the same order
	text      *fulltext.Index
	named     map[string]int // documents by the fulltext.Key of a glossary term
}

// searchCache builds the index on the first search, and again after lessons have been reloaded.
type searchCache struct {
	mu    sync.Mutex
	index *searchIndex
}

func (c *searchCache) get(all []*lesson.Lesson, hosted bool) *searchIndex {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.index == nil || !slices.Equal(c.index.lessons, all) {
		c.index = newSearchIndex(all, hosted)
	}
	return c.index
}

// newSearchIndex leaves out the pages that need a shared server unless hosted is set.
func newSearchIndex(all []*lesson.Lesson, hosted bool) *searchIndex {
	x := &searchIndex{lessons: all, documents: map[string][]document{}, named: map[string]int{}}
	for _, lang := range []string{i18n.English, i18n.Chinese} {
		p := i18n.For(lang)
		var terms []document
		for i, t := range p.Glossary() {
			terms = append(terms, document{Found: ui.Found{Term: t.ID, Title: t.Word}, paragraphs: []paragraph{{text: t.Text}}, context: strings.Join(t.Forms, ",")})
			for _, form := range t.Forms {
				if _, taken := x.named[fulltext.Key(form)]; !taken {
					x.named[fulltext.Key(form)] = i
				}
			}
			x.named[fulltext.Key(t.Word)] = i
		}
		x.documents[lang] = slices.Concat(terms, pageDocuments(all, p, hosted), essayDocuments(p), lessonDocuments(all, p))
	}
	var fields [][]fulltext.Field
	for i, d := range x.documents[i18n.English] {
		fields = append(fields, append(d.fields(), x.documents[i18n.Chinese][i].fields()...))
	}
	x.text = fulltext.New(fields)
	return x
}

func (d document) fields() []fulltext.Field {
	fields := []fulltext.Field{{Text: d.Title + "\n" + d.keywords, Weight: titleWeight}, {Text: d.context, Weight: contextWeight}}
	for _, p := range d.paragraphs {
		fields = append(fields, fulltext.Field{Text: p.text, Weight: 1})
	}
	return fields
}

var (
	// Every page is about Raft and its nodes, so these words only favor the few pages that happen to use them.
	ubiquitous = regexp.MustCompile(`(?i)(^|[^\w-])raft\b ?(算法|协议|中)?|\bnodes?\b|个?节点`)
	// A student may type the code from the projector here.
	classCode = regexp.MustCompile(`^[A-Z\d]{3}[- ]?[A-Z\d]{3}$`)
)

// search returns the best results for a question, each with the paragraph that matches it best.
func (x *searchIndex) search(question string, p *i18n.Printer) (found []ui.Found) {
	if runes := []rune(question); len(runes) > maxQueryRunes {
		question = string(runes[:maxQueryRunes])
	}
	if rest := ubiquitous.ReplaceAllString(question, "$1,"); fulltext.Key(rest) != "" {
		question = rest
	}
	documents, translations := x.documents[i18n.English], x.documents[i18n.Chinese]
	if p.Lang() == i18n.Chinese { // p.Other would make an exported site download the other catalog
		documents, translations = translations, documents
	}
	q := x.text.Parse(question)
	scores := q.Scores()
	if i, ok := x.named[fulltext.Key(question)]; ok {
		scores[i] = 10 * slices.Max(scores)
	}
	var best []int
	for i, score := range scores {
		if score > 0 || q.Terms() == "" && documents[i].Path == joinPath && classCode.MatchString(question) {
			best = append(best, i)
		}
	}
	byScore := func(i, j int) int { return cmp.Compare(scores[j], scores[i]) }
	slices.SortStableFunc(best, byScore)
	term, place := -1, termRank
	if terms := x.termsIn(question); len(terms) > 0 {
		// A question with several terms is about how they relate, which a lesson answers better than a definition.
		term, place = terms[0], termRank+min(len(terms)-1, 1)
	}
	best = promote(best, term, shortlist)[:min(len(best), shortlist)]
	quotes := map[int]paragraph{}
	for _, i := range best {
		d, translation := documents[i], translations[i]
		quote, both := d.bestParagraph(q, translation)
		quotes[i] = quote
		scores[i] += paragraphWeight * q.Coverage(strings.Join([]string{both, d.Title, d.keywords, translation.Title, translation.keywords}, "\n"))
		if d.isAside {
			scores[i] *= asideWeight
		}
	}
	slices.SortStableFunc(best, byScore)
	for _, i := range promote(best, term, place)[:min(len(best), maxResults)] {
		f := documents[i].Found
		f.Text, f.Step, f.Matches = quotes[i].text, cmp.Or(quotes[i].anchor, f.Step), q.Terms()
		found = append(found, f)
	}
	return found
}

// termsIn returns the glossary's documents for the terms in a question, the rarest first.
func (x *searchIndex) termsIn(question string) []int {
	rarity := map[int]float64{}
	for _, key := range fulltext.KeysIn(question) {
		if i, ok := x.named[key]; ok {
			word := x.documents[i18n.English][i].Title
			rarity[i] = x.text.Parse(word).Coverage(word)
		}
	}
	maps.DeleteFunc(rarity, func(_ int, r float64) bool { return r < minRarity })
	return slices.SortedFunc(maps.Keys(rarity), func(i, j int) int { return cmp.Or(cmp.Compare(rarity[j], rarity[i]), i-j) })
}

// promote moves a document up to a place, counted from 1, if it is ranked lower.
func promote(ranked []int, document, place int) []int {
	if i := slices.Index(ranked, document); i >= place {
		return slices.Insert(slices.Delete(ranked, i, i+1), place-1, document)
	}
	return ranked
}

// bestParagraph returns the paragraph that has the most of the query, and its text in both languages.
func (d document) bestParagraph(q *fulltext.Query, translation document) (best paragraph, both string) {
	most := -1.0
	for i, p := range d.paragraphs {
		text := p.text
		if len(translation.paragraphs) == len(d.paragraphs) {
			text += "\n" + translation.paragraphs[i].text
		}
		score := q.Coverage(text)
		if p.isSetup {
			score *= setupWeight
		}
		if score > most {
			best, both, most = p, text, score
		}
	}
	return best, both
}
