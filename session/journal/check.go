package journal

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"unicode/utf8"
)

// ValidName reports whether a journal can have this name: up to 64 lowercase letters, digits, hyphens and underscores,
// starting with a letter or digit. Every write checks it, so it avoids regular expressions.
func ValidName(name string) bool {
	for i := range len(name) {
		c := name[i]
		isAlphanumeric := 'a' <= c && c <= 'z' || '0' <= c && c <= '9'
		isSeparator := i > 0 && (c == '_' || c == '-')
		if !isAlphanumeric && !isSeparator {
			return false
		}
	}
	return name != "" && len(name) <= 64 && !isDevice(name)
}

// isDevice reports whether Windows reserves the name for a device, with any extension.
func isDevice(name string) bool {
	if len(name) == 4 && '0' <= name[3] && name[3] <= '9' {
		return name[:3] == "com" || name[:3] == "lpt"
	}
	return name == "con" || name == "prn" || name == "aux" || name == "nul"
}

// Short returns the beginning of a journal's name. The log uses it for the session and everything that belongs to it.
// It is long enough to distinguish sessions and to find their files.
func Short(name string) string { return name[:min(6, len(name))] }

// Wrap adds the journal's name to an error.
func Wrap(name string, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("journal %s: %w", Short(name), err)
}

// CheckCall returns an error for an invalid name or a context that has ended.
func CheckCall(ctx context.Context, name string) error {
	if !ValidName(name) {
		return fmt.Errorf("%.70q: %w", name, ErrName)
	}
	return ctx.Err()
}

// CheckValue returns an error unless value is one line of JSON of at most limit bytes.
func CheckValue(what string, value []byte, limit int) error {
	switch {
	case len(value) > limit:
		return fmt.Errorf("%w: the %s is %d bytes, but the limit is %d", ErrTooLarge, what, len(value), limit)
	case bytes.IndexByte(value, '\n') >= 0 || !json.Valid(value):
		return fmt.Errorf("%w: %s %.40q", ErrNotJSON, what, value)
	}
	return nil
}

// CheckRecords returns an error if any of the records is invalid.
func CheckRecords(records [][]byte) error {
	for _, r := range records {
		if err := CheckValue("record", r, MaxRecord); err != nil {
			return err
		}
	}
	return nil
}

// CheckNote returns an error if a mark or a keyframe is invalid or ahead of the journal.
func CheckNote(what string, at, reached Position, value []byte, limit int) error {
	if at > reached {
		return fmt.Errorf("%w: the %s is for position %d, but the journal is at %d", ErrPosition, what, at, reached)
	}
	return CheckValue(what, value, limit)
}

// PositionError returns the ErrPosition for a journal that is at reached.
func PositionError(at, reached Position) error {
	return fmt.Errorf("%w: it is at %d, not %d", ErrPosition, reached, at)
}

// CutReason turns any text into a valid reason: UTF-8, not empty and not too long.
func CutReason(reason string) string {
	reason = strings.ToValidUTF8(reason, "?")
	if len(reason) > MaxReason {
		reason = reason[:MaxReason]
		for !utf8.ValidString(reason) {
			reason = reason[:len(reason)-1]
		}
	}
	if reason == "" {
		return "no reason given"
	}
	return reason
}
