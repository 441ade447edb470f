package apk

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"sync"

	"github.com/teleplay/teleplay"
)

// Place is a directory that may have the APK. Name says where that is, such as "in the data directory". Errors have it
// instead of the path, because people without a login read them.
type Place struct{ Dir, Name string }

// Places returns where a node looks. The operator's file comes before the one from the package, archive or image.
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

// Finder finds the APK in the first place that has one. It notices a new file at the next call.
type Finder struct {
	Places []Place
	Log    *slog.Logger

	mu   sync.Mutex
	read fs.FileInfo // the file that was read last, with the result in file and err; all are guarded by mu
	file *File
	err  error
}

// Find returns the APK. It fails with ErrMissing, or with a sentence for people that says what is wrong with the file.
func (f *Finder) Find() (*File, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, place := range f.Places {
		path := filepath.Join(place.Dir, FileName)
		info, err := os.Stat(path)
		if err != nil {
			continue
		}
		if old := f.read; old != nil && os.SameFile(old, info) && old.Size() == info.Size() && old.ModTime().Equal(info.ModTime()) {
			return f.file, f.err
		}
		f.read, f.file, f.err = info, nil, nil
		b, err := readFile(path, info)
		if err == nil {
			f.file, err = Parse(b)
		}
		if err != nil {
			f.err = teleplay.Fail(teleplay.ErrInvalid, "", fmt.Sprintf("The file %s %s %v.", FileName, place.Name, err))
		}
		if errors.Is(err, errUnreadable) { // chown and chmod change nothing that is compared above
			f.read = nil
		} else if err != nil {
			f.Log.Warn("the Android app cannot be offered; replace or delete its file", "path", path, "err", f.err)
		}
		return f.file, f.err
	}
	f.read, f.file = nil, nil
	return nil, ErrMissing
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
