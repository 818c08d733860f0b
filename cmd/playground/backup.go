package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"strings"

	"github.com/mattn/go-isatty"

	"raftplayground/internal/store/disk"
	"raftplayground/internal/store/storeerr"
	"raftplayground/internal/store/transfer"
)

// standardStream is the file name for standard input or output, which is the only way into and out of a container without a shell.
const standardStream = "-"

// backUp writes a data directory or NATS to an archive. It reports on stderr, because stdout may be the archive.
func backUp(ctx context.Context, o dataOptions, log *slog.Logger, stdout, stderr io.Writer) int {
	var damage []transfer.Damage
	if o.cluster != "" {
		var err error
		if o.dir, err = os.MkdirTemp("", "playground-"); err != nil {
			return failed(stderr, fmt.Errorf("%w; set TMPDIR to a writable directory", err))
		}
		defer os.RemoveAll(o.dir)
		code := copyBetween(ctx, o, true, log, stderr, func(r transfer.Report, err error) int {
			if damage = r.Damaged; err != nil && !errors.Is(err, transfer.ErrDamaged) {
				return failed(stderr, fmt.Errorf("no backup was made: %w", err))
			}
			return exitOK
		})
		if code != exitOK {
			return code
		}
	}
	var contents transfer.Contents
	name, err := writeArchive(o.rest[0], stdout, func(w io.Writer) (complete bool, err error) {
		var found []transfer.Damage
		contents, found, err = transfer.Pack(ctx, os.DirFS(o.dir), w)
		if o.cluster == "" { // an export isn't a snapshot, so it may lack the work of a student who has just joined
			damage = found
		}
		return len(damage) == 0, err
	})
	if len(damage) > 0 {
		printDamage(stderr, "playground: some data is damaged:", damage)
		fmt.Fprintln(stderr, "To repair it, run `playground data restore` with a backup from before the damage.\n"+giveUp(o))
	} else if errors.Is(err, transfer.ErrEmpty) {
		err = fmt.Errorf("%w, so the backup would be empty; use the same -data or -cluster as the server", err)
	}
	switch {
	case err != nil:
		return failed(stderr, fmt.Errorf("no backup was made: %w", err))
	case len(damage) == 0:
		fmt.Fprintf(stderr, "The backup is complete. Clusters: %d, links: %d, classes: %d, records: %d.\n",
			contents.Clusters, contents.Links, contents.Classes, contents.Records)
		return exitOK
	case name == o.rest[0]:
		fmt.Fprintln(stderr, "The backup has everything else. Keep your earlier backups.")
	default:
		fmt.Fprintf(stderr, "Everything else was saved to %s, and %s is unchanged. Keep your earlier backups.\n", name, o.rest[0])
	}
	return exitFailed
}

// writeArchive returns the name of the file that it has written. It replaces an earlier backup only with a complete one, once that
// is on disk.
func writeArchive(name string, stdout io.Writer, write func(io.Writer) (complete bool, err error)) (string, error) {
	if name == standardStream {
		if file, ok := stdout.(*os.File); ok && isatty.IsTerminal(file.Fd()) {
			return "", errors.New("a terminal would corrupt the archive; redirect the output to a file, and don't give a container a terminal (-t)")
		}
		_, err := write(stdout)
		return name, err
	}
	if info, err := os.Stat(name); err == nil && !info.Mode().IsRegular() {
		return "", fmt.Errorf("%s isn't a regular file; name a file such as backup.tar.gz, or - for standard output", name)
	}
	temp, err := os.CreateTemp(filepath.Dir(name), filepath.Base(name)+".part")
	if err != nil {
		return "", fmt.Errorf("%w; name a file in a directory that you can write to", err)
	}
	defer os.Remove(temp.Name())
	complete, err := write(temp)
	if err := errors.Join(err, temp.Sync(), temp.Close()); err != nil {
		return "", err
	}
	if !complete {
		name = unusedName(name)
	}
	if err := disk.Rename(temp.Name(), name); err != nil {
		return "", err
	}
	return name, disk.SyncDir(filepath.Dir(name))
}

// unusedName returns name if no file has it, or else a name such as backup-damaged-1.tar.gz.
func unusedName(name string) string {
	stem := strings.TrimSuffix(name, ".tar.gz")
	for n := 1; ; n++ {
		if _, err := os.Lstat(name); err != nil {
			return name
		}
		name = fmt.Sprintf("%s-damaged-%d.tar.gz", stem, n)
	}
}

func printDamage(w io.Writer, heading string, all []transfer.Damage) {
	fmt.Fprintln(w, heading)
	for _, d := range all {
		fmt.Fprintln(w, " ", d)
	}
}

// giveUp says how to get complete backups again after damage that no backup can repair.
func giveUp(o dataOptions) string {
	if o.cluster != "" {
		return "If no backup has it, purge it from NATS, as docs/operating/scaling.md describes."
	}
	return "If no backup has it, stop the server and delete the files. If you delete an assignment, also delete its students' files. " +
		`For a student's record, the teacher uses "Replace a lost link" instead.`
}

// logDamage names the damage in a server's data directory without waiting for a visitor to run into it.
func logDamage(ctx context.Context, dir string, log *slog.Logger) {
	all, err := transfer.Inspect(ctx, os.DirFS(dir))
	if err != nil && ctx.Err() == nil {
		log.Warn("checking the data directory failed", "error", err)
	}
	for _, d := range all {
		log.Error("stored data is damaged", "file", d.Name, "problem", d.Problem, "cure", storeerr.Remedy(storeerr.ErrDamaged))
	}
}

func failed(stderr io.Writer, err error) int {
	fmt.Fprintln(stderr, "playground:", err)
	return exitFailed
}
