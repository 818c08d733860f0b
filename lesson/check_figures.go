package lesson

import (
	"context"
	"errors"
	"fmt"
	"html"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftplayground/internal/draw/figures"
	"raftplayground/raft/sim"
)

// A FigureCard is a card of a step's solution that shows a figure.
type FigureCard struct {
	Kind CardKind
	// Goal is the goal or answer that the card belongs to. It is empty for the cards that open the step.
	Goal   string
	Figure string
	// Request draws the figure at the card's pause, once it has Words.
	Request figures.Request

	passage passage
}

// FigureCards returns the cards of a step that show a figure. A verdict appears once for each answer's text.
func (l *Lesson) FigureCards(s *Step, lang string) (all []FigureCard, err error) {
	if len(s.Figures.specs) == 0 {
		return nil, nil
	}
	err = l.eachPause(s, lang, func(card Card, goal string, p passage, run sim.Scenario, began Position) {
		if name := s.Figures.Of(p.html); name != "" && card.Plot == "" {
			request := figures.Request{Run: run, From: card.At, To: card.At, Began: began.At}
			all = append(all, FigureCard{Kind: card.Kind, Goal: goal, Figure: name, Request: request, passage: p})
		}
	})
	return all, err
}

// eachPause calls visit for each text that the player shows during a step's solution, with the run that leads to it.
func (l *Lesson) eachPause(s *Step, lang string, visit func(card Card, goal string, p passage, run sim.Scenario, began Position)) error {
	deck, err := l.Deck(s, lang)
	if err != nil {
		return err
	}
	run, err := l.Opening(s)
	if err != nil {
		return err
	}
	for _, card := range slices.Concat(deck.Cards, deck.Solution) {
		run.Until, run.Hash = card.At, ""
		if card.Kind != VerdictCard {
			visit(card, card.Goal, card.passage, run, deck.Start)
		} else {
			for _, choice := range s.Ask {
				for _, p := range l.Text(lang).Steps[s.ID].sections[choice.ID].passages {
					visit(card, choice.ID, p, run, deck.Start)
				}
			}
		}
		if card.Rewind != nil {
			run.Actions = run.Actions[:card.Rewind.Actions]
		}
		run.Actions = slices.Concat(run.Actions, card.Actions)
	}
	return nil
}

// checkPauses reports the pause conditions that a solution never meets.
func (l *Lesson) checkPauses(folder string) Problems {
	r := &fileReader{name: path.Join(folder, "lesson.yaml")}
	for _, s := range l.Steps {
		if _, err := l.script(s); errors.As(err, new(*pauseError)) {
			r.report(s.line, "%s", strings.TrimPrefix(err.Error(), "lesson "+l.Name+": "))
		}
	}
	return r.problems
}

// checkFigures draws each card's figure at the card's pause, and checks that it shows every "n of m" that the card states.
func (l *Lesson) checkFigures(folder string) (problems Problems) {
	for _, lang := range l.Languages() {
		r := &fileReader{name: path.Join(folder, l.texts[lang].file)}
		for _, s := range l.Steps {
			cards, _ := l.FigureCards(s, lang) // the other checks report a solution that fails
			for _, card := range cards {
				card.Request.Words = func(key string, _ map[string]any) string { return key }
				drawings, err := s.Figures.Named(card.Figure).Draw(context.Background(), card.Request)
				if err != nil {
					r.report(card.passage.line, "figure %s can't be drawn for this card: %v", card.Figure, err)
					continue
				}
				for _, count := range countsIn(card.passage.html) {
					if drawn := drawings[0].Counts; !slices.Contains(drawn, count) {
						r.report(card.passage.line, "this card says %d of %d, but figure %s shows %s when the card appears, at %d µs; pause at another event, or change the text",
							count.N, count.Of, card.Figure, listCounts(drawn), card.Request.To)
					}
				}
			}
		}
		problems = append(problems, r.problems...)
	}
	return problems
}

var (
	// partFirst matches "3 of 5", "3 of the 5" and "3/5", and wholeFirst matches "5 台服务器中有 3 台".
	partFirst  = regexp.MustCompile(`\b([0-9])(?: of (?:the |all |its )?|/)([1-9])\b`)
	wholeFirst = regexp.MustCompile(`\b([1-9]) ?[台个票名张][\p{Han}]{0,8}[中里][\p{Han}]{0,4} ?([0-9])\b`)
	labelAttr  = regexp.MustCompile(`data-label="([^"]*)"`)
)

// countsIn finds the counts that a card states in digits, in its text and in the labels of its pointers.
func countsIn(text string) (counts []figures.Count) {
	plain := plainText(text)
	for _, label := range labelAttr.FindAllStringSubmatch(text, -1) {
		plain += "\n" + html.UnescapeString(label[1])
	}
	add := func(part, whole string) {
		n, _ := strconv.Atoi(part)
		of, _ := strconv.Atoi(whole)
		counts = append(counts, figures.Count{N: n, Of: of})
	}
	for _, m := range partFirst.FindAllStringSubmatch(plain, -1) {
		add(m[1], m[2])
	}
	for _, m := range wholeFirst.FindAllStringSubmatch(plain, -1) {
		add(m[2], m[1])
	}
	return counts
}

func listCounts(counts []figures.Count) string {
	if len(counts) == 0 {
		return "no count"
	}
	words := make([]string, len(counts))
	for i, c := range counts {
		words[i] = fmt.Sprintf("%d of %d", c.N, c.Of)
	}
	return strings.Join(words, " and ")
}
