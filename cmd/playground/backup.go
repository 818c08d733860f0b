package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"

	"github.com/mattn/go-isatty"

	"raftplayground/internal/store/disk"
	"raftplayground/internal/store/transfer"
)

// standardStream is the file name for standard input or output, which is the only way into and out of a container without a shell.
const standardStream = "-"

// backUp writes a data directory or NATS to an archive. It reports on stderr, because stdout may be the archive.
func backUp(ctx context.Context, o dataOptions, log *slog.Logger, stdout, stderr io.Writer) int {
	dir := o.dir
	if o.cluster != "" {
		var err error
		if dir, err = os.MkdirTemp("", "playground-"); err != nil {
			return failed(stderr, fmt.Errorf("%w; set TMPDIR to a writable directory", err))
		}
		defer os.RemoveAll(dir)
		o.dir = dir
		if code := copyBetween(ctx, o, true, log, io.Discard, stderr); code != exitOK {
			return code
		}
	}
	var contents transfer.Contents
	err := writeArchive(o.rest[0], stdout, func(w io.Writer) (err error) {
		contents, err = transfer.Pack(ctx, os.DirFS(dir), w)
		return err
	})
	if errors.Is(err, transfer.ErrEmpty) {
		err = fmt.Errorf("%w, so the backup would be empty; use the same -data or -cluster as the server", err)
	}
	if err != nil {
		return failed(stderr, fmt.Errorf("no backup was made: %w", err))
	}
	fmt.Fprintf(stderr, "The backup is complete. Clusters: %d, links: %d, classes: %d, records: %d.\n",
		contents.Clusters, contents.Links, contents.Classes, contents.Records)
	return exitOK
}

// writeArchive replaces an earlier backup only once the new one is on disk.
func writeArchive(name string, stdout io.Writer, write func(io.Writer) error) error {
	if name == standardStream {
		if file, ok := stdout.(*os.File); ok && isatty.IsTerminal(file.Fd()) {
			return errors.New("a terminal would corrupt the archive; redirect the output to a file, and don't give a container a terminal (-t)")
		}
		return write(stdout)
	}
	if info, err := os.Stat(name); err == nil && !info.Mode().IsRegular() {
		return fmt.Errorf("%s isn't a regular file; name a file such as backup.tar.gz, or - for standard output", name)
	}
	temp, err := os.CreateTemp(filepath.Dir(name), filepath.Base(name)+".part")
	if err != nil {
		return err
	}
	defer os.Remove(temp.Name())
	if err := errors.Join(write(temp), temp.Sync(), temp.Close()); err != nil {
		return err
	}
	if err := disk.Rename(temp.Name(), name); err != nil {
		return err
	}
	return disk.SyncDir(filepath.Dir(name))
}

// restore unpacks a whole archive, and only then copies it into a data directory or NATS.
func restore(ctx context.Context, o dataOptions, log *slog.Logger, stdout, stderr io.Writer) (exit int) {
	archive := os.Stdin
	if name := o.rest[0]; name != standardStream {
		var err error
		if archive, err = os.Open(name); err != nil {
			fmt.Fprintln(stderr, "playground:", err)
			return exitUnusable
		}
		defer archive.Close()
	}
	to, closeStore, code := openStore(ctx, o, &exit, log, stderr)
	if to == nil {
		return code
	}
	defer closeStore()

	// In a container, only the data directory may be writable.
	unpacked, err := os.MkdirTemp(o.dir, "restoring-")
	if err != nil {
		return failed(stderr, fmt.Errorf("%w; with -cluster, set TMPDIR to a writable directory", err))
	}
	defer os.RemoveAll(unpacked)
	if err := transfer.Unpack(ctx, archive, unpacked); err != nil {
		return failed(stderr, fmt.Errorf("nothing was restored: %w", err))
	}
	from, code := openDirectory(unpacked, "", log, stderr)
	if from == nil {
		return code
	}
	defer from.Close()
	return copyAll(ctx, from, to, log, stdout, stderr)
}

func failed(stderr io.Writer, err error) int {
	fmt.Fprintln(stderr, "playground:", err)
	return exitFailed
}
