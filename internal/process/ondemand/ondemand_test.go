package ondemand

import (
	"bytes"
	"compress/gzip"
	"errors"
	"io"
	"io/fs"
	"path"
	"slices"
	"testing"
	"testing/fstest"
)

func TestAnArchiveIsDownloadedOnceWhenItsFirstFileIsRead(t *testing.T) {
	files := fstest.MapFS{"index/a": {Data: []byte("1")}, "one/b": {Data: []byte("2")}, "one/c": {Data: []byte("3")}, "two/d": {}}
	Offer("set", files, path.Dir)
	archives, err := Archives()
	if err != nil {
		t.Fatal(err)
	}
	var downloaded []string
	Download = func(archive string) []byte {
		downloaded = append(downloaded, archive)
		z, err := gzip.NewReader(bytes.NewReader(archives[archive]))
		if err != nil {
			t.Fatal(err)
		}
		plain, _ := io.ReadAll(z)
		return plain
	}
	hosted = remote{}
	set := Open("set")
	if names, err := fs.Glob(set, "*/*"); err != nil || len(names) != len(files) || !slices.Equal(downloaded, []string{Index}) {
		t.Errorf("listed %v (%v) after downloading %v", names, err, downloaded)
	}
	for _, name := range []string{"index/a", "one/b", "one/c"} {
		if got, err := fs.ReadFile(set, name); err != nil || !bytes.Equal(got, files[name].Data) {
			t.Errorf("%s: %q, %v", name, got, err)
		}
	}
	if _, err := set.Open("two/missing"); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("a missing file: %v", err)
	}
	if !slices.Equal(downloaded, []string{Index, "one"}) {
		t.Errorf("downloaded %v", downloaded)
	}
}
