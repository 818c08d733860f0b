package journal

import (
	"context"
	"errors"
	"fmt"
	"hash/maphash"
	"io/fs"
	"log/slog"
	"os"
	"sync"
	"sync/atomic"
)

// Files stores journals in a local directory, with one file per journal:
//
//	DIR/lock                    held by the process that uses DIR
//	DIR/journals/NAME.jsonl     the header and the records: see lines.go
//	DIR/journals/NAME.mark      the latest mark: see sidecar.go
//	DIR/journals/NAME.keyframe  the latest keyframe: see sidecar.go
//	DIR/served.json             when servers were running: see files_age.go
//	DIR/quarantine/             quarantined journals: the same files, and NAME.reason
//
// Directories have mode 0700 and files 0600. On Windows they have the permissions of DIR.
//
// An append is one write, and is synced before it returns. That takes about 0.4 ms on a solid-state disk, once per
// command. Marks and keyframes are not synced: the run can be replayed without them, and a server that shuts down has
// to write thousands. No file stays open between calls, so thousands of journals need no more file descriptors than
// there are concurrent calls.
//
// One process owns the directory through the lock. Within the process, tokens distinguish the owners of a journal. The
// directory must be on a local file system.
//
// A file copied while the server was running is a valid journal as of some moment. A mark or a keyframe that is ahead
// of its journal, as after restoring such a copy, is ignored.
type Files struct {
	dir    string
	fs     fileSystem
	log    *slog.Logger
	lock   *os.File
	tokens atomic.Uint64
	seed   maphash.Seed

	calls   sync.RWMutex // each call holds a read lock
	closed  bool
	stripes [256]stripe
	served  served
}

// stripe serializes the calls for the journals whose names hash to it.
type stripe struct {
	mu    sync.Mutex
	owned map[string]*owned
}

// owned is the state of a journal that has an owner.
type owned struct {
	token   Token
	reached Position
	size    int64  // size of the file
	crc     uint32 // checksum of all lines
	suspect bool   // a write failed, so the file may be longer than size
	damage  error  // nil if the journal is not damaged
}

// OpenFiles opens a data directory, and creates it if needed. If another process uses it, the error is ErrInUse and
// contains the process id. Damage is logged; the log may contain the names of journals.
func OpenFiles(dir string, log *slog.Logger) (*Files, error) {
	return openFiles(dir, osFiles{}, log)
}

func openFiles(dir string, system fileSystem, log *slog.Logger) (*Files, error) {
	f := &Files{dir: dir, fs: system, log: log, seed: maphash.MakeSeed()}
	for _, path := range []string{dir, f.journals(), f.quarantine()} {
		if err := os.MkdirAll(path, dirPerm); err != nil {
			return nil, fmt.Errorf("data directory: %w", err)
		}
	}
	var err error
	if f.lock, err = lockDirectory(f.lockPath()); err != nil {
		return nil, fmt.Errorf("data directory %s: %w", dir, err)
	}
	if err := f.tidy(); err != nil {
		f.lock.Close()
		return nil, fmt.Errorf("data directory %s: %w", dir, err)
	}
	return f, nil
}

// Create implements Journal.
func (f *Files) Create(ctx context.Context, name string, header []byte) (token Token, err error) {
	err = f.call(ctx, name, func(s *stripe) error {
		if err := CheckValue("header", header, MaxRecord); err != nil {
			return err
		}
		if err := f.there(name); !errors.Is(err, ErrUnknown) {
			if err == nil || errors.Is(err, ErrQuarantined) {
				return ErrExists
			}
			return err
		}
		content, crc := appendHeaderLine(nil, name, header)
		if err := replaceFile(f.fs, f.path(name, linesSuffix), content); err != nil {
			return err
		}
		if err := f.fs.syncDir(f.journals()); err != nil {
			return err
		}
		token = f.own(s, name, &owned{size: int64(len(content)), crc: crc})
		return nil
	})
	return token, err
}

// Claim implements Journal.
func (f *Files) Claim(ctx context.Context, name string) (token Token, contents Contents, err error) {
	err = f.call(ctx, name, func(s *stripe) error {
		p, torn, err := f.readLines(name)
		if errors.Is(err, ErrDamaged) {
			token = f.own(s, name, &owned{damage: err})
			return err
		}
		if err != nil {
			return err
		}
		if torn > 0 {
			f.log.Warn("truncating an incomplete last write to a journal", "session", Short(name), "bytes", torn, "records", len(p.records))
			if err := f.cut(name, p.size); err != nil {
				return err
			}
		}
		if contents, err = f.contents(name, p, true); err != nil {
			return err
		}
		token = f.own(s, name, &owned{reached: contents.Reached(), size: p.size, crc: p.crc})
		return nil
	})
	return token, contents, err
}

