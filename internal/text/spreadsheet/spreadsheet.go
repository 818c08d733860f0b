// Package spreadsheet writes tables with untrusted text as CSV that spreadsheets open correctly and safely, and reads the files
// that spreadsheets save.
package spreadsheet

import (
	"encoding/csv"
	"fmt"
	"io"
	"iter"
	"regexp"
	"slices"
	"strings"
	"time"

	"golang.org/x/text/language"
	"golang.org/x/text/message"
	"golang.org/x/text/number"
)

// The byte-order mark tells Excel that the file is UTF-8.
const byteOrderMark = "\ufeff"

// Key is a cell that another program looks up, such as the student ID 007. Unlike a string, it is escaped only if it could be
// interpreted as a formula.
type Key string

// Write writes rows as CSV (RFC 4180). A cell is a string, a Key, an int or a time.Time. Strings are escaped so that spreadsheets
// treat them as text: see Text. For the separator comma see CommaOf.
func Write(w io.Writer, comma rune, rows [][]any) error {
	return WriteSeq(w, comma, slices.Values(rows))
}

// maxRemembered bounds the escaped texts that WriteSeq reuses.
const maxRemembered = 10_000

// WriteSeq is Write for a table that is too large to hold in memory. The sequence may reuse its slice.
func WriteSeq(w io.Writer, comma rune, rows iter.Seq[[]any]) error {
	if _, err := io.WriteString(w, byteOrderMark); err != nil {
		return err
	}
	out := csv.NewWriter(w)
	out.Comma, out.UseCRLF = comma, true
	escaped := map[string]string{} // escaping is slow, and a large table repeats a few texts
	var cells []string
	for row := range rows {
		cells = slices.Grow(cells[:0], len(row))[:len(row)]
		for i, cell := range row {
			switch cell := cell.(type) {
			case time.Time:
				cells[i] = cell.Format("2006-01-02 15:04")
			case int:
				cells[i] = fmt.Sprint(cell)
			case float64: // spreadsheets that separate cells with a semicolon expect a decimal comma
				cells[i] = fmt.Sprint(cell)
				if comma == ';' {
					cells[i] = strings.Replace(cells[i], ".", ",", 1)
				}
			case Key:
				cells[i] = escapeFormula(string(cell))
			case string:
				text, known := escaped[cell]
				if !known {
					text = Text(cell)
					if len(escaped) < maxRemembered {
						escaped[cell] = text
					}
				}
				cells[i] = text
			default:
				cells[i] = Text(fmt.Sprint(cell))
			}
		}
		if err := out.Write(cells); err != nil {
			return err
		}
	}
	out.Flush()
	return out.Error()
}

var (
	// formula matches the start of what a spreadsheet may interpret as a formula: these characters, including their full-width
	// and small forms, at the beginning of a cell. It also matches after other separators and quotes, for programs that split the
	// cells differently.
	formula = regexp.MustCompile(`(^|[,;|"'\t\r\n])([\s\p{Z}\p{Cf}]*)([=+\-@\x{2212}\x{FF1D}\x{FF0B}\x{FF0D}\x{FF20}\x{FE66}\x{FE62}\x{FE63}\x{FE6B}])`)
	// plain matches numbers that spreadsheets do not change.
	plain = regexp.MustCompile(`^(0|[1-9][0-9]{0,10})$`)
	// converted matches texts that spreadsheets would convert to a number, a date or a time: 007, 2/3, 1-2, 9:30, 1e5, 3 May, Mar
	// 1.
	converted = regexp.MustCompile(`(?i)^\s*([0-9][0-9\s.,:/\-]*(e\+?[0-9]+|[ap]m?)?|[0-9]{1,4}[\s.\-/]*` + month + `([\s.\-/]*[0-9]{1,4})?|` + month + `[\s.,\-/]*[0-9]{1,4}([\s,\-/]+[0-9]{1,4})?)\s*$`)
)

const month = `(jan(uary)?|feb(ruary)?|mar(ch)?|apr(il)?|may|june?|july?|aug(ust)?|sept?(ember)?|oct(ober)?|nov(ember)?|dec(ember)?)`

// Text prefixes a text with an apostrophe if a spreadsheet could interpret it as something else: '-Ann, '2/3.
func Text(text string) string {
	if converted.MatchString(text) && !plain.MatchString(text) {
		return "'" + text
	}
	return escapeFormula(text)
}

func escapeFormula(text string) string { return formula.ReplaceAllString(text, "$1$2'$3") }

// CommaOf returns the separator that spreadsheets expect for the languages in an Accept-Language header: a semicolon if the
// decimal separator is a comma.
func CommaOf(accepted string) rune {
	tags, _, err := language.ParseAcceptLanguage(accepted)
	if err != nil || len(tags) == 0 {
		return ','
	}
	region, _ := tags[0].Region()
	half := message.NewPrinter(tags[0]).Sprint(number.Decimal(0.5))
	if !strings.Contains(half, ".") || region.String() == "CH" {
		return ';'
	}
	return ','
}
