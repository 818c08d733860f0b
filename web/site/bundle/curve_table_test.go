package bundle

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"testing"
)

func TestOnlyTheCurveTableIsCleared(t *testing.T) {
	table := curveTableOfGo(t)
	before, after := []byte("before"), []byte("after")
	module := slices.Concat(before, table, after)
	clearCurveTable(module)
	if !bytes.Equal(module, slices.Concat(before, make([]byte, len(table)), after)) {
		t.Error("the table should be zeros, and the bytes around it unchanged")
	}

	for name, other := range map[string][]byte{
		"no table":             before,
		"a table that is cut":  table[:len(table)/2],
		"a table with a shift": slices.Concat(table[:100], before, table[100:]),
	} {
		module := slices.Clone(other)
		clearCurveTable(module)
		if !bytes.Equal(module, other) {
			t.Errorf("a module with %s was changed", name)
		}
	}
}

// curveTableOfGo reads the table from the standard library's source.
func curveTableOfGo(t *testing.T) (table []byte) {
	root, err := runGo(t.Context(), ".", "env", "GOROOT")
	if err != nil {
		t.Fatal(err)
	}
	source, err := os.ReadFile(filepath.Join(root, "src/crypto/internal/fips140/nistec/p256_table.go"))
	if err != nil {
		t.Fatal(err)
	}
	for _, literal := range regexp.MustCompile(`0x[0-9a-f]+`).FindAllString(string(source), -1) {
		value, err := strconv.ParseUint(literal, 0, 8)
		if err != nil {
			t.Fatal(err)
		}
		table = append(table, byte(value))
	}
	return table
}
