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

// These bound an archive that a student has handed in, inside the platform's archive.
const (
	maxNestedFiles = 200
	maxNestedSize  = 20_000_000
)

var (
	errSubmissionTooLarge = errors.New("the file is too large")
	errDamagedArchive     = errors.New("the ZIP archive can't be read; download it again")
	errEmptyArchive       = errors.New("the ZIP archive is empty")
	errCrowdedArchive     = fmt.Errorf("the ZIP archive has more than %d files; extract it first", maxNestedFiles)
	errPassword           = errors.New("the file is protected by a password; extract the archive first")
)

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
	return submissionWalker{maxSize: maxSize, visit: visit}.walk(paths)
}

func (w submissionWalker) walk(paths []string) error {
	for _, root := range paths {
		err := filepath.WalkDir(root, func(name string, entry fs.DirEntry, err error) error {
			hidden := err == nil && name != root && isClutter(entry.Name())
			switch {
			case err != nil:
				return err
			case hidden && entry.IsDir():
				return fs.SkipDir
			case w.stopped():
				return fs.SkipAll
			case entry.IsDir():
				w.folder(name + "/")
			case !hidden:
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
	// The rest are optional. visitFolder gets names that end with a slash, and isDone ends the walk early.
	visitFolder func(name string)
	isDone      func() bool
}

func (w submissionWalker) folder(name string) {
	if w.visitFolder != nil {
		w.visitFolder(name)
	}
}

func (w submissionWalker) stopped() bool { return w.isDone != nil && w.isDone() }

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
	return fmt.Errorf("%w (%w)", errDamagedArchive, err)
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
	hasLegacyNames := slices.ContainsFunc(archive.File, func(f *zip.File) bool { return !utf8.ValidString(f.Name) })
	for _, entry := range archive.File {
		if w.stopped() {
			return
		}
		const utf8Flag, dosHost = 0x800, 0
		isFromWindows := entry.Flags&utf8Flag == 0 && (entry.CreatorVersion>>8 == dosHost || hasLegacyNames)
		inner := strings.ReplaceAll(textfile.DecodeName(entry.Name, isFromWindows), `\`, "/")
		if slices.ContainsFunc(strings.Split(inner, "/"), isClutter) {
			continue
		}
		if strings.HasSuffix(inner, "/") {
			w.folder(name + "/" + inner)
			continue
		}
		found = true
		f := submission{Name: name + "/" + inner}
		reader := w
		if isArchive(inner) && !nested {
			reader.maxSize = max(w.maxSize, maxNestedSize)
		}
		if entry.Flags&1 != 0 {
			f.Err = errPassword
		} else if f.Data, f.Err = reader.read(entry.Open()); f.Err != nil && !errors.Is(f.Err, errSubmissionTooLarge) {
			f.Data, f.Err = nil, damaged(f.Err)
		}
		if f.Err == nil && isArchive(inner) && !nested {
			w.nested(f)
		} else {
			w.visit(f)
		}
	}
	if !found {
		w.visit(submission{Name: name, Err: errEmptyArchive})
	}
}

func (w submissionWalker) nested(f submission) {
	archive, err := zip.NewReader(bytes.NewReader(f.Data), int64(len(f.Data)))
	switch {
	case archive == nil:
		w.visit(submission{Name: f.Name, Err: damaged(err)})
	case len(archive.File) > maxNestedFiles:
		w.visit(submission{Name: f.Name, Err: errCrowdedArchive})
	default:
		w.archive(f.Name, archive, true)
	}
}
