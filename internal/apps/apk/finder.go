package apk

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"sync"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Place is a directory that may have the APK. Name says where that is, such as "in the data directory". Errors have it
// instead of the path, because people without a login read them.
type Place struct{ Dir, Name string }

// Places returns where a node looks. Of two files with one version, the operator's comes before the one from the package, archive or image.
func Places(dataDir string) []Place {
	places := []Place{{dataDir, "in the data directory"}}
	program, err := os.Executable()
	if err == nil {
		program, err = filepath.EvalSymlinks(program)
	}
	if err == nil {
		places = append(places, Place{filepath.Dir(program), "beside the program"})
	}
	return places
}

// ErrMissing means that no place has a file with the name of the APK.
var ErrMissing = errors.New("there is no " + FileName)

// Finder finds the newest APK of all places. It notices a new file at the next call.
type Finder struct {
	Places []Place
	Log    *slog.Logger

	mu   sync.Mutex
	last map[Place]reading // guarded by mu
}

// reading is what a place had when it was read.
type reading struct {
	info fs.FileInfo // nil = the place must be read again
	file *File
	err  error
}

// Find returns the APK. Without a usable one it fails with ErrMissing, or with a sentence for people that says what is wrong with a file.
func (f *Finder) Find() (newest *File, err error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	current := map[Place]reading{}
	for _, place := range f.Places {
		r := f.read(place)
		current[place], err = r, cmp.Or(err, r.err)
		if r.file != nil && (newest == nil || r.file.VersionCode > newest.VersionCode) {
			newest = r.file
		}
	}
	f.last = current
	if newest == nil {
		return nil, cmp.Or(err, ErrMissing)
	}
	return newest, nil
}

func (f *Finder) read(place Place) reading {
	path := filepath.Join(place.Dir, FileName)
	info, err := os.Stat(path)
	if err != nil {
		return reading{}
	}
	last := f.last[place]
	if old := last.info; old != nil && os.SameFile(old, info) && old.Size() == info.Size() && old.ModTime().Equal(info.ModTime()) {
		return last
	}
	r := reading{info: info}
	b, err := readFile(path, info)
	if err == nil {
		r.file, err = Parse(b)
	}
	if err == nil {
		return r
	}
	r.err = teleplay.Fail(teleplay.ErrInvalid, "", fmt.Sprintf("The file %s %s %v.", FileName, place.Name, err))
	if errors.Is(err, errUnreadable) { // chown and chmod change nothing that is compared above
		r.info = nil
	}
	if last.err == nil || last.err.Error() != r.err.Error() {
		f.Log.Warn("the Android app cannot be offered; replace or delete its file", "path", path, "err", r.err)
	}
	return r
}

var (
	errNoFile     = errors.New("is a directory or a device")
	errUnreadable = errors.New("cannot be read. Let the user of the node read it, for example with chmod 644")
)

func readFile(path string, info fs.FileInfo) ([]byte, error) {
	switch {
	case !info.Mode().IsRegular(): // Docker makes a directory if the source of a mount is missing, and opening a pipe would wait
		return nil, errNoFile
	case info.Size() > MaxSize:
		return nil, errTooLarge
	}
	file, err := os.Open(path)
	if err != nil {
		return nil, errUnreadable
	}
	defer file.Close()
	b := make([]byte, info.Size())
	if _, err := io.ReadFull(file, b); err != nil {
		return nil, errUnreadable
	}
	return b, nil
}
