package gradebook

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/japanese"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/unicode"
)

func encoded(t *testing.T, in encoding.Encoding, text string) string {
	t.Helper()
	raw, err := in.NewEncoder().String(text)
	if err != nil {
		t.Fatal(err)
	}
	return raw
}

func file(t *testing.T, name string) string {
	t.Helper()
	raw, err := os.ReadFile("testdata/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return string(raw)
}

func TestReadRoster(t *testing.T) {
	zoe := Person{Name: "Zoë Müller", ID: "007", Email: "zoe@example.edu"}
	wang := Person{Name: "王芳", ID: "202301020304", Email: "wang@example.edu"}
	both := []Person{zoe, wang}
	plain := "Name,Student ID,Email\nZoë Müller,007,zoe@example.edu\n王芳,202301020304,wang@example.edu\n"
	with := func(pairs ...string) string { return strings.NewReplacer(pairs...).Replace(plain) }
	for name, test := range map[string]struct {
		file string
		want []Person
	}{
		"plain":                   {plain, both},
		"Excel CSV UTF-8":         {"\ufeff" + with("\n", "\r\n"), both},
		"semicolons":              {with(",", ";"), both},
		"separator hint":          {"sep=;\r\n" + with(",", ";"), both},
		"Excel Unicode text":      {encoded(t, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), with(",", "\t")), both},
		"old Mac line ends":       {with("\n", "\r"), both},
		"spaces after commas":     {with(",", " , "), both},
		"title, gaps and a total": {"Distributed Systems,,\n,,\n" + with("\n", "\n,,\n") + "Total,2,\n", both},
		"repeated header":         {with("\n王", "\nName,Student ID,Email\n王"), both},
		"repeated student":        {plain + "Zoë Müller,007,zoe@example.edu\n", both},
		"IDs formatted as text":   {with("007", `"=""007"""`, "2023", "'2023"), both},
		"IDs formatted as number": {with("202301020304", `"202,301,020,304"`, "007", "007.0"), both},
		"exact exponent":          {with("202301020304", "2.02301020304E+11"), both},
		"full-width digits":       {with("007", "００７", "zoe@", "Zoe＠"), both},
		"no header":               {with("Name,Student ID,Email\n", ""), both},
		"unknown header":          {with("Name,Student ID,Email", "Naam,Nummer,Adres"), both},
		"XLSX":                    {file(t, "roster.xlsx"), both},
		"ODS":                     {file(t, "roster.ods"), both},
		"Windows-1252":            {encoded(t, charmap.Windows1252, "Vorname;Nachname;Matrikelnummer;E-Mail\nZoë;Müller;007;zoe@example.edu"), both[:1]},
		"Chinese Excel":           {encoded(t, simplifiedchinese.GBK, "序号,学号,姓名,邮箱\r\n1,202301020304,王芳,wang@example.edu\r\n"), both[1:]},
		"only addresses":          {"zoe@example.edu\nWang <wang@example.edu>", []Person{{Email: zoe.Email}, {Email: wang.Email}}},
		"commas in names":         {"Name;ID\nMüller, Zoë;007\n", []Person{{Name: "Müller, Zoë", ID: "007"}}},
		"Moodle": {
			`"First name","Last name","ID number",Institution,Department,"Email address","Course total (Real)"` +
				"\nZoë,Müller,007,,,zoe@example.edu,-\n芳,王,202301020304,,,wang@example.edu,-\n", both,
		},
		"Canvas": {
			"Student,ID,SIS User ID,SIS Login ID,Section,Quiz (12)\n,,,,,Manual Posting\n    Points Possible,,,,,10.00\n" +
				`"Müller, Zoë",51,007,zmuller,CS 1,9.00` + "\n" + `"Student, Test",99,,3f9ac1,CS 1,`,
			[]Person{{Name: "Müller, Zoë", ID: "007", Login: "zmuller", CanvasID: "51", Section: "CS 1"}},
		},
	} {
		if got, _, err := ReadRoster(t.Context(), []byte(test.file)); err != nil || !slices.Equal(got, test.want) {
			t.Errorf("%s: got %+v, %v; want %+v", name, got, err, test.want)
		}
	}
}

func TestReadRosterRejects(t *testing.T) {
	var crowd strings.Builder
	for i := range MaxRoster + 1 {
		fmt.Fprintln(&crowd, i+1)
	}
	for name, test := range map[string]struct {
		file string
		want RosterError
	}{
		"nothing":           {" \n", RosterError{Fault: FaultEmpty}},
		"only a header":     {"Name,Email\n", RosterError{Fault: FaultEmpty}},
		"only names":        {"Name\nAnn\nBo\n", RosterError{Fault: FaultColumns}},
		"two number fields": {"1,1001,Ann\n2,1002,Bo\n", RosterError{Fault: FaultColumns}},
		"rounded ID":        {"Name,ID\nAnn,2.02301E+11\n", RosterError{FaultRounded, 2, "2.02301E+11"}},
		"shared ID":         {"Name,ID\nAnn,007\n\nBo,7\n", RosterError{FaultDuplicate, 4, "7"}},
		"no ID":             {"Name,ID\nAnn,1\nBo,\n", RosterError{FaultMissing, 3, "Bo"}},
		"formula":           {"Name,ID\nAnn,=1+1\n", RosterError{FaultIdentifier, 2, "=1+1"}},
		"bad address":       {"Name,Email\nAnn,ann@\n", RosterError{FaultIdentifier, 2, "ann@"}},
		"Shift JIS":         {encoded(t, japanese.ShiftJIS, "Name,ID\n山田太郎,1\n"), RosterError{Fault: FaultEncoding}},
		"Windows-1250":      {encoded(t, charmap.Windows1250, "Name,ID\nŁukasz,1\n"), RosterError{Fault: FaultEncoding}},
		"XLS":               {"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1", RosterError{Fault: FaultFormat}},
		"truncated XLSX":    {file(t, "roster.xlsx")[:900], RosterError{Fault: FaultFormat}},
		"open quote":        {"ID,Name\n1,Ann\n2,\"Bo\n3,Cy\n", RosterError{Fault: FaultQuote, Row: 3}},
		"quoted nickname":   {"ID,Name\n1,\"Annie\" Lee\n2,Bo\n", RosterError{Fault: FaultQuote, Row: 2}},
		"too many":          {crowd.String(), RosterError{Fault: FaultTooLarge}},
	} {
		var got *RosterError
		if people, _, err := ReadRoster(t.Context(), []byte(test.file)); !errors.As(err, &got) || *got != test.want {
			t.Errorf("%s: got %d people, %v; want %v", name, len(people), err, &test.want)
		}
	}
}
