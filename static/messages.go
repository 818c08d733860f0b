//go:build !js

package static

import (
	"fmt"
	"io/fs"

	"raftplayground/web/i18n"
)

// loadWithMessages adds a script for each language, with the messages that all pages with a cluster need.
func loadWithMessages(files fs.FS) (map[string]asset, error) {
	loaded, err := load(files)
	if err != nil {
		return nil, err
	}
	for _, lang := range []string{i18n.English, i18n.Chinese} {
		name := MessagesScript(lang)
		if loaded[name], err = newAsset(name, fmt.Appendf(nil, "var raftMessages=%s", i18n.For(lang).Messages())); err != nil {
			return nil, err
		}
	}
	return loaded, nil
}
