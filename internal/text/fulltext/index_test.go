package fulltext

import (
	"slices"
	"testing"
)

func TestBestMatchIsHighlighted(t *testing.T) {
	texts := []string{
		"Servers elect a leader.", "Four servers need three votes.", "The leader raises commitIndex.", "A leader takes snapshots.", "PreVote helps the leader.", "每个任期最多有一个领导者。",
	}
	var documents [][]Field
	for _, text := range texts {
		documents = append(documents, []Field{{text, 1}})
	}
	x := New(documents)
	for question, want := range map[string]string{
		"how are leaders elected in practice?": "Servers [elect] a [leader].",
		"commit index":                         "The leader raises [commitIndex].",
		"snap":                                 "A leader takes [snapshots].",
		"ＳＮＡＰＳＨＯＴ":                             "A leader takes [snapshots].",
		"pre-vote":                             "[PreVote] helps the leader.",
		"什么是领导者的任期":                            "每个[任期]最多有一个[领导者]。",
		"期":                                    "每个任[期]最多有一个领导者。",
		"a fourth server":                      "[Four] [servers] need three votes.",
		"shots":                                "",
		"期末领奖":                                 "",
		"what is the \xff":                     "",
	} {
		q, got := x.Parse(question), ""
		if scores := q.Scores(); slices.Max(scores) > 0 {
			for _, span := range Highlight(texts[slices.Index(scores, slices.Max(scores))], q.Terms()) {
				if span.Matches {
					span.Text = "[" + span.Text + "]"
				}
				got += span.Text
			}
		}
		if got != want {
			t.Errorf("%q finds %q, want %q", question, got, want)
		}
	}
}
