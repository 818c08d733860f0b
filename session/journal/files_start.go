package journal

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// tidy completes the work of an earlier process: it finishes quarantining and removing journals, and removes temporary
// files. It quarantines what is left of a journal whose lines are lost, and ignores files that do not belong to a journal. It
// returns an error if this process lacks the permission to use a journal.
func (f *Files) tidy() error {
	aside, err := os.ReadDir(f.quarantine())
	if err != nil {
		return err
	}
	for _, entry := range aside {
		name, suffix := splitFile(entry.Name())
		if _, err := os.Lstat(f.path(name, linesSuffix)); suffix == reasonSuffix && err == nil {
			if err := f.setAside(name); err != nil {
				return err
			}
		}
	}
	entries, err := os.ReadDir(f.journals())
	if err != nil {
		return err
	}
	there := make(map[string]bool, len(entries))
	for _, entry := range entries {
		there[entry.Name()] = true
	}
	for _, entry := range entries {
		name, suffix := splitFile(entry.Name())
		orphan := (suffix == markSuffix || suffix == keyframeSuffix) && !there[name+linesSuffix]
		if orphan && !there[name+removedSuffix] {
			if errors.Is(f.there(name), ErrQuarantined) {
				err = f.setAside(name)
			} else {
				err = f.quarantineJournal(name, "the journal's file is missing", func() {})
			}
			if err != nil {
				f.log.Warn("quarantining a journal failed", "session", Short(name), "error", err)
			}
		} else if orphan || strings.HasSuffix(suffix, temporarySuffix) {
			if err := f.fs.remove(filepath.Join(f.journals(), entry.Name())); err != nil {
				return err
			}
		}
		// Without this check, wrong permissions of a restored copy would only be noticed when a user requests the
		// session.
		if suffix == linesSuffix {
			lines, err := f.fs.open(filepath.Join(f.journals(), entry.Name()), os.O_RDWR)
			if errors.Is(err, fs.ErrPermission) {
				return err
			}
			if err == nil {
				lines.Close()
			}
		}
	}
	return nil
}

// splitFile splits a file name into the journal's name and the suffix. Both are empty if the file belongs to no
// journal.
func splitFile(file string) (name, suffix string) {
	name, suffix, _ = strings.Cut(file, ".")
	if !ValidName(name) {
		return "", ""
	}
	return name, "." + suffix
}
