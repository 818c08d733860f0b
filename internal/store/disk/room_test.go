package disk

import (
	"errors"
	"io/fs"
	"path/filepath"
	"testing"
)

func TestRoom(t *testing.T) {
	dir := t.TempDir()
	free, all, err := Room(dir)
	if errors.Is(err, errors.ErrUnsupported) {
		t.Skip(err)
	}
	if err != nil || free == 0 || all < free {
		t.Errorf("%d of %d bytes are free, %v", free, all, err)
	}
	if _, _, err := Room(filepath.Join(dir, "missing")); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("of no directory: %v", err)
	}
}
