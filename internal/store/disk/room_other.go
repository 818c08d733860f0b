//go:build !(darwin || dragonfly || freebsd || linux || windows)

package disk

import "errors"

// Room is not supported on this system.
func Room(string) (free, all uint64, err error) { return 0, 0, errors.ErrUnsupported }
