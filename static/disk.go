//go:build dev && !js

package static

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"time"
)

// With the build tag "dev", the files come from the folder "assets" next to the program, which bundle.ts fills. Nothing is
// embedded, so a changed script or style sheet needs no Go compilation. No other build contains this code.

var folder = func() string {
	program, err := os.Executable()
	if err != nil {
		panic(err)
	}
	return filepath.Join(filepath.Dir(program), "assets")
}()

// FS holds the bundles and the icons.
var FS = os.DirFS(folder).(fs.ReadFileFS)

// clockSlack is how far a file's modification time can lag behind the clock.
const clockSlack = 50 * time.Millisecond

var disk struct {
	sync.Mutex
	readAt   time.Time
	assets   map[string]asset
	manifest Manifest
}

// current reads the folder again if it has changed.
func current() (map[string]asset, Manifest) {
	disk.Lock()
	defer disk.Unlock()
	now := time.Now()
	if info, err := os.Stat(folder); err == nil && info.ModTime().Before(disk.readAt.Add(-clockSlack)) {
		return disk.assets, disk.manifest
	}
	// A read fails if the bundler deletes a file in the middle of it. The next call tries again.
	if loaded, err := loadWithMessages(FS); err == nil {
		disk.readAt = now
		disk.assets = loaded
		disk.manifest = manifestOf(loaded)
	} else if disk.assets == nil {
		panic(fmt.Errorf("a development build needs its bundles in %s; run make build-dev: %w", folder, err))
	}
	return disk.assets, disk.manifest
}

func assets() map[string]asset {
	files, _ := current()
	return files
}

func manifest() Manifest {
	_, m := current()
	return m
}

func content(name string) []byte { return assets()[name].content() }
