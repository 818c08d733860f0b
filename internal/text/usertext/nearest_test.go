package usertext

import "testing"

func TestNearest(t *testing.T) {
	names := []string{"commitOwnTerm", "commitMajority", "durableLog"}
	for word, want := range map[string]string{
		"commitOwnTerm": "commitOwnTerm", "commitownterm": "commitOwnTerm", "comitOwnTrem": "commitOwnTerm", "majority": "commitMajority",
		"durable": "durableLog", "": "", "zzz": "", "something else": "",
	} {
		if got := Nearest(word, names); got != want {
			t.Errorf("%q: %q, want %q", word, got, want)
		}
	}
}
