package storeerr

import (
	"context"
	"fmt"
	"io/fs"
	"net"
	"strings"
	"syscall"
	"testing"
)

func TestOnlyPermanentFailuresHaveARemedy(t *testing.T) {
	onDisk := func(err error) error { return Unavailable(&fs.PathError{Op: "open", Path: "records/r-a", Err: err}) }
	for err, want := range map[error]string{
		fmt.Errorf("record a: %w", ErrDamaged): "data restore",
		ErrNewer:                               "newer version",
		onDisk(syscall.EACCES):                 "read and write",
		onDisk(syscall.EROFS):                  "read and write",
		onDisk(syscall.ENOSPC):                 "free up space",
		onDisk(syscall.EIO):                    "",
		onDisk(syscall.EMFILE):                 "",
		onDisk(syscall.ENOENT):                 "",
		Unavailable(context.DeadlineExceeded):  "",
		Unavailable(&net.OpError{Op: "dial", Err: syscall.EPERM}): "",
		fs.ErrPermission: "",
	} {
		if got := Remedy(err); !strings.Contains(got, want) || (got == "") != (want == "") {
			t.Errorf("%v: got %q, want %q", err, got, want)
		}
	}
}
