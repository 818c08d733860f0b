package usertext

import "testing"

func TestLine(t *testing.T) {
	for text, want := range map[string]string{
		"  Ann  ": "Ann", "安娜": "安娜", "Ann\nLi": "Ann Li", "A\x1b[31mnn": "A[31mnn", "Ann\u202e\u2067": "Ann", "Zoë 👩‍🔬": "Zoë 👩‍🔬",
		"\xffAnn": "Ann", "\u2028A\u2029nn": "Ann", "abcdefghijkl": "abcdefghij", "abcdefghi jkl": "abcdefghi", "": "",
		"A\u202enn\u0007\u2066<b>": "Ann<b>", "\u0000": "", "王王王王王王王王王王王": "王王王王王王王王王王",
	} {
		if got := Line(text, 10); got != want {
			t.Errorf("%q: %q, want %q", text, got, want)
		}
	}
}
