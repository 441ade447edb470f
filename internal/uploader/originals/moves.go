package originals

import (
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
)

// maxLocalPath is the length in bytes of the longest result of LocalPath that servers keep.
const maxLocalPath = 1024

// LocalPath returns the absolute path of the file as a text that the server keeps and Places.Left reads. It is quoted,
// because a path may have any bytes.
func (f File) LocalPath() string {
	abs, err := filepath.Abs(f.Path)
	if quoted := strconv.Quote(abs); err == nil && len(quoted) <= maxLocalPath {
		return quoted
	}
	return "unknown"
}

// Places knows where the sources of a search are on this machine.
type Places struct {
	files map[string]string // the path of each file that was found, by its source
	roots map[string]string // the same for the paths of the search
}

// Left reports whether the content of f is no longer at an earlier source, so that f may have been moved from there. localPath
// is what LocalPath had returned for that source; "" = unknown. gone is the first folder in the source that no longer exists;
// "" = none. If the place cannot be examined, the content counts as still there.
func (p Places) Left(f File, fingerprint, source, localPath string) (left bool, gone string) {
	earlier, known := p.pathOf(source, localPath)
	if !known {
		return false, ""
	}
	if !isGone(earlier) {
		other, err := File{Path: earlier}.Current()
		if err != nil || other.Size != f.Size {
			return err == nil, ""
		}
		sum, err := other.Fingerprint()
		return err == nil && sum != fingerprint, ""
	}
	for strings.Contains(source, "/") {
		source, earlier = path.Dir(source), filepath.Dir(earlier)
		if libraryName(filepath.Base(earlier)) != path.Base(source) || !isGone(earlier) {
			break
		}
		gone = source
	}
	return true, gone
}

func (p Places) pathOf(source, localPath string) (_ string, known bool) {
	if found, ok := p.files[source]; ok {
		return found, true
	}
	if recorded, err := strconv.Unquote(localPath); err == nil && filepath.IsAbs(recorded) {
		return recorded, true
	}
	for dir := path.Dir(source); dir != "." && dir != "/"; dir = path.Dir(dir) {
		if root, ok := p.roots[dir]; ok {
			return filepath.Join(root, filepath.FromSlash(source[len(dir):])), true
		}
	}
	return "", false
}

func isGone(path string) bool {
	_, err := os.Lstat(path)
	return errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOTDIR)
}
