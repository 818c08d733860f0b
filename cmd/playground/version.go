package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"runtime"
	"runtime/debug"
)

// release is set by the build of a release: -ldflags "-X main.release=v1.2.3".
var release string

// printVersion is `playground version`. Scripts may pass it anything, so a mistake is only a warning.
func printVersion(_ context.Context, args []string, _ environment, stdout, stderr io.Writer) int {
	flags := newFlags("version", "Usage: playground version\n\nPrints the version of this program, the Go version that built it, and the platform.\n", stderr)
	if !errors.Is(flags.parseOnlyOptions(args), flag.ErrHelp) {
		writeVersion(stdout)
	}
	return exitOK
}

func writeVersion(w io.Writer) {
	fmt.Fprintf(w, "playground %s %s %s/%s\n", version(), runtime.Version(), runtime.GOOS, runtime.GOARCH)
}

// version returns the release, or else the module version that the Go tool has recorded.
func version() string {
	if release != "" {
		return release
	}
	info, ok := debug.ReadBuildInfo()
	if !ok || info.Main.Version == "" || info.Main.Version == "(devel)" {
		return "devel"
	}
	return info.Main.Version
}
