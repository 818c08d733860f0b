package figure

import (
	"bytes"
	"regexp"
	"testing"

	"raftplayground/internal/export/story"
	"raftplayground/static"
	"raftplayground/web/i18n"
)

func TestTitleAndCaptionsStayText(t *testing.T) {
	s, err := story.ParseFile([]byte(`{"story":1,"title":"</title><img src=x>",
		"chapters":[{"until":1000,"caption":"</script><img src=y>"}],"scenario":{"version":1}}`))
	if err != nil {
		t.Fatal(err)
	}
	page, err := HTML(t.Context(), s, i18n.For(i18n.English), "auto")
	if err != nil || bytes.Contains(page, []byte("<img")) {
		t.Fatalf("the figure has the author's markup (%v)", err)
	}
	for _, want := range []string{"&lt;img src=x&gt;", "&lt;img src=y&gt;"} {
		if !bytes.Contains(page, []byte(want)) {
			t.Errorf("the figure lacks %s", want)
		}
	}
}

// The catalog of a figure is cut down to the groups that the script names in full.
func TestScriptNamesItsLabelGroups(t *testing.T) {
	if found := regexp.MustCompile("`ui\\.\\w*\\$\\{").FindString(static.Text("recording.js")); found != "" {
		t.Errorf("the script computes a group of labels (%s…), so a figure would lack them", found)
	}
}
