package transfer

import (
	"cmp"
	"context"
	"errors"
	"io"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"
	"syscall"
	"time"

	"raftplayground/classroom/register"
	"raftplayground/internal/homework/assignment"
	"raftplayground/internal/homework/learner"
	"raftplayground/internal/store/records"
	"raftplayground/session/journal"
	"raftplayground/web/moment"
)

// Damage is a cluster, link, class or record that can't be read in full.
type Damage struct {
	// Name is a pattern for its files in the data directory, or its name in NATS. It grants no access to anything.
	Name    string
	Problem string

	original string // the file of a backup that replaces it; empty if it holds no work
	corrupt  bool   // original itself is unusable
	noWork   bool   // the server writes the file again
}

// IsSettled reports whether the server carries on without the damaged data. A backup then has everything that the server has.
func (d Damage) IsSettled() bool {
	return d.noWork || d.Problem == setAside || strings.HasPrefix(d.Name, "quarantine/")
}

func (d Damage) String() string { return d.Name + ": " + d.Problem }

// Inspect finds the damage in a data directory. It only reads, so a server may be using the directory.
//
// A deleted file is found only if another one refers to it. Nothing refers to a link, a class or personal progress, and the server
// deletes those too.
func Inspect(ctx context.Context, dir fs.FS) ([]Damage, error) {
	return inspect(ctx, dir, 1, func(string, fs.FileInfo, []byte) error { return nil })
}

// inspect is Inspect, and passes each readable file to use. Later passes only read the files that have appeared in the meantime.
func inspect(ctx context.Context, dir fs.FS, passes int, use func(name string, info fs.FileInfo, content []byte) error) ([]Damage, error) {
	found, seen := map[string]Damage{}, map[string]bool{}
	visit := func(name string, entry fs.DirEntry, err error) error {
		if err == nil && (entry.IsDir() || seen[name]) {
			return ctx.Err()
		}
		var f file
		if err == nil {
			if f, err = readFile(dir, name); err != nil || f.damage != nil { // a server may be rewriting or removing it
				f, err = readFile(dir, name)
			}
		}
		switch {
		case errors.Is(err, fs.ErrNotExist): // deleted in the meantime, or never created by this version
			return ctx.Err()
		case isUnreadable(err):
			f.damage = damageOf(name, "can't be read ("+errors.Unwrap(err).Error()+")")
			err = nil
		case err == nil:
			err = use(name, f.info, f.content)
		}
		if passes > 1 {
			seen[name] = true
		}
		if d := f.damage; d != nil && !found[d.Name].corrupt {
			found[d.Name] = *d
		}
		return cmp.Or(err, ctx.Err())
	}
	for _, top := range slices.Repeat(archived, passes) {
		if err := fs.WalkDir(dir, top, visit); err != nil {
			return nil, err
		}
	}
	missing, err := missingRecords(ctx, dir)
	maps.Copy(found, missing)
	return slices.SortedFunc(maps.Values(found), func(a, b Damage) int { return cmp.Compare(a.Name, b.Name) }), err
}

// isUnreadable reports whether the disk fails to read a file. A lack of permissions or of file descriptors says nothing about the file.
func isUnreadable(err error) bool {
	failed, ok := err.(*fs.PathError)
	if !ok {
		return false
	}
	errno, ok := failed.Err.(syscall.Errno)
	return ok && !errno.Temporary() && !errors.Is(errno, fs.ErrPermission)
}

type file struct {
	info    fs.FileInfo
	content []byte // its size may differ from info's
	damage  *Damage
}

func readFile(dir fs.FS, name string) (f file, err error) {
	opened, err := dir.Open(name)
	if err != nil {
		return f, err
	}
	defer opened.Close()
	if f.info, err = opened.Stat(); err != nil {
		return f, err
	}
	if f.content, err = io.ReadAll(opened); err == nil {
		f.damage = check(dir, name, f.content)
	}
	return f, err
}

const (
	changed  = "doesn't match its checksum"
	setAside = "was found damaged by the server"
)

