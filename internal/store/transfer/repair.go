package transfer

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"
	"time"

	"raftplayground/internal/store/disk"
	"raftplayground/session/journal"
)

// DamagedDir is the subdirectory of a data directory for the files that a restore has replaced. Backups leave it out.
const DamagedDir = "damaged"

// DropDamaged deletes the unusable files of an unpacked backup. The clusters and records among them fail the restore. The links and
// classes are only lost, because restores of earlier versions succeeded without them. So are the classes and records that were
// already gone when the backup was made. Copy reports such clusters.
func DropDamaged(ctx context.Context, unpacked string) (failed, lost []Damage, err error) {
	all, err := Inspect(ctx, os.DirFS(unpacked))
	for _, d := range all {
		if d.corrupt {
			files, _ := fs.Glob(os.DirFS(unpacked), d.Name) // no server writes a name that is an invalid pattern
			for _, name := range files {
				err = errors.Join(err, disk.Remove(filepath.Join(unpacked, name)))
			}
		}
		switch top, _, _ := strings.Cut(d.original, "/"); {
		case top == LinksDir, top == ClassesDir, top == RecordsDir && !d.corrupt:
			lost = append(lost, d)
		case d.corrupt:
			failed = append(failed, d)
		}
	}
	return failed, lost, err
}

// A Repair is what SetAside has done.
type Repair struct {
	Replaced []Damage
	Dir      string // has the damaged files; empty if all were missing
}

// SetAside moves the damaged files that an unpacked backup can replace out of the way, so that Copy replaces them. The others stay,
// for an earlier backup. The caller holds the directory's lock, and opens the store afterward.
func SetAside(ctx context.Context, dir, unpacked string) (r Repair, err error) {
	all, err := Inspect(ctx, os.DirFS(dir))
	if err != nil {
		return r, err
	}
	for _, d := range all {
		if d.original != "" && !isFile(filepath.Join(unpacked, d.original)) {
			continue
		}
		files, err := fs.Glob(os.DirFS(dir), d.Name)
		for _, name := range files {
			err = cmp.Or(err, r.move(dir, name))
		}
		if err == nil && strings.HasPrefix(d.original, RecordsDir+"/") {
			// An empty file says that the record was lost, rather than never there. Copy then looks for students who joined later.
			err = os.WriteFile(filepath.Join(dir, d.original), nil, disk.Private)
		}
		if err != nil {
			return r, err
		}
		r.Replaced = append(r.Replaced, d)
	}
	return r, nil
}

func isFile(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.Mode().IsRegular()
}

// move sets one file aside. A journal's commands from before the damage stay in use, because the backup may lack some.
func (r *Repair) move(dir, name string) (err error) {
	if r.Dir == "" {
		if err := os.MkdirAll(filepath.Join(dir, DamagedDir), 0o700); err != nil {
			return err
		}
		if r.Dir, err = os.MkdirTemp(filepath.Join(dir, DamagedDir), time.Now().Format(time.DateOnly)+"-"); err != nil {
			return err
		}
	}
	aside := filepath.Join(r.Dir, name)
	if err := os.MkdirAll(filepath.Dir(aside), 0o700); err != nil {
		return err
	}
	if err := disk.Rename(filepath.Join(dir, name), aside); err != nil {
		return err
	}
	folder, base := path.Split(name)
	cluster, ok := strings.CutSuffix(base, ".jsonl")
	if !ok {
		return nil
	}
	content, _ := os.ReadFile(aside) // as far as the disk can read it
	intact := journal.IntactPart(cluster, content)
	if len(intact) == 0 || folder == "quarantine/" && len(intact) == len(content) { // the server couldn't replay it
		return nil
	}
	return disk.Replace(filepath.Join(dir, "journals", base), intact, disk.Private, cluster+".*.tmp")
}
