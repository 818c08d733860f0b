package main

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestExportFigure(t *testing.T) {
	dir := t.TempDir()
	scenario, out := filepath.Join(dir, "run.json"), filepath.Join(dir, "figure.html")
	if err := os.WriteFile(scenario, []byte(`{"version":1,"engine":2,"seed":7,"servers":3,"until":500000}`), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		args []string
		code int
		says string
	}{
		{[]string{"figure", "-o", out}, exitUnusable, "specify one scenario file"},
		{[]string{"figure", scenario}, exitUnusable, "-o figure.html"},
		{[]string{"figure", scenario, "-o", scenario}, exitUnusable, "would overwrite the scenario"},
		{[]string{"figure", scenario, "-o", out, "-theme", "blue"}, exitUnusable, "auto, light or dark"},
		{[]string{"figure", scenario, "-o", out, "-until", "2s"}, exitUnusable, "the run ends at 0.5s\nUse -from and -until"},
		{[]string{"figure", scenario, "-o", filepath.Join(dir, "missing", "f.html")}, exitFailed, "can't write the figure"},
		{[]string{"figure", scenario, "-o", out, "-lang", "zh", "-title", "选举"}, exitOK, "Wrote " + out},
	} {
		var said bytes.Buffer
		code := run(t.Context(), append([]string{"export"}, c.args...), func(string) string { return "" }, &said, &said)
		if code != c.code || !strings.Contains(said.String(), c.says) {
			t.Errorf("export %q: exit status %d and %q, want %d and %q", c.args, code, said.String(), c.code, c.says)
		}
	}
	page, err := os.ReadFile(out)
	if err != nil || !bytes.Contains(page, []byte(`lang="zh-Hans"`)) || !bytes.Contains(page, []byte("<h1>选举</h1>")) {
		t.Errorf("the figure lacks its language or title (%v)", err)
	}
}
