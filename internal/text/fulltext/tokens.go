package fulltext

import (
	"regexp"
	"strings"
	"unicode"

	"github.com/kljensen/snowball/english"
	"golang.org/x/text/width"
)

// A token is a term and the bytes of the text that it stands for.
type token struct {
	term       string
	start, end int
	kind       tokenKind
}

type tokenKind int

const (
	word      tokenKind = iota // an English word, or two Chinese characters
	phrase                     // two adjacent words, joined so that "commit index" matches "commitIndex"
	character                  // one Chinese character of a longer run
)

// fillers make a text a question without saying what it is about. Snowball's stop words cover the rest of English.
var fillers = regexp.MustCompile(`(?i)\b(can't|cannot|won't|\w+n['’]t|would|could|happens?|means?|explain|please|vs|versus|difference)\b|` +
	`为什么|为何|为啥|什么意思|有什么用|作用|区别|什么时候|是什么|什么是|有什么|什么|怎么办|怎么样|怎么|会怎样|怎样|如何|是不是|会不会|能不能|有没有|是否|可以|` +
	`有哪些|哪些|哪里|多少|请问|[讲说]一下|一下|一个|一般|应该|到底|如果|[的了吗呢吧啊啥我是]`)

// cardinals lets "a fourth server" find "four servers". "First" and "second" are rarely about a count.
var cardinals = map[string]string{
	"third": "three", "fourth": "four", "fifth": "five", "sixth": "six", "seventh": "seven", "eighth": "eight", "ninth": "nine",
}

// A stemmer caches stems, because stemming is most of the work of indexing.
type stemmer map[string]string

func (s stemmer) stem(lower string) string {
	if number, ok := cardinals[lower]; ok {
		lower = number
	}
	stem, ok := s[lower]
	if !ok {
		// Snowball keeps the e of "vote" but not that of "prevote", which must equal the phrase "pre-vote".
		stem = english.Stem(lower, true)
		if len(stem) > len("use") {
			stem = strings.TrimSuffix(stem, "e")
		}
		s[lower] = stem
	}
	return stem
}

func isHan(r rune) bool { return r > unicode.MaxLatin1 && unicode.Is(unicode.Han, r) }

func isWordRune(r rune) bool { return (unicode.IsLetter(r) || unicode.IsDigit(r)) && !isHan(r) }

func fold(text string) string { return strings.ToLower(width.Fold.String(text)) }

// tokens splits a text into stems and pairs of Chinese characters, without stop words.
func (s stemmer) tokens(text string) (all []token) {
	var previous token // the last word, not stemmed
	next := 0
	for start, r := range text {
		if start < next {
			continue
		}
		if isHan(r) {
			next = len(text) - len(strings.TrimLeftFunc(text[start:], isHan))
			all = appendChinese(all, text, start, next)
		} else if isWordRune(r) {
			next = len(text) - len(strings.TrimLeftFunc(text[start:], isWordRune))
			lower, gap := fold(text[start:next]), text[previous.end:start]
			isStop := english.IsStopWord(lower)
			if !isStop {
				all = append(all, token{s.stem(lower), start, next, word})
			}
			formsPhrase := gap == " " && !english.IsStopWord(previous.term) && (!isStop || particles[lower])
			if previous.term != "" && (gap == "-" || formsPhrase) {
				all = append(all, token{previous.term + s.stem(lower), previous.start, next, phrase})
			}
			previous = token{term: lower, start: start, end: next}
		}
	}
	return all
}

// particles are stop words that change the meaning of the word before them, as in "step down".
var particles = map[string]bool{"up": true, "down": true, "out": true, "off": true, "over": true, "once": true}

func appendChinese(all []token, text string, start, end int) []token {
	previous := -1
	for i, r := range text[start:end] {
		from, to := start+i, start+i+len(string(r))
		all = append(all, token{text[from:to], from, to, character})
		if previous >= 0 {
			all = append(all, token{text[previous:to], previous, to, word})
		}
		previous = from
	}
	return all
}

// Key reduces a name or a question to what it is about, so that "What is a quorum?" and "quorums" have the same key.
func Key(text string) string {
	var key strings.Builder
	for _, t := range (stemmer{}).tokens(fillers.ReplaceAllString(text, ",")) {
		if t.kind == character || t.kind == word && !strings.ContainsFunc(t.term, isHan) {
			key.WriteString(t.term)
		}
	}
	return key.String()
}

// A Span is a part of a text that either matches a query or doesn't.
type Span struct {
	Text    string
	Matches bool
}

// Highlight splits a text at the words that match terms, which come from Query.Terms.
func Highlight(text, terms string) (spans []Span) {
	matches := make([]bool, len(text))
	for _, t := range (stemmer{}).tokens(text) {
		if strings.Contains(" "+terms+" ", " "+t.term+" ") {
			for i := t.start; i < t.end; i++ {
				matches[i] = true
			}
		}
	}
	start := 0
	for i := range matches {
		if i+1 == len(text) || matches[i+1] != matches[i] {
			spans = append(spans, Span{text[start : i+1], matches[i]})
			start = i + 1
		}
	}
	return spans
}
