package picture

import (
	"slices"

	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// Logs draws every server's log at one moment, as the table by itself. broken are the rules that are turned off at some time
// of the run.
func Logs(cluster *sim.Cluster, broken raft.RuleSet, o Options) string {
	const widest, narrowest = 1100, 600
	state := cluster.State()
	o = o.in(cluster)
	s := newScene(&state, View{}, &o)
	t := s.logs(narrowest, widest, largeRow)
	t.draw(margin, margin)
	return s.framed(t.width+2*margin, t.height()+margin, cluster, broken, o.Words.T("ui.logs"), t.described())
}

// InlineLogs draws the logs for a page of the playground, in the colors of the page's theme. It has no counts and no footer.
func InlineLogs(state *sim.State, words Words) string {
	s := inlineScene(state, View{NoCounts: true}, words)
	t := s.logs(narrowTable, paperWidth, smallRow)
	t.draw(0, 0)
	height := t.height() - t.lineHeight()/2
	height += s.key(s.legendItems(), 0, height, t.width)
	return s.finish(t.width, height, s.o.Words.T("ui.logs"), t.described())
}

// logs lays out a table that is about the logs, so it grows with them and shows their terms.
func (s *scene) logs(narrowest, widest, row float64) *table {
	t := s.newTable(widest, row)
	terms := map[raft.Term]bool{}
	for _, server := range s.state.Servers {
		for _, e := range server.Log[max(0, len(server.Log)-recent):] {
			terms[e.Term] = true
		}
	}
	fits := func(style termStyle) bool {
		t.terms = style
		t.fit()
		return !slices.ContainsFunc(t.columns, func(c column) bool { return c.hides })
	}
	// A pattern of terms is better seen whole, as in Figure 7 of the paper.
	if len(terms) > 1 && !s.view.NoTerms && !fits(termsAll) && len(terms) > 2 && !fits(termsOnly) {
		fits(termsAll)
	}
	t.width = max(narrowest, t.nameWidth()+widthOfAll(t.columns)+t.valueWidth+4)
	return t
}
