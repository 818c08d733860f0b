// Package usertext makes text that people typed safe to display: on one line, without control characters and without characters that
// change the direction of the following text.
package usertext

import (
	"strings"
	"unicode"
)

// Line returns the text on one line, shortened to a maximum number of characters.
func Line(text string, most int) string {
	text = strings.Map(func(r rune) rune {
		switch {
		case r == '\t' || r == '\n':
			return ' '
		case r == unicode.ReplacementChar, unicode.IsControl(r), unicode.In(r, unicode.Zl, unicode.Zp):
			return -1
		case r == '\u061c', r == '\u200e', r == '\u200f', r >= '\u202a' && r <= '\u202e', r >= '\u2066' && r <= '\u2069':
			return -1
		}
		return r
	}, text)
	text = strings.TrimSpace(text)
	if runes := []rune(text); len(runes) > most {
		text = strings.TrimSpace(string(runes[:most]))
	}
	return text
}
