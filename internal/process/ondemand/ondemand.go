// Package ondemand keeps embedded files out of the WebAssembly engine of an exported site. An ordinary build embeds the
// files and offers them here, and the export writes them as archives. The engine downloads an archive when it first opens
// one of its files.
//
// A package takes part like this. The compiler drops the branch that isn't used, and the linker then drops the files.
//
//	if ondemand.Enabled {
//		return ondemand.Open("lessons")
//	}
//	return ondemand.Offer("lessons", embedded, archiveOf)
package ondemand

import (
	"archive/zip"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"slices"
)

// Index is the archive that the engine always needs. It lists the files of all others, as empty entries whose comment is the
// name of their archive.
const Index = "index"

// file is an offered file. Its path starts with the name of its set.
type file struct {
	path, archive string
	read          func() ([]byte, error)
}

// offered lists the files of each set. It is written only while packages are initialized.
var offered = map[string]func() ([]file, error){}

// Offer adds a set of files to Archives, and returns them. archiveOf names the archive for a file, which may be Index.
func Offer(set string, files fs.FS, archiveOf func(name string) string) fs.FS {
	offered[set] = func() (all []file, err error) {
		err = fs.WalkDir(files, ".", func(name string, d fs.DirEntry, err error) error {
			if err == nil && !d.IsDir() {
				read := func() ([]byte, error) { return fs.ReadFile(files, name) }
				all = append(all, file{path.Join(set, name), archiveOf(name), read})
			}
			return err
		})
		return all, err
	}
	return files
}

// OfferComputed adds a set with a single file, which gets its own archive. The export computes the content.
func OfferComputed(set, name string, content func() ([]byte, error)) {
	offered[set] = func() ([]file, error) { return []file{{path.Join(set, name), set, content}}, nil }
}

// Archives returns all offered files as gzipped ZIP archives, by name. That is smaller than compressing each file.
func Archives() (map[string][]byte, error) {
	members := map[string][]file{}
	for _, set := range slices.Sorted(maps.Keys(offered)) {
		files, err := offered[set]()
		if err != nil {
			return nil, fmt.Errorf("listing %s: %w", set, err)
		}
		for _, f := range files {
			members[Index] = append(members[Index], f)
			if f.archive != Index {
				members[f.archive] = append(members[f.archive], f)
			}
		}
	}
	archives := map[string][]byte{}
	for name, files := range members {
		var err error
		if archives[name], err = pack(name, files); err != nil {
			return nil, fmt.Errorf("packing %s: %w", name, err)
		}
	}
	return archives, nil
}

func pack(archive string, files []file) ([]byte, error) {
	var packed bytes.Buffer
	compressor := gzip.NewWriter(&packed)
	writer := zip.NewWriter(compressor)
	for _, f := range files {
		header := &zip.FileHeader{Name: f.path, Method: zip.Store}
		var content []byte
		if f.archive == archive {
			var err error
			if content, err = f.read(); err != nil {
				return nil, err
			}
		} else {
			header.Comment = f.archive
		}
		w, err := writer.CreateHeader(header)
		if err == nil {
			_, err = w.Write(content)
		}
		if err != nil {
			return nil, err
		}
	}
	err := errors.Join(writer.Close(), compressor.Close())
	return packed.Bytes(), err
}
