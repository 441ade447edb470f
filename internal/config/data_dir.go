package config

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"runtime"

	"github.com/teleplay/teleplay/internal/config/system"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// These are names of files in the data directory.
const (
	DefaultDatabase = "teleplay.db"
	KeyStoreFile    = "telegram.keys"
	LeaseFile       = "lease" // a node that leads with PostgreSQL notes its lease there
)

// LockFile is the file in the data directory that LockDataDir locks.
const LockFile = "lock"

// LockDataDir creates the data directory and locks it until unlock is called or the process ends.
// Two nodes with one data directory would use the same auth keys, and Telegram may delete a key
// that is used from two places.
//
// LockDataDir also tries to keep other users out of the directory. DataDirWarning checks the result.
func LockDataDir(dir string) (unlock func(), err error) {
	if err := system.MkdirPrivate(dir); err != nil {
		return nil, dataDirError("cannot create the data directory", dir, err)
	}
	lock, err := system.Lock(filepath.Join(dir, LockFile))
	if errors.Is(err, system.ErrLocked) {
		return nil, DirInUseError(dir)
	}
	if err != nil {
		return nil, dataDirError("cannot write to the data directory", dir, err)
	}
	return func() { lock.Close() }, nil
}

// dataDirError returns an error with a hint about how this user gets the right to write to the data
// directory.
func dataDirError(text, dir string, err error) error {
	e := teleplay.Fail(teleplay.ErrInvalid, "", fmt.Sprintf("%s %s: %v", text, dir, err))
	e.Hint = "set DATA_DIR to a directory to which this user can write"
	if _, missing := os.Stat(dir); missing == nil && errors.Is(err, fs.ErrPermission) && runtime.GOOS != "windows" {
		e.Hint += fmt.Sprintf(
			", or run as root: chown -R %d:%d %s. On an exFAT disk or a network drive, use the mount options uid=%[1]d,gid=%[2]d instead",
			os.Geteuid(), os.Getegid(), dir)
	}
	return e
}

// DataDirWarning returns a warning if other users of this machine can open the data directory, and
// otherwise "".
func DataDirWarning(dir string) string {
	if !system.IsOpenToOthers(dir) {
		return ""
	}
	if runtime.GOOS == "windows" {
		return "other users of this machine can open the directory DATA_DIR: remove their rights in its Properties, under Security"
	}
	return "other users of this machine can open the directory DATA_DIR, and TelePlay has no right to change that"
}

// DirInUseError is the error that another process uses the data directory. Its value is the path of
// the directory.
type DirInUseError string

func (d DirInUseError) Error() string {
	return fmt.Sprintf("another process uses the data directory %s. Stop that process, or give this node its own DATA_DIR.", string(d))
}

// RealPath returns the absolute path of a directory without symbolic links.
func RealPath(dir filePath) string {
	abs, err := filepath.Abs(string(dir))
	if err != nil {
		return string(dir)
	}
	if real, err := filepath.EvalSymlinks(abs); err == nil {
		return real
	}
	return abs
}

type filePath string

// notInPath matches text that is seldom meant as a part of a path: a character that only a shell,
// Windows or a template understands, a comment, another setting, the beginning of a URL, or a mark
// around a value.
var notInPath = regexp.MustCompile("[\"`$%*?<>|{}\\\\\n]|\\s(?:[#;]|//|[A-Z_]+=)|^[A-Za-z]:|://|^['=“”„‘’«»]|[',;“”’»]$")

// UnmarshalText refuses a path with text that is seldom meant, unless there is a file or directory
// with this path. Without this check, the node would store its data in a new directory with a name
// like $HOME.
func (v *filePath) UnmarshalText(b []byte) error {
	if bytes.HasPrefix(b, []byte("~")) {
		return reason("is a path that begins with ~, which only a shell understands: write the full path")
	}
	names := filepath.ToSlash(string(b[len(filepath.VolumeName(string(b))):])) // on Windows, a drive and backslashes are meant
	if part := notInPath.FindString(names); part != "" && !exists(string(b)) {
		return reason(fmt.Sprintf(
			"is a path that contains %#q, which would become a part of the name: write the plain path. If the name must have it, create the file or directory first",
			part))
	}
	*v = filePath(b)
	return nil
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
