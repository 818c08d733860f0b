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
	"strconv"
	"strings"
)

// maxPart limits the unpacked size of one XML file in a workbook.
const maxPart = 8 << 20

// readWorkbook reads the first sheet of an XLSX or ODS file. Both are ZIP archives of XML files.
func readWorkbook(raw []byte) ([]Row, error) {
	archive, err := zip.NewReader(bytes.NewReader(raw), int64(len(raw)))
	if err != nil {
		return nil, ErrFormat
	}
	if _, err := fs.Stat(archive, "content.xml"); err == nil {
		return readODS(archive)
	}
	return readXLSX(archive)
}

func readPart(archive fs.FS, name string, into any) error {
	file, err := archive.Open(name)
	if err != nil {
		return errors.Join(ErrFormat, err)
	}
	defer file.Close()
	limited := &io.LimitedReader{R: file, N: maxPart}
	switch err := xml.NewDecoder(limited).Decode(into); {
	case err == nil:
		return nil
	case limited.N == 0:
		return ErrTooLarge
	default:
		return errors.Join(ErrFormat, err)
	}
}

// richText is a string in an XLSX file. It consists of runs if its formatting changes in the middle.
type richText struct {
	Text string   `xml:"t"`
	Runs []string `xml:"r>t"`
}

func (t richText) String() string { return t.Text + strings.Join(t.Runs, "") }

func readXLSX(archive fs.FS) ([]Row, error) {
	name, err := firstSheet(archive)
	if err != nil {
		return nil, err
	}
	var shared struct {
		Strings []richText `xml:"si"`
	}
	if err := readPart(archive, "xl/sharedStrings.xml", &shared); err != nil && !errors.Is(err, fs.ErrNotExist) {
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
				Name   string   `xml:"r,attr"`
				Type   string   `xml:"t,attr"`
				Value  string   `xml:"v"`
				Inline richText `xml:"is"`
			} `xml:"c"`
		} `xml:"sheetData>row"`
	}
	if err := readPart(archive, name, &sheet); err != nil {
		return nil, err
	}
	var rows table
	for i, row := range sheet.Rows {
		var cells []string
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
	return rows, nil
}

// firstSheet returns the path of the first visible sheet.
func firstSheet(archive fs.FS) (string, error) {
	var book struct {
		Sheets []struct {
			ID    string `xml:"id,attr"`
			State string `xml:"state,attr"`
		} `xml:"sheets>sheet"`
	}
	var links struct {
		All []struct {
			ID     string `xml:"Id,attr"`
			Target string `xml:"Target,attr"`
		} `xml:"Relationship"`
	}
	if err := cmp.Or(readPart(archive, "xl/workbook.xml", &book), readPart(archive, "xl/_rels/workbook.xml.rels", &links)); err != nil {
		return "", err
	}
	for _, sheet := range book.Sheets {
		for _, link := range links.All {
			if link.ID != sheet.ID || sheet.State != "" && sheet.State != "visible" {
				continue
			}
			if absolute, ok := strings.CutPrefix(link.Target, "/"); ok {
				return absolute, nil
			}
			return path.Join("xl", link.Target), nil
		}
	}
	return "", ErrFormat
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
			if depth++; token.Name.Local == "s" {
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

func readODS(archive fs.FS) ([]Row, error) {
	var content struct {
		Sheets []struct {
			Headers []odsRow `xml:"table-header-rows>table-row"`
			Rows    []odsRow `xml:"table-row"`
		} `xml:"body>spreadsheet>table"`
	}
	if err := readPart(archive, "content.xml", &content); err != nil {
		return nil, err
	}
	if len(content.Sheets) == 0 {
		return nil, ErrFormat
	}
	var rows table
	number := 1
	for _, row := range append(content.Sheets[0].Headers, content.Sheets[0].Rows...) {
		var cells []string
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
			return nil, err
		}
		number += max(row.Repeated, 1)
	}
	return rows, nil
}
