// Package static holds what the browser gets: the bundled script, the styles and the icon, embedded
// into the binary and served in a folder whose name changes with their content.
package static

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"embed"
	"encoding/hex"
	"fmt"
	"io/fs"
	"maps"
	"mime"
	"net/http"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"
)

// Prefix is the path under which Handler expects to be mounted.
const Prefix = "/static/"

// BrotliSuffix marks a file's compressed copy in FS. The copy is served at the original's URL.
const BrotliSuffix = ".br"

// URL gives the path of a file, e.g. "/static/0123456789ab/app.js" for "app.js". The path changes
// whenever the content does. For a name that is not there it gives a path that answers 404.
func URL(name string) string {
	return Prefix + manifest().Version + "/" + name
}

// MessagesScript names the script with a language's messages. It is generated from the catalog, so it isn't in FS.
func MessagesScript(lang string) string { return "messages-" + lang + ".js" }

// LaterMessagesScript names the script with the messages that only panels and dialogs show. It adds to MessagesScript's.
func LaterMessagesScript(lang string) string { return "later-" + MessagesScript(lang) }

// firstScripts draw their page's first picture without LaterMessagesScript.
var firstScripts = []string{"app.js", "player.js", "poster.js", "stakes.js", "tour.js"}

// MessagesScripts lists the messages that a page must load before its script.
func MessagesScripts(lang, script string) []string {
	if slices.Contains(firstScripts, script) {
		return []string{MessagesScript(lang)}
	}
	return []string{MessagesScript(lang), LaterMessagesScript(lang)}
}

// Imports lists the scripts that a script needs before it runs, by name: a page can ask for them at once.
func Imports(script string) []string {
	var names []string
	for open := []string{script}; len(open) > 0; open = open[1:] {
		for _, name := range manifest().Imports[open[0]] {
			if name != script && !slices.Contains(names, name) {
				names, open = append(names, name), append(open, name)
			}
		}
	}
	return names
}

// sibling matches a quoted path to a script in the same folder. Its literal prefix lets regexp skip to each candidate, instead of
// examining megabytes of bundles byte by byte while the first visitor waits.
var sibling = regexp.MustCompile(`"\./([\w-]+\.js)"`)

// importsOf returns the static imports of a bundled script. A dynamic import() has a parenthesis before the path.
func importsOf(script []byte) (names []string) {
	for _, at := range sibling.FindAllSubmatchIndex(script, -1) {
		if before := script[:at[0]]; bytes.HasSuffix(before, []byte("from")) || bytes.HasSuffix(before, []byte("import")) {
			names = append(names, string(script[at[2]:at[3]]))
		}
	}
	return names
}

// Handler serves the files under Prefix. Browsers may keep them for ever. Any other name, and any
// hash that is not the file's present one, is a 404 that nobody may keep.
func Handler() http.Handler {
	return http.HandlerFunc(serve)
}

// Text is what a file says; empty if there is none of that name.
func Text(name string) string { return string(content(name)) }

// File serves a file under an address that stays the same whatever its content: others link to it. Browsers ask again after some minutes.
func File(name string) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if a, ok := assets()[name]; ok && isRead(w, r) {
			w.Header().Set("Cache-Control", "public, max-age=600")
			a.serve(w, r, name)
		} else if !ok {
			http.NotFound(w, r)
		}
	})
}

func serve(w http.ResponseWriter, r *http.Request) {
	if !isRead(w, r) {
		return
	}
	hash, name, _ := strings.Cut(strings.TrimPrefix(r.URL.Path, Prefix), "/")
	a, ok := assets()[name]
	if !ok || hash != manifest().Version {
		w.Header().Set("Cache-Control", "no-store")
		http.NotFound(w, r)
		return
	}
	w.Header().Set("Cache-Control", "public, max-age=31536000, immutable")
	a.serve(w, r, name)
}

// isRead says whether a request only reads; if not, it is answered.
func isRead(w http.ResponseWriter, r *http.Request) bool {
	if r.Method == http.MethodGet || r.Method == http.MethodHead {
		return true
	}
	w.Header().Set("Allow", "GET, HEAD")
	http.Error(w, http.StatusText(http.StatusMethodNotAllowed), http.StatusMethodNotAllowed)
	return false
}

func (a *asset) serve(w http.ResponseWriter, r *http.Request, name string) {
	h := w.Header()
	h.Set("Content-Type", a.mediaType)
	h.Set("X-Content-Type-Options", "nosniff")
	h.Add("Vary", "Accept-Encoding")
	body := a.plain
	if a.brotli != nil && accepts(r, "br") {
		h.Set("Content-Encoding", "br")
		body = a.brotli
	} else if accepts(r, "gzip") {
		h.Set("Content-Encoding", "gzip")
		body = a.gzipped
	}
	// No time of modification: an embedded file has none, and the path already tells versions apart.
	http.ServeContent(w, r, name, time.Time{}, bytes.NewReader(body()))
}

