package buildcheck

import (
	"encoding/json"
	"os"
	"slices"
	"strings"
	"testing"
)

func TestClassRules(t *testing.T) {
	var cases struct {
		Files []struct {
			Name, Text string
			IsCode     bool
		}
		Classes []struct{ Names, WithoutCode []string }
	}
	data, err := os.ReadFile("testdata/class.json")
	if err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal(data, &cases); err != nil {
		t.Fatal(err)
	}
	for _, f := range cases.Files {
		if IsCode(f.Name, []byte(f.Text)) != f.IsCode {
			t.Errorf("IsCode(%q, %q) should be %t", f.Name, f.Text, f.IsCode)
		}
	}
	for _, c := range cases.Classes {
		var items []Item
		for _, name := range c.Names {
			items = append(items, Item{name, strings.HasSuffix(name, ".js")})
		}
		if got := WithoutCode(items); !slices.Equal(got, c.WithoutCode) {
			t.Errorf("WithoutCode(%q) = %q, want %q", c.Names, got, c.WithoutCode)
		}
	}
}
