// Package essay holds "Raft in ten minutes": a Markdown file for each language, and the story files that they embed.
package essay

import (
	"embed"
	"io/fs"
	"strings"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/renderer/html"
)

// Path is where the essay is served.
const Path = "/intro"

//go:embed *.md *.json
var files embed.FS

// HTML renders the essay in a language, for a playground that is served below base.
func HTML(lang, base string) (string, error) {
	source, err := files.ReadFile(lang + ".md")
	if err != nil {
		return "", err
	}
	var out strings.Builder
	// The text is our own, and its embeds are raw HTML.
	err = goldmark.New(goldmark.WithParserOptions(parser.WithAttribute()), goldmark.WithRendererOptions(html.WithUnsafe())).Convert(source, &out)
	return strings.ReplaceAll(out.String(), `="/`, `="`+base+"/"), err
}

// Stories returns the names of the essay's stories.
func Stories() []string {
	names, _ := fs.Glob(files, "*.json") // the pattern is valid
	for i, name := range names {
		names[i] = strings.TrimSuffix(name, ".json")
	}
	return names
}

// Story returns a story file, or nil if the essay has none of that name.
func Story(name string) []byte {
	raw, _ := files.ReadFile(name + ".json")
	return raw
}
