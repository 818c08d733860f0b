package lesson

import (
	"regexp"
	"strings"
	"unicode"
)

// Estimated seconds that a learner spends, besides reading, on a prediction, a guided goal, an unaided goal, and a goal of a challenge.
const (
	toPredict      = 20
	toWatch        = 20
	toDo           = 60
	toFind         = 3 * toDo
	wordsPerMinute = 150
)

var markup = regexp.MustCompile(`<[^>]*>`)

// Minutes estimates how long a lesson takes one person, from its words, predictions and goals.
func (l *Lesson) Minutes() int {
	text := l.Text("en")
	words, seconds := wordsIn(text.Description.HTML+text.Intro), 0
	for _, s := range l.Steps {
		step := text.Steps[s.ID]
		words += wordsIn(step.Body)
		if len(s.Ask) > 0 {
			seconds += toPredict
		}
		if len(s.Ask) > 0 && l.Trace != nil { // the answer is to be found
			seconds += toDo
		}
		if takeaway := s.Takeaway(step); takeaway != nil {
			words += wordsIn(takeaway.Body)
			seconds += toWatch
		}
		each := toDo
		switch {
		case s.Stars != nil:
			each = toFind
		case l.cards && !s.Task && l.Trace == nil:
			each = toWatch
		}
		for _, g := range s.Goals {
			if !g.Hidden {
				words += wordsIn(step.Parts[g.ID].Body)
				seconds += each
			}
		}
	}
	return max(2, (words*60/wordsPerMinute+seconds+59)/60)
}

// wordsIn counts the words of a text in HTML. Two Chinese characters count as one.
func wordsIn(html string) int {
	plain, characters := markup.ReplaceAllString(html, ""), 0
	for _, r := range plain {
		if unicode.Is(unicode.Han, r) {
			characters++
		}
	}
	return len(strings.Fields(plain)) + characters/2
}
