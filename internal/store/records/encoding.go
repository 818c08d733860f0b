package records

import (
	"bytes"
	"fmt"
	"hash/crc32"
	"strconv"
	"strings"
	"time"

	"raftplayground/internal/store/storeerr"
)

// A stored record is one line followed by the value:
//
//	VERSION CHECKSUM SAVED EXPIRES
//
// The checksum is the CRC-32 of everything after it. Times are Unix nanoseconds, and 0 means none.
const formatVersion = 1

func encode(r Record) []byte {
	rest := append(fmt.Appendf(nil, "%d %d\n", toNanos(r.Saved), toNanos(r.Expires)), r.Value...)
	return append(fmt.Appendf(nil, "%d %s ", formatVersion, checksum(rest)), rest...)
}

func decode(data []byte) (Record, error) {
	field, data, _ := bytes.Cut(data, []byte(" "))
	version, err := strconv.Atoi(string(field))
	if err == nil && version > formatVersion {
		return Record{}, storeerr.ErrNewer // a server keeps its hands off it during a rolling upgrade
	}
	sum, rest, _ := bytes.Cut(data, []byte(" "))
	if version != formatVersion || string(sum) != checksum(rest) {
		return Record{}, ErrDamaged
	}
	times, value, _ := bytes.Cut(rest, []byte("\n"))
	var saved, expires int64
	if _, err := fmt.Fscan(strings.NewReader(string(times)), &saved, &expires); err != nil {
		return Record{}, ErrDamaged
	}
	return Record{Value: value, Saved: fromNanos(saved), Expires: fromNanos(expires)}, nil
}

func checksum(data []byte) string { return fmt.Sprintf("%08x", crc32.ChecksumIEEE(data)) }

func toNanos(t time.Time) int64 {
	if t.IsZero() {
		return 0
	}
	return t.UnixNano()
}

func fromNanos(n int64) time.Time {
	if n == 0 {
		return time.Time{}
	}
	return time.Unix(0, n).UTC()
}
