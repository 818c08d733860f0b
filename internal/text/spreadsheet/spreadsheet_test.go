package spreadsheet

import (
	"archive/zip"
	"bytes"
	"encoding/csv"
	"errors"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"
)

func TestText(t *testing.T) {
	for text, want := range map[string]string{
		"Ann": "Ann", "Ann-Marie": "Ann-Marie", "a@b.c": "a@b.c", "x = 1": "x = 1", "1+1": "1+1", "安娜": "安娜", "": "", "'Ann": "'Ann",
		"-Ann": "'-Ann", "=1+1": "'=1+1", "+1": "'+1", "@SUM(A1)": "'@SUM(A1)",
		"＝1+1": "'＝1+1", "＋1": "'＋1", "－1": "'－1", "＠A1": "'＠A1", "﹦1": "'﹦1", "−1": "'−1",
		" =1": " '=1", "\u3000=1": "\u3000'=1", "\u200b=1": "\u200b'=1", "\t=1": "\t'=1", "\ufeff=1": "\ufeff'=1", "\r=1": "\r'=1",
		"a,=1": "a,'=1", "a;=1": "a;'=1", "a\t=1": "a\t'=1", `a"=1`: `a"'=1`, `",=1+1,"`: `",'=1+1,"`, "a\n=1": "a\n'=1", "a, -1": "a, '-1", "''=1": "'''=1",
		"2": "2", "0": "0", "2023010203": "2023010203", "S2": "S2", "3 of 5": "3 of 5", "5 votes": "5 votes", "Mayer 2": "Mayer 2", "June": "June", "150 ms": "150 ms",
		"007": "'007", "202301020304": "'202301020304", "2/3": "'2/3", "1-2": "'1-2", "1.5": "'1.5", "9:30": "'9:30", "1e5": "'1e5", "Mar 1": "'Mar 1", "1 May": "'1 May", "may-5": "'may-5",
	} {
		if got := Text(text); got != want {
			t.Errorf("%q: %q, want %q", text, got, want)
		}
	}
}

func TestWrite(t *testing.T) {
	at := time.Date(2026, 9, 1, 8, 5, 0, 0, time.UTC)
	for _, comma := range []rune{',', ';'} {
		var out bytes.Buffer
		if err := Write(&out, comma, [][]any{{"name", "says", "at"}, {"安娜 “Ann”", `a "b", c; d`, at}, {"-Ann", "two\nlines", 12}}); err != nil {
			t.Fatal(err)
		}
		text, marked := strings.CutPrefix(out.String(), "\xef\xbb\xbf")
		if !marked || !strings.HasPrefix(text, "name"+string(comma)+"says"+string(comma)+"at\r\n") || !strings.HasSuffix(text, "\r\n") {
			t.Errorf("%q", out.String())
		}
		r := csv.NewReader(strings.NewReader(text))
		r.Comma = comma
		read, err := r.ReadAll()
		if err != nil || len(read) != 3 || !slices.Equal(read[1], []string{"安娜 “Ann”", `a "b", c; d`, "2026-09-01 08:05"}) || !slices.Equal(read[2], []string{"'-Ann", "two\nlines", "12"}) {
			t.Errorf("%q, %v", read, err)
		}
	}
}

func TestCommaOf(t *testing.T) {
	for accepted, want := range map[string]rune{
		"": ',', "en-US,en;q=0.9": ',', "zh-CN": ',', "*": ',', "x y z": ',', "ja": ',',
		"de-DE,de;q=0.9,en;q=0.5": ';', "fr": ';', "pt-BR": ';', "de-CH": ';', "fa": ';',
	} {
		if got := CommaOf(accepted); got != want {
			t.Errorf("%s: %c, want %c", accepted, got, want)
		}
	}
}

func TestXLSXEscapes(t *testing.T) {
	for stored, want := range map[string]string{
		"13_x000D_":           "13",
		"a_x0020__x00e9_":     "a é",
		"_xD842__xDFB7_":      "𠮷",
		"_x005F_x000D_":       "_x000D_",
		"li_x12_ a_xZZZZ_ _x": "li_x12_ a_xZZZZ_ _x",
	} {
		var file bytes.Buffer
		archive := zip.NewWriter(&file)
		err := archive.AddFS(fstest.MapFS{
			"xl/workbook.xml":            {Data: []byte(`<workbook><sheets><sheet id="r1" name="A_x0020_B"/></sheets></workbook>`)},
			"xl/_rels/workbook.xml.rels": {Data: []byte(`<Relationships><Relationship Id="r1" Target="s.xml"/></Relationships>`)},
			"xl/sharedStrings.xml":       {Data: []byte("<sst><si><t>" + stored + "</t></si></sst>")},
			"xl/s.xml": {Data: []byte(`<worksheet><sheetData><row><c t="s"><v>0</v></c><c t="str"><v>` + stored +
				`</v></c><c t="inlineStr"><is><r><t>` + stored + `</t></r></is></c></row></sheetData></worksheet>`)},
		})
		if err := errors.Join(err, archive.Close()); err != nil {
			t.Fatal(err)
		}
		rows, sheets, err := Read(t.Context(), file.Bytes(), 0)
		if err != nil {
			t.Fatal(err)
		}
		if !slices.Equal(rows[0].Cells, []string{want, want, want}) || sheets[0] != "A B" {
			t.Errorf("%s: %q in the sheet %q", stored, rows[0].Cells, sheets[0])
		}
	}
}