// Append implements Journal.
func (f *Files) Append(ctx context.Context, name string, token Token, at Position, records ...[]byte) (reached Position, err error) {
	err = f.change(ctx, name, token, func(_ *stripe, o *owned) error {
		if o.damage != nil {
			return o.damage
		}
		if at != o.reached {
			return PositionError(at, o.reached)
		}
		if err := CheckRecords(records); err != nil {
			return err
		}
		if err := f.append(name, o, records); err != nil {
			return err
		}
		reached = o.reached
		return nil
	})
	return reached, err
}

// Reached implements Journal.
func (f *Files) Reached(ctx context.Context, name string, token Token, at Position, mark []byte) error {
	return f.change(ctx, name, token, func(_ *stripe, o *owned) error {
		if o.damage != nil {
			return o.damage
		}
		if err := CheckNote("mark", at, o.reached, mark, MaxMark); err != nil {
			return err
		}
		return f.overwrite(f.path(name, markSuffix), noteLine(markField, at, mark, markLength))
	})
}

// Keep implements Journal.
func (f *Files) Keep(ctx context.Context, name string, token Token, at Position, keyframe []byte) error {
	return f.change(ctx, name, token, func(_ *stripe, o *owned) error {
		if o.damage != nil {
			return o.damage
		}
		if err := CheckNote("keyframe", at, o.reached, keyframe, MaxKeyframe); err != nil {
			return err
		}
		return replaceFileSoon(f.fs, f.path(name, keyframeSuffix), noteLine(keyframeField, at, keyframe, 0))
	})
}

// Release implements Journal.
func (f *Files) Release(ctx context.Context, name string, token Token) error {
	return f.change(ctx, name, token, func(s *stripe, _ *owned) error {
		delete(s.owned, name)
		return nil
	})
}

// Read implements Journal.
func (f *Files) Read(ctx context.Context, name string) (contents Contents, err error) {
	err = f.call(ctx, name, func(*stripe) error {
		p, _, err := f.readLines(name)
		if err != nil {
			return err
		}
		contents, err = f.contents(name, p, false)
		return err
	})
	return contents, err
}

// Remove implements Journal.
func (f *Files) Remove(ctx context.Context, name string, token Token) error {
	return f.change(ctx, name, token, func(s *stripe, o *owned) error {
		if o.damage != nil {
			return o.damage
		}
		// The renamed lines tell the next start that any other files are leftovers, and not those of a lost journal.
		if err := f.fs.rename(f.path(name, linesSuffix), f.path(name, removedSuffix)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		for _, suffix := range []string{markSuffix, keyframeSuffix, removedSuffix} {
			if err := f.fs.remove(f.path(name, suffix)); err != nil && !errors.Is(err, fs.ErrNotExist) {
				return err
			}
		}
		delete(s.owned, name)
		return f.fs.syncDir(f.journals())
	})
}

// Quarantine implements Journal.
func (f *Files) Quarantine(ctx context.Context, name string, token Token, reason string) error {
	return f.change(ctx, name, token, func(s *stripe, _ *owned) error {
		return f.quarantineJournal(name, CutReason(reason), func() { delete(s.owned, name) })
	})
}

// Close implements Journal. It releases the directory.
func (f *Files) Close() error {
	f.calls.Lock()
	defer f.calls.Unlock()
	if f.closed {
		return nil
	}
	f.closed = true
	return f.lock.Close()
}

// call runs an operation that does not need ownership.
func (f *Files) call(ctx context.Context, name string, do func(*stripe) error) error {
	if err := CheckCall(ctx, name); err != nil {
		return err
	}
	f.calls.RLock()
	defer f.calls.RUnlock()
	if f.closed {
		return ErrClosed
	}
	s := &f.stripes[maphash.String(f.seed, name)%uint64(len(f.stripes))]
	s.mu.Lock()
	defer s.mu.Unlock()
	err := do(s)
	if errors.Is(err, ErrDamaged) || errors.Is(err, ErrQuarantined) {
		return err // these errors already contain the name
	}
	return Wrap(name, asFull(err))
}

// change runs an operation of the owner.
func (f *Files) change(ctx context.Context, name string, token Token, do func(*stripe, *owned) error) error {
	return f.call(ctx, name, func(s *stripe) error {
		o := s.owned[name]
		if o == nil {
			if err := f.there(name); err != nil && !errors.Is(err, ErrQuarantined) {
				return err
			}
			return ErrFenced
		}
		if o.token != token {
			return ErrFenced
		}
		return do(s, o)
	})
}

func (f *Files) own(s *stripe, name string, o *owned) Token {
	if s.owned == nil {
		s.owned = make(map[string]*owned)
	}
	o.token = Token(f.tokens.Add(1))
	s.owned[name] = o
	return o.token
}
