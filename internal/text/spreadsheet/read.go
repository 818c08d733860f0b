package spreadsheet

import (
	"bytes"
	"encoding/csv"
	"errors"
	"io"
	"regexp"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/simplifiedchinese"

	"raftplayground/internal/text/textfile"
)

// Errors of Read.
var (
	ErrFormat   = errors.New("the file is not a CSV, XLSX or ODS file")
	ErrEncoding = textfile.ErrEncoding
	ErrTooLarge = errors.New("the table is too large")
)

// Limits on the table that Read returns. Columns beyond maxColumns are ignored.
const (
	maxRows    = 20_000
	maxColumns = 100
)

// Row is a row with at least one cell that isn't empty. Number is its line or row number, starting at 1.
type Row struct {
	Number int
	Cells  []string
}

// Cell returns the text in a column, or "" if the row has no such column.
func (r Row) Cell(column int) string {
	if column < 0 || column >= len(r.Cells) {
		return ""
	}
	return r.Cells[column]
}

// Read reads a text file with commas, semicolons, tabs or bars between the cells, or the first sheet of an XLSX or ODS file.
//
// A list of Chinese names has too few common words to detect the GB18030 encoding. chinese are words that the caller expects in
// such a file, such as column headings.
func Read(raw []byte, chinese ...string) ([]Row, error) {
	if bytes.HasPrefix(raw, []byte("PK\x03\x04")) {
		return readWorkbook(raw)
	}
	if bytes.HasPrefix(raw, []byte("\xd0\xcf\x11\xe0")) || bytes.HasPrefix(raw, []byte("%PDF")) { // XLS, or an encrypted XLSX
		return nil, ErrFormat
	}
	text, err := decode(raw, chinese)
	if err != nil {
		return nil, err
	}
	if strings.ContainsRune(text, 0) {
		return nil, ErrFormat
	}
	if hint := separatorHint.FindStringSubmatch(text); hint != nil {
		comma, _ := utf8.DecodeRuneInString(hint[1])
		return split("\n"+text[len(hint[0]):], comma)
	}
	var best []Row
	for _, comma := range "\t;,|，；" {
		rows, err := split(text, comma)
		if err != nil {
			return nil, err
		}
		if best == nil || regularity(rows) > regularity(best) {
			best = rows
		}
	}
	return best, nil
}

// separatorHint matches the line with which a file tells Excel its separator.
var separatorHint = regexp.MustCompile(`^"?sep=([\t,;|])"?\n`)

func decode(raw []byte, chinese []string) (string, error) {
	if !utf8.Valid(raw) {
		text, err := simplifiedchinese.GB18030.NewDecoder().Bytes(raw)
		for _, word := range chinese {
			if err == nil && bytes.Contains(text, []byte(word)) && !bytes.ContainsRune(text, utf8.RuneError) {
				raw = text
				break
			}
		}
	}
	text, err := textfile.Decode(raw)
	return strings.TrimRight(string(text), "\x1a"), err // DOS programs end a file with Ctrl-Z
}

func split(text string, comma rune) ([]Row, error) {
	in := csv.NewReader(strings.NewReader(text))
	in.Comma, in.FieldsPerRecord, in.LazyQuotes = comma, -1, true
	in.TrimLeadingSpace = comma != '\t' // it would drop empty cells between tabs
	var rows table
	for {
		cells, err := in.Read()
		if errors.Is(err, io.EOF) {
			return rows, nil
		}
		if err != nil {
			return nil, ErrFormat
		}
		line, _ := in.FieldPos(0)
		if err := rows.add(line, cells); err != nil {
			return nil, err
		}
	}
}

// regularity scores a choice of separator: the right one gives most rows the same number of cells, and more than one.
func regularity(rows []Row) (score int) {
	count := map[int]int{}
	for _, row := range rows {
		if width := len(row.Cells); width > 1 {
			count[width]++
			score = max(score, count[width]*(maxColumns+1)+width)
		}
	}
	return score
}

// table collects the rows that aren't empty.
type table []Row

func (t *table) add(number int, cells []string) error {
	cells = cells[:min(len(cells), maxColumns)]
	empty := true
	for i, cell := range cells {
		cells[i] = strings.TrimSpace(cell)
		empty = empty && cells[i] == ""
	}
	if empty {
		return nil
	}
	if len(*t) == maxRows {
		return ErrTooLarge
	}
	*t = append(*t, Row{number, cells})
	return nil
}
