package textfile

import "strings"

// Plain returns a structured text, such as YAML or JSON, with the punctuation that a Chinese keyboard or a word processor has written as
// ASCII has it: "id：first" becomes "id: first". What stands in quotes keeps its own, unless inQuotes is set: then an expression in quotes
// is plain, too.
func Plain(raw []byte, inQuotes bool) []byte {
	var out strings.Builder
	text := []rune(string(raw))
	var closing string // the quotes that can end the string that r is in; empty outside of strings
	for i, r := range text {
		ends := closing != "" && strings.ContainsRune(closing, r) && (i == 0 || text[i-1] != '\\')
		switch {
		case ends:
			closing = ""
			out.WriteByte(plainQuote(r))
		case closing != "" && !inQuotes:
			out.WriteRune(r)
		case closing == "" && quotes[r] != "" && startsString(text, i):
			closing = quotes[r]
			out.WriteByte(plainQuote(r))
		default:
			plain := plainRune(r)
			out.WriteRune(plain)
			// A colon or a comma separates only before a space.
			becameSeparator := plain != r && (plain == ':' || plain == ',')
			lacksSpace := i+1 < len(text) && text[i+1] != ' ' && text[i+1] != '\n' && text[i+1] != '\r'
			if becameSeparator && lacksSpace {
				out.WriteByte(' ')
			}
		}
	}
	return []byte(out.String())
}

// quotes are the characters that begin a string, each with those that end it.
var quotes = map[rune]string{'"': `"`, '\'': `'`, '“': `”“"`, '”': `”"`, '„': `“”"`, '«': `»`, '「': `」`, '‘': `’‘'`, '’': `’'`}

// startsString reports whether a quote begins a string: an apostrophe within a word does not.
func startsString(text []rune, i int) bool {
	return i == 0 || strings.ContainsRune(" \t\n\r[{(,:，：【（!=", text[i-1])
}

func plainQuote(r rune) byte {
	if strings.ContainsRune(`'‘’`, r) {
		return '\''
	}
	return '"'
}

func plainRune(r rune) rune {
	switch {
	case r >= '！' && r <= '～': // the full-width forms of ASCII
		return r - '！' + '!'
	case r == '、':
		return ','
	case r == '【':
		return '['
	case r == '】':
		return ']'
	case r == '\u00a0', r == '\u3000':
		return ' '
	case r == '–', r == '—', r == '−':
		return '-'
	case quotes[r] != "", r == '»', r == '」':
		return rune(plainQuote(r))
	}
	return r
}
