package main

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"unicode/utf8"

	"raftplayground/internal/text/textfile"
)

// Students' files come from folders, and from the ZIP archives that course platforms such as Moodle and Canvas let a
// teacher download. Archives are read in memory, and nothing is extracted.

// maxNestedFiles bounds an archive that a student has handed in, inside the platform's archive.
const maxNestedFiles = 200

// errSubmissionTooLarge means that a file exceeds the size limit.
var errSubmissionTooLarge = errors.New("the file is too large")

// A submission is one submitted file. Err is set if it can't be read.
type submission struct {
	// Name is the file's path. In an archive, it is the archive's path followed by the name of the entry.
	Name string
	Data []byte
	Err  error
}

// walkSubmissions calls visit for each file in or below the paths, except those that operating systems add. It reads at most
// maxSize bytes of a file, and fails only if a path or a folder can't be read.
func walkSubmissions(paths []string, maxSize int64, visit func(submission)) error {
	w := submissionWalker{maxSize, visit}
	for _, root := range paths {
		err := filepath.WalkDir(root, func(name string, entry fs.DirEntry, err error) error {
			hidden := err == nil && name != root && isClutter(entry.Name())
			switch {
			case err != nil:
				return err
			case hidden && entry.IsDir():
				return fs.SkipDir
			case !hidden && !entry.IsDir():
				w.file(name)
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

type submissionWalker struct {
	maxSize int64
	visit   func(submission)
}

func isClutter(name string) bool {
	return strings.HasPrefix(name, ".") && name != "." && name != ".." ||
		slices.Contains([]string{"__MACOSX", "Thumbs.db", "desktop.ini"}, name)
}

// isArchive goes by the name, because office documents are ZIP files too.
func isArchive(name string) bool { return strings.EqualFold(path.Ext(name), ".zip") }

func (w submissionWalker) file(name string) {
	if !isArchive(name) {
		data, err := w.read(os.Open(name))
		w.visit(submission{name, data, err})
		return
	}
	archive, err := zip.OpenReader(name)
	if archive == nil {
		w.visit(submission{Name: name, Err: damaged(err)})
		return
	}
	defer archive.Close()
	w.archive(name, &archive.Reader, false)
}

func damaged(err error) error {
	return fmt.Errorf("the ZIP archive can't be read; download it again (%w)", err)
}

func (w submissionWalker) read(r io.ReadCloser, err error) ([]byte, error) {
	if err != nil {
		return nil, err
	}
	defer r.Close()
	data, err := io.ReadAll(io.LimitReader(r, w.maxSize+1))
	if err == nil && int64(len(data)) > w.maxSize {
		return nil, errSubmissionTooLarge
	}
	return data, err
}

func (w submissionWalker) archive(name string, archive *zip.Reader, nested bool) {
	found := false
	for _, entry := range archive.File {
		inner := strings.ReplaceAll(entryName(entry.Name), `\`, "/")
		if strings.HasSuffix(inner, "/") || slices.ContainsFunc(strings.Split(inner, "/"), isClutter) {
			continue
		}
		found = true
		f := submission{Name: name + "/" + inner}
		if entry.Flags&1 != 0 {
			f.Err = errors.New("the file is protected by a password; extract the archive first")
		} else {
			f.Data, f.Err = w.read(entry.Open())
		}
		if f.Err == nil && isArchive(inner) && !nested {
			w.nested(f)
		} else {
			w.visit(f)
		}
	}
	if !found {
		w.visit(submission{Name: name, Err: errors.New("the ZIP archive is empty")})
	}
}

func (w submissionWalker) nested(f submission) {
	archive, err := zip.NewReader(bytes.NewReader(f.Data), int64(len(f.Data)))
	switch {
	case archive == nil:
		w.visit(submission{Name: f.Name, Err: damaged(err)})
	case len(archive.File) > maxNestedFiles:
		w.visit(submission{Name: f.Name, Err: fmt.Errorf("the ZIP archive has more than %d files; extract it first", maxNestedFiles)})
	default:
		w.archive(f.Name, archive, true)
	}
}

// entryName decodes a name that Windows has written in the system's code page.
func entryName(raw string) string {
	if utf8.ValidString(raw) {
		return raw
	}
	if decoded, err := textfile.Decode([]byte(raw)); err == nil {
		return string(decoded)
	}
	return strings.ToValidUTF8(raw, "?")
}
