package static

import "embed"

// FS is empty in the WebAssembly engine, because the static host serves the files.
var FS embed.FS

func assets() map[string]asset { return nil }

var (
	manifest func() Manifest
	content  func(name string) []byte
)

// UseHosted tells the engine about the files on the static host. Call it before rendering any page.
func UseHosted(m Manifest, read func(name string) []byte) {
	manifest, content = func() Manifest { return m }, read
}
