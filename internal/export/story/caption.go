package story

import (
	"slices"
	"strings"

	"raftplayground/internal/clusterfacts"
	"raftplayground/raft"
	"raftplayground/raft/sim"
	"raftplayground/web/i18n"
)

// summary is what a still says about a chapter without a caption. The card is a script, so it can't be quoted.
type summary struct {
	first, last string // the sentences of the chapter's actions
	outcome     string
	// timedOut are the servers of the last action, if that forced them to time out. No single one of them causes what follows.
	timedOut   []string
	timedOutAt raft.Micros
}

// sentenceCost is the cost of finding and filling in an event's sentence.
const sentenceCost = 100

func (r *recorder) summarize(e *sim.Event) {
	s := &r.summary
	sentence := func() string {
		r.meter.Spend(sentenceCost)
		text, _ := r.words.Sentence(e)
		return text
	}
	switch {
	case e.Action != nil:
		isTimeout := e.Action.Do == sim.DoTimeout
		if !isTimeout || e.At != s.timedOutAt {
			s.timedOut = nil
		}
		if isTimeout && !slices.Contains(s.timedOut, e.Server.String()) {
			s.timedOut, s.timedOutAt = append(s.timedOut, e.Server.String()), e.At
		}
		s.outcome = ""
		if len(s.timedOut) > 1 {
			s.last = r.words.T("ui.picture.timedOutTogether", i18n.A("servers", s.timedOut))
			return
		}
		if s.first == "" {
			s.first = s.last
		}
		s.last = sentence()
	case isOutcome(e):
		s.outcome = sentence()
	}
}

// caption returns the first and the last action of the chapter that has just been played, and its outcome.
func (r *recorder) caption() (actions, outcome string) {
	s := r.summary
	if rivals := clusterfacts.SplitVote(r.cluster); rivals != nil {
		var names []string
		for _, id := range rivals {
			names = append(names, id.String())
		}
		s.outcome = r.words.T("ui.picture.splitVote", i18n.A("servers", names))
	}
	return strings.TrimSpace(s.first + " " + s.last), s.outcome
}
