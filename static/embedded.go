//go:build !dev && !js

package static

import (
	"embed"
	"sync"
)

// FS holds the files as they are in the source tree: dist (bundled) and icons.
//
//go:embed dist icons
var FS embed.FS

// assets returns the embedded files by name.
var assets = sync.OnceValue(func() map[string]asset {
	loaded, err := loadWithMessages(FS)
	if err != nil {
		panic(err) // The files are part of the binary: a build that lacks them can't be used.
	}
	return loaded
})

var manifest = sync.OnceValue(func() Manifest { return manifestOf(assets()) })

func content(name string) []byte { return assets()[name].content() }
