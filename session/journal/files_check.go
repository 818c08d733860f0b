package journal

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"path"

	"raftplayground/internal/store/layout"
)

// CheckFile checks the content of a file of Files, given its path in the data directory. It only reads, so a server may be using
// the directory. The errors are about the journal that the file belongs to, except for ErrNote:
//
//   - a *DamageError for lines that have changed
//   - a *QuarantineError for the reason of a quarantine
//   - ErrUnknown or ErrPosition for a mark or keyframe whose journal is missing or has lost its end
//   - ErrNote for a mark or keyframe that has changed
func CheckFile(dir fs.FS, file string, content []byte) error {
	folder, base := path.Dir(file), path.Base(file)
	name, suffix := splitFile(base)
	field, isNote := map[string]string{markSuffix: markField, keyframeSuffix: keyframeField}[suffix]
	switch {
	case folder == layout.Journals && suffix == linesSuffix:
		_, err := parseLines(name, content)
		return err
	case folder == layout.Journals && isNote:
		return checkNote(dir, name, field, content)
	case folder == layout.Quarantine && suffix == reasonSuffix:
		return &QuarantineError{name, CutReason(string(content))}
	case folder == layout.Quarantine && isNote:
		if err := checkNote(dir, name, field, content); errors.Is(err, ErrPosition) {
			return err
		}
	}
	return nil
}

// checkNote compares a note with its journal, which it reads afterward because a server may be appending. Only a note can show
// that the journal was cut short: by itself, that looks like an interrupted write.
func checkNote(dir fs.FS, name, field string, content []byte) error {
	if len(content) == 0 { // created but never written
		return nil
	}
	note := parseNote(field, content)
	if note == nil {
		return ErrNote
	}
	lines, err := fs.ReadFile(dir, path.Join(layout.Journals, name+linesSuffix))
	if errors.Is(err, fs.ErrNotExist) {
		if _, err := fs.Stat(dir, path.Join(layout.Journals, name+removedSuffix)); err != nil {
			return ErrUnknown
		}
	}
	if records := bytes.Count(lines, []byte("\n")) - 1; err == nil && records < int(note.At) {
		return fmt.Errorf("%w: it has %d of %d records", ErrPosition, records, note.At)
	}
	return nil
}

// IntactPart returns the beginning of a journal's file, up to any damage. Unless it is empty, it is a valid journal.
func IntactPart(name string, content []byte) []byte {
	p, _ := parseLines(name, content) // its size is valid in any case
	return content[:p.size]
}