// check returns the damage that a file shows, or nil.
func check(dir fs.FS, name string, content []byte) *Damage {
	switch folder, base := path.Split(name); {
	case folder == RecordsDir+"/" && records.CheckFile(base, content) != nil,
		folder == LinksDir+"/" && moment.ValidName(base) && moment.NameOf(string(content)) != base,
		folder == ClassesDir+"/" && path.Ext(base) == ".class" && register.CheckFile(content) != nil:
		return damageOf(name, changed)
	case folder == ClassesDir+"/damaged/":
		if original := path.Join(ClassesDir, base); !exists(dir, original) {
			return &Damage{Name: name, Problem: setAside, original: original}
		}
	}
	switch err := journal.CheckFile(dir, name, content); {
	case errors.Is(err, journal.ErrDamaged), errors.Is(err, journal.ErrNote):
		return damageOf(name, changed)
	case errors.Is(err, journal.ErrQuarantined):
		return clusterDamage(name, setAside)
	case errors.Is(err, journal.ErrUnknown):
		return clusterDamage(name, "the journal is missing")
	case errors.Is(err, journal.ErrPosition):
		return clusterDamage(name, "the journal is cut short")
	}
	return nil
}

// damageOf describes a file whose own content is lost.
func damageOf(name, problem string) *Damage {
	d := &Damage{Name: name, Problem: problem, original: name}
	switch folder, base := path.Split(name); {
	case folder == "journals/" && path.Ext(base) == ".jsonl":
		d = clusterDamage(name, problem)
	case folder == "journals/", name == "served.json", name == ClassesDir+"/clock":
		return &Damage{Name: name, Problem: problem, noWork: true}
	case folder == LinksDir+"/" && moment.ValidName(base): // the full name gives access to the run
		d.Name = folder + base[:len(base)/2] + "*"
	}
	d.corrupt = true
	return d
}

// clusterDamage describes all files of a cluster, given one of them.
func clusterDamage(name, problem string) *Damage {
	stem := strings.TrimSuffix(name, path.Ext(name))
	return &Damage{Name: stem + ".*", Problem: problem, original: "journals/" + path.Base(stem) + ".jsonl"}
}

func exists(dir fs.FS, name string) bool {
	_, err := fs.Stat(dir, name)
	return !errors.Is(err, fs.ErrNotExist)
}

// settle is how long a running server gets between two steps of deleting a student or an assignment.
const settle = 500 * time.Millisecond

// missingRecords finds students without work and work without an assignment. It looks until the result stays the same.
func missingRecords(ctx context.Context, dir fs.FS) (missing map[string]Damage, err error) {
	for range 20 {
		before := missing
		if missing, err = findMissing(ctx, dir); len(missing) == 0 || maps.Equal(missing, before) || err != nil {
			break
		}
		time.Sleep(settle)
	}
	return missing, err
}

func findMissing(ctx context.Context, dir fs.FS) (map[string]Damage, error) {
	sub, err := fs.Sub(dir, RecordsDir)
	if err != nil {
		return nil, err
	}
	store, missing := records.ReadOnly(sub), map[string]Damage{}
	require := func(key, problem string) {
		if name := path.Join(RecordsDir, records.FileName(key)); !exists(dir, name) {
			missing[name] = Damage{Name: name, Problem: problem, original: name}
		}
	}
	keys, err := store.Keys(ctx, "")
	learners := learner.NewStore(store)
	for _, key := range keys { // what can't be read is reported with its file
		if id, ok := assignment.IDOf(key); ok {
			members, _ := assignment.Memberships(ctx, store, id)
			for student, membership := range members {
				if membership == learner.Listed {
					require("learner."+string(student), "is missing, although "+records.FileName(key)+" lists the student")
				}
			}
		} else if id, ok := learner.IDOf(key); ok {
			if work, err := learners.Get(ctx, id); err == nil && work.Group != "" {
				require("assignment."+work.Group, "is missing, although its students' files contain "+work.Group)
			}
		}
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
	}
	return missing, err
}
