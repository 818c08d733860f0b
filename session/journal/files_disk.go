package journal

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"raftplayground/internal/store/disk"
	"raftplayground/internal/store/layout"
	"raftplayground/internal/store/storeerr"
)

const (
	linesSuffix     = layout.JournalSuffix
	markSuffix      = ".mark"
	keyframeSuffix  = ".keyframe"
	reasonSuffix    = ".reason"
	temporarySuffix = ".tmp"
	removedSuffix   = ".removed" + temporarySuffix // the lines of a journal that is being removed
)

func (f *Files) lockPath() string   { return filepath.Join(f.dir, layout.Lock) }
func (f *Files) journals() string   { return filepath.Join(f.dir, layout.Journals) }
func (f *Files) quarantine() string { return filepath.Join(f.dir, layout.Quarantine) }

func (f *Files) path(name, suffix string) string {
	return filepath.Join(f.journals(), name+suffix)
}

func (f *Files) asidePath(name, suffix string) string {
	return filepath.Join(f.quarantine(), name+suffix)
}

// there returns nil if a journal can be read, otherwise ErrUnknown or a *QuarantineError.
func (f *Files) there(name string) error {
	switch reason, err := readFile(f.fs, f.asidePath(name, reasonSuffix), MaxReason); {
	case err == nil:
		return &QuarantineError{name, CutReason(string(reason))}
	case !errors.Is(err, fs.ErrNotExist):
		return err
	}
	lines, err := f.fs.open(f.path(name, linesSuffix), os.O_RDONLY)
	if disk.Missing(err, f.journals()) {
		return ErrUnknown
	}
	if err != nil {
		return err
	}
	lines.Close()
	return nil
}

// readLines reads a journal's file. torn is the number of bytes after the last complete write.
func (f *Files) readLines(name string) (p parsed, torn int64, err error) {
	if err := f.there(name); err != nil {
		return p, 0, err
	}
	data, err := readFile(f.fs, f.path(name, linesSuffix), MaxJournal)
	if err != nil {
		return p, 0, err
	}
	if len(data) > MaxJournal {
		return p, 0, &DamageError{name, 1, 0, fmt.Sprintf("the file is larger than %d bytes", MaxJournal)}
	}
	p, err = parseLines(name, data)
	return p, int64(len(data)) - p.size, err
}

// contents adds the mark and the keyframe to a journal's lines. Invalid ones are omitted, since the session can
// continue without them. If the disk fails to read one, that is an error: the session would resume at an earlier moment.
//
// One that is ahead shows that the journal has lost its end. A new owner would overwrite it, so a claim moves it to the quarantine,
// where CheckFile still finds it.
func (f *Files) contents(name string, p parsed, claimed bool) (Contents, error) {
	c := Contents{Header: p.header, Records: p.records}
	var failed error
	note := func(suffix, field string) *Note {
		data, err := readFile(f.fs, f.path(name, suffix), MaxKeyframe+markLength)
		if disk.Missing(err, f.journals()) {
			return nil
		}
		n := parseNote(field, data)
		switch {
		case err != nil:
			failed = err
		case len(data) == 0: // created but never written
		case n == nil:
			f.log.Warn("ignoring a damaged journal file", "session", Short(name), "file", f.path(name, suffix))
		case n.At > c.Reached():
			f.log.Warn("ignoring a journal file that is ahead of its journal", "session", Short(name), "file", f.path(name, suffix), "at", n.At, "reached", c.Reached())
			if claimed {
				_ = f.fs.rename(f.path(name, suffix), f.asidePath(name, suffix)) // the session can continue in any case
			}
			return nil
		}
		return n
	}
	c.Mark = note(markSuffix, markField)
	c.Keyframe = note(keyframeSuffix, keyframeField)
	if failed != nil {
		return Contents{}, failed
	}
	return c, nil
}

// append writes records to a journal's file, or leaves the file unchanged.
func (f *Files) append(name string, o *owned, records [][]byte) error {
	if o.suspect {
		if err := f.cut(name, o.size); err != nil {
			return fmt.Errorf("undoing a failed write: %w", err)
		}
		o.suspect = false
	}
	var b []byte
	crc := o.crc
	for i, r := range records {
		b, crc = appendRecordLine(b, o.reached+Position(i+1), i < len(records)-1, r, crc)
	}
	size := o.size + int64(len(b))
	if size > MaxJournal {
		return fmt.Errorf("%w: the journal would grow to %d bytes, but the limit is %d", ErrTooLarge, size, MaxJournal)
	}
	lines, err := f.fs.open(f.path(name, linesSuffix), os.O_WRONLY|os.O_APPEND)
	if errors.Is(err, fs.ErrNotExist) {
		return ErrUnknown
	}
	if err != nil {
		return err
	}
	defer lines.Close() // the data is already synced
	found, err := lines.Stat()
	if err != nil {
		return err
	}
	if found.Size() != o.size {
		return fmt.Errorf("%w: the file is %d bytes, but should be %d", ErrFenced, found.Size(), o.size)
	}
	if len(records) == 0 {
		return nil
	}
	if _, err = lines.Write(b); err == nil {
		// A learner gives a few commands a minute. A third of a millisecond each buys that a power cut takes none of them.
		err = lines.Sync()
	}
	if err != nil {
		o.suspect = f.cut(name, o.size) != nil
		return err
	}
	o.reached += Position(len(records))
	o.size = size
	o.crc = crc
	return nil
}

// cut truncates a journal's file to its valid part.
func (f *Files) cut(name string, size int64) error {
	lines, err := f.fs.open(f.path(name, linesSuffix), os.O_WRONLY)
	if err != nil {
		return err
	}
	defer lines.Close()
	if err := lines.Truncate(size); err != nil {
		return err
	}
	return lines.Sync()
}

// overwrite writes content at the beginning of a file.
func (f *Files) overwrite(path string, content []byte) error {
	mark, err := f.fs.open(path, os.O_CREATE|os.O_WRONLY)
	if err != nil {
		return err
	}
	_, err = mark.WriteAt(content, 0)
	if closed := mark.Close(); err == nil {
		err = closed
	}
	return err
}

// quarantineJournal writes the reason first. From then on the journal counts as quarantined, and the next start finishes the move
// if this call does not.
func (f *Files) quarantineJournal(name, reason string, disown func()) error {
	if err := replaceFile(f.fs, f.asidePath(name, reasonSuffix), []byte(reason)); err != nil {
		return err
	}
	disown()
	f.log.Error("journal quarantined", "session", Short(name), "reason", reason, "directory", f.quarantine(),
		"cure", storeerr.Remedy(storeerr.ErrDamaged))
	return f.setAside(name)
}

// setAside moves a journal's files to the quarantine. It moves the lines last: while they are still in place, the move
// is not complete.
func (f *Files) setAside(name string) error {
	for _, suffix := range []string{markSuffix, keyframeSuffix, linesSuffix} {
		if err := f.fs.rename(f.path(name, suffix), f.asidePath(name, suffix)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	if err := f.fs.syncDir(f.quarantine()); err != nil {
		return err
	}
	return f.fs.syncDir(f.journals())
}
