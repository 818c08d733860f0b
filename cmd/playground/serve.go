package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"net"
	"net/netip"
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"raftplayground/classroom/register"
	"raftplayground/internal/budget"
	"raftplayground/internal/process/desktop"
	"raftplayground/internal/process/listen"
	"raftplayground/internal/store/disk"
	"raftplayground/internal/store/layout"
	"raftplayground/internal/store/records"
	"raftplayground/internal/store/transfer"
	"raftplayground/internal/web/practice"
	"raftplayground/lesson"
	"raftplayground/ops"
	"raftplayground/session"
	"raftplayground/session/journal"
	"raftplayground/web"
	"raftplayground/web/lan"
	"raftplayground/web/moment"
)

// serve runs the server until ctx ends or the process is told to stop. A second signal ends it at once.
func serve(ctx context.Context, args []string, env environment, stdout, stderr io.Writer) int {
	clicked := desktop.DoubleClicked(release != "", len(args))
	code := serveAs(ctx, clicked, args, env, stdout, stderr)
	if clicked && code != exitOK {
		desktop.WaitForEnter(os.Stdin, stdout)
	}
	return code
}

func serveAs(ctx context.Context, clicked bool, args []string, env environment, stdout, stderr io.Writer) int {
	c, err := parseOptions("serve", args, env, stderr)
	if err != nil {
		return parseFailed(err, stdout)
	}
	ctx, stop := signal.NotifyContext(ctx, os.Interrupt, syscall.SIGTERM)
	defer stop()
	context.AfterFunc(ctx, stop)

	if clicked { // the addresses must stay on the screen
		c.logLevel = max(c.logLevel, slog.LevelWarn)
	}
	log := newLogger(c, stderr)
	warnOfUnknown(os.Environ(), log)
	opens := c.open == "yes" || c.open == "auto" && clicked
	listener, running, err := listen.Open(ctx, c.addr, !clicked, opens)
	if err != nil {
		fmt.Fprintln(stderr, "playground:", err)
		return exitFailed
	}
	if running != "" {
		fmt.Fprintf(stdout, "Raft Playground: %s\nThe playground is already running, so this opens its page.\n", running)
		<-desktop.OpenBrowser(running, stderr)
		return exitOK
	}
	defer listener.Close()
	c.web.Listener = listener.Addr()
	c.web.Contained = desktop.InContainer(env)
	c.web.Addresses = lan.Addresses

	c.limits.Memory = availableMemory()
	keepWithinMemory(c.limits.Memory)
	c.web.Version = version()
	c.limits.Viewers = listen.MaxViewers(c.limits.Viewers, log)
	manager := session.NewManager(c.limits, log)
	library, err := openLibrary(c.lessons, log)
	if err != nil {
		fmt.Fprintln(stderr, "playground:", err)
		return exitUnusable
	}
	manager.Teach(library)
	c.web.Lessons, c.web.Scorm = library, scormPackager()
	var measured *journal.Measured
	if c.data != "" {
		transfer.PrepareDir(c.data, log)
		files, err := journal.OpenFiles(c.data, log)
		if err == nil {
			defer closeSoon(func() { _ = files.Close() })
			measured = &journal.Measured{Journal: files}
			err = manager.KeepIn(measured)
		}
		if err == nil {
			c.web.Links, err = moment.OpenFiles(filepath.Join(c.data, layout.Links), moment.DefaultRoom())
		}
		if err == nil {
			c.web.Records, err = records.OpenDir(filepath.Join(c.data, layout.Records), log)
		}
		if err == nil {
			c.web.Register, err = register.Open(filepath.Join(c.data, layout.Classes), c.limits.KeepJournals, log)
		}
		if errors.Is(err, syscall.ENOTDIR) {
			err = fmt.Errorf("%w\n-data must be a directory (it is created if needed), but %s or one of its parents is a file", err, c.data)
		}
		if err != nil {
			fmt.Fprintln(stderr, "playground:", disk.Explain(c.data, err))
			return exitUnusable
		}
		checking, stopChecking := context.WithCancel(ctx)
		defer stopChecking()
		go logDamage(checking, c.data, log)
	}
	if c.cluster != "" {
		joined, leave, err := joinCluster(ctx, &c, listener, manager, log)
		if ctx.Err() != nil { // told to stop while it waited
			return exitOK
		}
		if err != nil {
			fmt.Fprintln(stderr, "playground:", err)
			return exitUnusable
		}
		defer leave()
		measured = joined
	}
	if c.web.Records == nil {
		c.web.Records = records.InMemoryWithin(budget.Memory(c.limits.Memory), log)
	}
	c.web.Records.StartSweeping()
	defer closeSoon(c.web.Records.Close)
	if c.web.Register != nil {
		defer closeSoon(c.web.Register.Close)
	}
	server, err := web.New(manager, c.web, log)
	if err != nil {
		fmt.Fprintln(stderr, "playground:", err)
		return exitUnusable
	}
	metrics, closeOps, err := serveOps(ctx, c, ops.Sources{Version: c.web.Version, Sessions: manager.Figures, Web: server.Figures, Journals: measured, Data: c.data}, log)
	if err != nil {
		fmt.Fprintln(stderr, "playground:", err)
		return exitFailed
	}
	defer closeOps()
	log.Info("started", "version", c.web.Version, "address", listener.Addr().String(), metrics,
		"memory", describeMemory(c.limits.Memory), "maxSessions", c.limits.Sessions, slog.Group("settings", c.given...))
	// In one piece: who reads the first line may read no further.
	fmt.Fprint(stdout, greeting(c, clicked, log))
	if opens {
		desktop.OpenBrowser(c.home(listen.LocalURL(listener.Addr())), stderr)
	}
	if err := server.Serve(ctx, listener); err != nil {
		fmt.Fprintln(stderr, "playground:", err)
		return exitFailed
	}
	return exitOK
}