func accepts(r *http.Request, encoding string) bool {
	for _, field := range r.Header.Values("Accept-Encoding") {
		for coding := range strings.SplitSeq(field, ",") {
			name, params, _ := strings.Cut(strings.TrimSpace(coding), ";")
			if strings.EqualFold(strings.TrimSpace(name), encoding) {
				return !refused(params)
			}
		}
	}
	return false
}

// refused tells whether a coding's parameters say "not this one": q=0.
func refused(params string) bool {
	weight, ok := strings.CutPrefix(strings.ReplaceAll(params, " ", ""), "q=")
	return ok && strings.Trim(weight, "0.") == ""
}

type asset struct {
	mediaType string
	sum       [sha256.Size]byte
	imports   []string
	plain     func() []byte
	gzipped   func() []byte // compresses the file when it is first requested
	brotli    func() []byte // likewise; it may be nil
}

// content is empty for the zero asset.
func (a asset) content() []byte {
	if a.plain == nil {
		return nil
	}
	return a.plain()
}

// Manifest is what a program needs to link to the files without containing them.
type Manifest struct {
	// Version names the folder of all files. They share one, because the scripts import each other by relative paths.
	Version string `json:"version"`
	// Imports lists the direct imports of each script that has any, the largest first.
	Imports map[string][]string `json:"imports"`
}

// Describe returns the manifest of the files that URL links to.
func Describe() Manifest { return manifest() }

func manifestOf(files map[string]asset) Manifest {
	m := Manifest{Version: versionOf(files), Imports: make(map[string][]string)}
	largestFirst := func(a, b string) int { return len(files[b].content()) - len(files[a].content()) }
	for name, a := range files {
		if a.imports != nil {
			m.Imports[name] = slices.SortedFunc(slices.Values(a.imports), largestFirst)
		}
	}
	return m
}

func versionOf(files map[string]asset) string {
	all := sha256.New()
	for _, name := range slices.Sorted(maps.Keys(files)) {
		fmt.Fprintf(all, "%s %x\n", name, files[name].sum)
	}
	return hex.EncodeToString(all.Sum(nil)[:6])
}

func load(files fs.FS) (map[string]asset, error) {
	loaded := make(map[string]asset)
	err := fs.WalkDir(files, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || path.Ext(name) == BrotliSuffix {
			return err
		}
		content, err := fs.ReadFile(files, name)
		if err != nil {
			return err
		}
		base := path.Base(name)
		if _, twice := loaded[base]; twice {
			return fmt.Errorf("static: two files named %s", base)
		}
		read := func() []byte { return content }
		if embedded, ok := files.(embed.FS); ok { // most files are never requested, and needn't be on the heap too
			read = func() []byte {
				content, _ := embedded.ReadFile(name) // it was read above, and can't change
				return content
			}
		}
		a, err := newAsset(base, content, read)
		if err != nil {
			return err
		}
		if _, err := fs.Stat(files, name+BrotliSuffix); err == nil {
			a.brotli = precompressed(files, name+BrotliSuffix, a.brotli)
		}
		loaded[base] = a
		return nil
	})
	return loaded, err
}

// precompressed reads a file's compressed copy when it is first requested. In a development build, the copy may be gone by then.
func precompressed(files fs.FS, name string, otherwise func() []byte) func() []byte {
	return sync.OnceValue(func() []byte {
		content, err := fs.ReadFile(files, name)
		if err != nil {
			return otherwise()
		}
		return content
	})
}

func newAsset(name string, content []byte, read func() []byte) (asset, error) {
	mediaType, ok := mediaTypes[path.Ext(name)]
	if !ok {
		return asset{}, fmt.Errorf("static: no media type for %s", name)
	}
	a := asset{
		mediaType: mediaType, sum: sha256.Sum256(content), plain: sync.OnceValue(read),
		gzipped: sync.OnceValue(func() []byte { return compress(read()) }), brotli: withBrotli(read),
	}
	if path.Ext(name) == ".js" {
		a.imports = importsOf(content)
	}
	return a, nil
}

func compress(content []byte) []byte {
	var compressed bytes.Buffer
	// The level is valid, and writing to a buffer can't fail.
	z, _ := gzip.NewWriterLevel(&compressed, gzip.BestCompression)
	_, _ = z.Write(content)
	_ = z.Close()
	return compressed.Bytes()
}

// mediaTypes are given here rather than asked of the host, whose tables differ.
var mediaTypes = map[string]string{
	".js":     mime.FormatMediaType("text/javascript", map[string]string{"charset": "utf-8"}),
	".ts":     "text/plain; charset=utf-8", // types, to be read
	".css":    mime.FormatMediaType("text/css", map[string]string{"charset": "utf-8"}),
	".log":    "text/plain; charset=utf-8",
	".ndjson": "text/plain; charset=utf-8",
	".svg":    "image/svg+xml",
	".png":    "image/png",
	".wasm":   "application/wasm",
	".woff2":  "font/woff2",
}
