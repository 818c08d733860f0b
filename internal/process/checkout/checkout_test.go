package checkout

import (
	"io/fs"
	"slices"
	"testing"
	"testing/fstest"
)

func TestSnapshotHoldsWhatEmbedWould(t *testing.T) {
	source := fstest.MapFS{
		"locales/en/site.json":      {Data: []byte("saved")},
		"locales/en/.site.json.swp": {},
		"locales/_draft/site.json":  {},
		"testdata/en/site.json":     {},
	}
	files, err := snapshot(source, []string{"locales"})
	if err != nil {
		t.Fatal(err)
	}
	if names, _ := fs.Glob(files, "*/*/*"); !slices.Equal(names, []string{"locales/en/site.json"}) {
		t.Errorf("the snapshot has %q, want only the catalog", names)
	}
	source["locales/en/site.json"].Data = []byte("edited")
	if got, _ := fs.ReadFile(files, "locales/en/site.json"); string(got) != "saved" {
		t.Errorf("after an edit, the snapshot has %q, want the text that it read", got)
	}
	if _, err := snapshot(source, []string{"missing"}); err == nil {
		t.Error("a missing folder was not an error")
	}
}
