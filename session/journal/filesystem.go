package journal

import (
	"io"
	"os"

	"raftplayground/internal/store/disk"
)

// fileSystem is the part of the operating system that Files needs. Tests replace it with one that fails at any step.
type fileSystem interface {
	open(path string, flag int) (file, error)
	rename(from, to string) error
	remove(path string) error
	// syncDir makes the names in a directory durable: a synced file can still lose its name in a power failure.
	syncDir(path string) error
	// room returns the free and the total bytes of the file system that contains a directory; an error if they are
	// unknown.
	room(dir string) (free, all uint64, err error)
}

type file interface {
	io.ReadWriteCloser
	io.WriterAt
	Truncate(size int64) error
	Sync() error
	Stat() (os.FileInfo, error)
}

// osFiles uses the operating system's files.
type osFiles struct{}

// Journals are private: other users of the machine must not read them.
const (
	filePerm = 0o600
	dirPerm  = 0o700
)

func (osFiles) open(path string, flag int) (file, error) {
	f, err := os.OpenFile(path, flag, filePerm)
	if err != nil {
		return nil, err
	}
	return f, nil
}

func (osFiles) rename(from, to string) error { return disk.Rename(from, to) }

func (osFiles) remove(path string) error { return disk.Remove(path) }

func (osFiles) syncDir(path string) error { return disk.SyncDir(path) }

func (osFiles) room(dir string) (free, all uint64, err error) { return disk.Room(dir) }

// readFile returns at most the first limit+1 bytes of a file.
func readFile(fs fileSystem, path string, limit int64) ([]byte, error) {
	f, err := fs.open(path, os.O_RDONLY)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return io.ReadAll(io.LimitReader(f, limit+1))
}

// replaceFile replaces a file's content atomically and durably: at any moment, also after a power failure, it has
// either the old or the new content.
func replaceFile(fs fileSystem, path string, content []byte) error {
	return replace(fs, path, content, file.Sync)
}

// replaceFileSoon is replaceFile without a sync: after a power failure the file may be empty.
func replaceFileSoon(fs fileSystem, path string, content []byte) error {
	return replace(fs, path, content, func(file) error { return nil })
}

func replace(fs fileSystem, path string, content []byte, sync func(file) error) error {
	temporary := path + temporarySuffix
	f, err := fs.open(temporary, os.O_CREATE|os.O_TRUNC|os.O_WRONLY)
	if err != nil {
		return err
	}
	if _, err = f.Write(content); err == nil {
		err = sync(f)
	}
	if closed := f.Close(); err == nil {
		err = closed
	}
	if err == nil {
		err = fs.rename(temporary, path)
	}
	if err != nil {
		_ = fs.remove(temporary) // otherwise the next start does it
	}
	return err
}
