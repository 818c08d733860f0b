package spreadsheet

import (
	"archive/zip"
	"bytes"
	"cmp"
	"encoding/xml"
	"errors"
	"io"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf16"

	"raftplayground/internal/budget"
)

// maxPart limits the unpacked size of one XML file in a workbook.
const maxPart = 8 << 20

// A workbook is an XLSX or ODS file. Both are ZIP archives of XML files.
type workbook struct {
	files []*zip.File
	meter *budget.Meter
}

// maxSheets limits the sheets that can be read.
const maxSheets = 100

// readWorkbook returns the rows of one sheet, and the names of all.
func readWorkbook(meter *budget.Meter, raw []byte, sheet int) ([]Row, []string, error) {
	archive, err := zip.NewReader(bytes.NewReader(raw), int64(len(raw)))
	if err != nil {
		return nil, nil, ErrFormat
	}
	w := workbook{archive.File, meter}
	if w.find("content.xml") != nil {
		return w.readODS(sheet)
	}
	names, paths, err := w.visibleSheets()
	if err != nil {
		return nil, nil, err
	}
	if sheet < 0 || sheet >= len(paths) {
		return nil, nil, ErrFormat
	}
	rows, err := w.readXLSX(paths[sheet])
	return rows, names, err
}

// find avoids zip.Reader.Open, whose index of directories takes quadratic time in the length of a name.
func (w workbook) find(name string) *zip.File {
	i := slices.IndexFunc(w.files, func(f *zip.File) bool {
		return path.Clean("/"+strings.ReplaceAll(f.Name, `\`, "/")) == "/"+name
	})
	if i < 0 {
		return nil
	}
	return w.files[i]
}

func (w workbook) readPart(name string, into any) error {
	found := w.find(name)
	if found == nil {
		return errors.Join(ErrFormat, fs.ErrNotExist)
	}
	if found.UncompressedSize64 > maxPart { // package zip fails if a file is longer than this
		return ErrTooLarge
	}
	file, err := found.Open()
	if err != nil {
		return errors.Join(ErrFormat, err)
	}
	defer file.Close()
	tokens := &meteredTokens{meter: w.meter, source: io.LimitedReader{R: file}}
	tokens.decoder = xml.NewDecoder(&tokens.source)
	if err := xml.NewTokenDecoder(tokens).Decode(into); err != nil {
		return cmp.Or(tokens.refusal, errors.Join(ErrFormat, err))
	}
	return nil
}

// meteredTokens charges for each XML token, because a few compressed kilobytes can hold millions of them.
type meteredTokens struct {
	meter   *budget.Meter
	source  io.LimitedReader
	decoder *xml.Decoder
	refusal error // why reading stopped, unless the file is to blame
}

func (t *meteredTokens) Token() (xml.Token, error) {
	t.source.N = maxItem
	start := t.decoder.InputOffset()
	token, err := t.decoder.RawToken()
	work := 5 + (t.decoder.InputOffset()-start)/8
	if element, ok := token.(xml.StartElement); ok {
		work += 6 + 3*int64(len(element.Attr))
	}
	t.meter.Spend(budget.Units(work))
	t.refusal = t.meter.Err()
	if t.source.N == 0 {
		t.refusal = ErrTooLarge
	}
	if t.refusal != nil {
		return nil, t.refusal
	}
	return token, err
}

// richText is a string in an XLSX file. It consists of runs if its formatting changes in the middle.
type richText struct {
	Text string   `xml:"t"`
	Runs []string `xml:"r>t"`
}

func (t *richText) String() string {
	if t == nil {
		return ""
	}
	var text strings.Builder
	text.WriteString(unescape(t.Text))
	for _, run := range t.Runs {
		text.WriteString(unescape(run))
	}
	return text.String()
}

// escapes matches UTF-16 code units in the form _xHHHH_, in which XLSX stores characters that XML can't (ECMA-376, ST_Xstring). Text
// that only looks like an escape has its first underscore escaped.
var escapes = regexp.MustCompile(`(?:_x[0-9A-Fa-f]{4}_)+`)

func unescape(text string) string {
	if !strings.Contains(text, "_x") {
		return text
	}
	return escapes.ReplaceAllStringFunc(text, func(match string) string {
		var units []uint16
		for ; match != ""; match = match[len("_xHHHH_"):] {
			unit, _ := strconv.ParseUint(match[2:6], 16, 16) // the pattern has checked the digits
			units = append(units, uint16(unit))
		}
		return string(utf16.Decode(units))
	})
}

func (w workbook) readXLSX(name string) ([]Row, error) {
	var shared struct {
		Strings []richText `xml:"si"`
	}
	if err := w.readPart("xl/sharedStrings.xml", &shared); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	texts := make([]string, len(shared.Strings))
	for i, text := range shared.Strings {
		texts[i] = text.String()
	}
	var sheet struct {
		Rows []struct {
			Number int `xml:"r,attr"`
			Cells  []struct {
				Name   string    `xml:"r,attr"`
				Type   string    `xml:"t,attr"`
				Value  string    `xml:"v"`
				Inline *richText `xml:"is"`
			} `xml:"c"`
		} `xml:"sheetData>row"`
	}
	if err := w.readPart(name, &sheet); err != nil {
		return nil, err
	}
	rows := table{meter: w.meter}
	var cells []string
	for i, row := range sheet.Rows {
		cells = cells[:0]
		for _, cell := range row.Cells {
			text := cell.Value
			switch cell.Type {
			case "s":
				index, err := strconv.Atoi(text)
				if err != nil || index < 0 || index >= len(texts) {
					return nil, ErrFormat
				}
				text = texts[index]
			case "inlineStr":
				text = cell.Inline.String()
			case "str": // the result of a formula
				text = unescape(text)
			case "", "n":
				text = plainNumber(text)
			}
			for len(cells) < columnOf(cell.Name) { // empty cells are left out of the file
				cells = append(cells, "")
			}
			cells = append(cells, text)
		}
		if err := rows.add(cmp.Or(row.Number, i+1), cells); err != nil {
			return nil, err
		}
	}
	return rows.all, nil
}

// visibleSheets returns the names of an XLSX file's sheets, and their paths in the archive.
func (w workbook) visibleSheets() (names, paths []string, err error) {
	var book struct {
		Sheets []struct {
			ID    string `xml:"id,attr"`
			Name  string `xml:"name,attr"`
			State string `xml:"state,attr"`
		} `xml:"sheets>sheet"`
	}
	var links struct {
		All []struct {
			ID     string `xml:"Id,attr"`
			Target string `xml:"Target,attr"`
		} `xml:"Relationship"`
	}
	if err := cmp.Or(w.readPart("xl/workbook.xml", &book), w.readPart("xl/_rels/workbook.xml.rels", &links)); err != nil {
		return nil, nil, err
	}
	targets := map[string]string{}
	for _, link := range links.All {
		targets[link.ID] = link.Target
	}
	for _, sheet := range book.Sheets {
		target, ok := targets[sheet.ID]
		if !ok || sheet.State != "" && sheet.State != "visible" {
			continue
		}
		file, isAbsolute := strings.CutPrefix(target, "/")
		if !isAbsolute {
			file = path.Join("xl", target)
		}
		names = append(names, unescape(sheet.Name))
		paths = append(paths, file)
		if len(names) == maxSheets {
			break
		}
	}
	return names, paths, nil
}

// columnOf returns the column of a cell name such as "C7", starting at 0. It never exceeds maxColumns.
func columnOf(name string) int {
	column := 0
	for _, letter := range strings.TrimRight(name, "0123456789") {
		column = min(column*26+int(letter-'A')+1, maxColumns+1)
	}
	return column - 1
}

// plainNumber writes a stored number without an exponent. Spreadsheets keep 15 digits, so a larger number keeps its exponent as a
// sign that digits are lost.
func plainNumber(stored string) string {
	n, err := strconv.ParseFloat(stored, 64)
	switch {
	case err != nil:
		return stored
	case n >= 1e15:
		return strconv.FormatFloat(n, 'E', -1, 64)
	}
	return strconv.FormatFloat(n, 'f', -1, 64)
}

// odsText is the text in an element and in its children.
type odsText string

func (t *odsText) UnmarshalXML(in *xml.Decoder, _ xml.StartElement) error {
	var text strings.Builder
	for depth := 1; depth > 0; {
		token, err := in.Token()
		if err != nil {
			return err
		}
		switch token := token.(type) {
		case xml.StartElement:
			depth++
			if token.Name.Local == "s" {
				text.WriteByte(' ')
			}
		case xml.EndElement:
			depth--
		case xml.CharData:
			text.Write(token)
		}
	}
	*t = odsText(text.String())
	return nil
}

type odsRow struct {
	Repeated int `xml:"number-rows-repeated,attr"`
	Cells    []struct {
		Repeated   int       `xml:"number-columns-repeated,attr"`
		Paragraphs []odsText `xml:"p"`
	} `xml:",any"` // cells that a merged cell covers have another element name
}

// odsSheet has the rows of a sheet, including those in print headers and in groups that can be collapsed.
type odsSheet struct {
	name string
	rows []odsRow
}

func (s *odsSheet) UnmarshalXML(in *xml.Decoder, start xml.StartElement) error {
	for _, attribute := range start.Attr {
		if attribute.Name.Local == "name" {
			s.name = attribute.Value
		}
	}
	for depth := 1; depth > 0; {
		token, err := in.Token()
		switch token := token.(type) {
		case xml.StartElement:
			switch token.Name.Local {
			case "table-row":
				s.rows = append(s.rows, odsRow{})
				err = in.DecodeElement(&s.rows[len(s.rows)-1], &token)
			case "table-header-rows", "table-rows", "table-row-group":
				depth++
			default:
				err = in.Skip()
			}
		case xml.EndElement:
			depth--
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (w workbook) readODS(sheet int) ([]Row, []string, error) {
	var content struct {
		Sheets []odsSheet `xml:"body>spreadsheet>table"`
	}
	if err := w.readPart("content.xml", &content); err != nil {
		return nil, nil, err
	}
	var names []string
	for _, one := range content.Sheets[:min(len(content.Sheets), maxSheets)] {
		names = append(names, one.name)
	}
	if sheet < 0 || sheet >= len(names) {
		return nil, nil, ErrFormat
	}
	rows := table{meter: w.meter}
	number := 1
	var cells []string
	for _, row := range content.Sheets[sheet].rows {
		cells = cells[:0]
		for _, cell := range row.Cells {
			var text strings.Builder
			for _, paragraph := range cell.Paragraphs {
				text.WriteString(string(paragraph) + " ")
			}
			for range min(max(cell.Repeated, 1), maxColumns-len(cells)) {
				cells = append(cells, text.String())
			}
		}
		if err := rows.add(number, cells); err != nil {
			return nil, nil, err
		}
		number += max(row.Repeated, 1)
	}
	return rows.all, names, nil
}