// closeSoon closes what is kept in -data, but does not wait for a disk that hangs: the process would be killed, and what is there is whole
// at any moment.
func closeSoon(closeIt func()) {
	closed := make(chan struct{})
	go func() {
		defer close(closed)
		closeIt()
	}()
	select {
	case <-closed:
	case <-time.After(300 * time.Millisecond):
	}
}

// greeting says where the server is found: from this machine in its first line, which programs read, then from others.
func greeting(c config, clicked bool, log *slog.Logger) string {
	var b strings.Builder
	fmt.Fprintf(&b, "Raft Playground: %s\n", c.home(listen.LocalURL(c.web.Listener)))
	if c.web.URL != "" {
		fmt.Fprintf(&b, "Public URL: %s\n", c.home(c.web.URL))
	} else if at, ok := c.web.Listener.(*net.TCPAddr); ok {
		all, err := c.web.Addresses()
		if err != nil {
			log.Warn("failed to list network addresses", "error", err)
		}
		b.WriteString(forOthers(at, all, c.home))
	}
	if clicked {
		b.WriteString("Press Ctrl+C or close this window to stop.\n")
	}
	return b.String()
}

// forOthers lists the addresses for phones and other computers of the same network, a line each. Those of virtual networks, as a
// container has, lead to none of them.
func forOthers(listener *net.TCPAddr, all []lan.Address, home func(string) string) string {
	var b strings.Builder
	at, _ := netip.AddrFromSlice(listener.IP)
	for _, a := range lan.Under(at.Unmap(), all) {
		if a.Kind == lan.WiFi || a.Kind == lan.Cable {
			fmt.Fprintf(&b, "On your local network (%s): %s\n", a.Interface, home("http://"+netip.AddrPortFrom(a.IP, uint16(listener.Port)).String()))
		}
	}
	return b.String()
}

// openLibrary returns the built-in lessons, and those in a directory if one is named.
func openLibrary(dir string, log *slog.Logger) (*lesson.Library, error) {
	own, err := ownLessons(dir, log)
	if err != nil {
		return nil, err
	}
	return lesson.NewLibrary(own, practice.LessonOptions(), log)
}

// ownLessons opens a directory that has a folder for each lesson, or is itself a lesson. It returns nil if dir is empty.
func ownLessons(dir string, log *slog.Logger) (fs.FS, error) {
	if dir == "" {
		return nil, nil
	}
	if _, err := os.ReadDir(dir); err != nil {
		return nil, fmt.Errorf("lessons: %w", err)
	}
	own := os.DirFS(dir)
	if all, err := lesson.Folders(own); err == nil && len(all) == 0 {
		if alone := oneLesson(dir); alone != nil {
			return alone, nil
		}
		log.Warn("no lessons found in the lessons directory", "lessons", dir, "cure", "add one subdirectory per lesson; run playground lesson new "+filepath.Join(dir, "my-lesson")+" to create one")
	}
	return own, nil
}

// home is where the playground begins, at an address of this server.
func (c config) home(server string) string {
	return strings.TrimSuffix(server, "/") + c.web.BasePath + "/"
}
