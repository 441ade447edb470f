package service

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/atomicfile"
	"github.com/teleplay/teleplay/internal/config/system"
)

// Windows identifies accounts by SIDs, which unlike their names are the same in all languages.
const (
	systemSID         = "S-1-5-18"
	administratorsSID = "S-1-5-32-544"
	// serviceSID is a hash of Name, so the folders can get their rights before the service exists.
	serviceSID = "S-1-5-80-65336792-497692093-702308133-1985143655-594558760"
)

// These are the rights of the folders and of all in them, in Windows' notation SDDL.
const (
	// The administrators own the folder, it inherits nothing, and they and the system may do everything.
	baseRights = "O:BAD:P(A;OICI;FA;;;SY)(A;OICI;FA;;;BA)"
	// Users and the service may read and execute.
	programRights = baseRights + "(A;OICI;0x1200a9;;;BU)(A;OICI;0x1200a9;;;" + serviceSID + ")"
	// The service may also write and delete, and users may do nothing.
	homeRights = baseRights + "(A;OICI;0x1301bf;;;" + serviceSID + ")"
)

// checkedLevels reaches the files in the data directory, but not the many files of the cache.
const checkedLevels = 2

// companions are the files that a node looks for beside its program.
var companions = []string{"ffmpeg.exe", "ffprobe.exe", "teleplay.apk"}

// protect creates a folder with these rights, or gives them to the existing one.
//
// Each user may create folders in ProgramData, and files in those that have no rights of their own. An owner can
// always get access again, and a link would lead the rights and the data elsewhere. So protect refuses both.
func (i *Installer) protect(dir, rights string) error {
	if err := i.guard.mkdir(dir, rights); !errors.Is(err, fs.ErrExist) {
		return err
	}
	if err := i.checkOwners(dir, checkedLevels); err != nil {
		return err
	}
	if err := i.guard.setRights(dir, rights); err != nil {
		return err
	}
	return i.checkOwners(dir, checkedLevels) // until now, another user could add a file
}

func (i *Installer) checkOwners(path string, levels int) error {
	info, err := os.Lstat(path)
	if err != nil {
		return err
	}
	if info.Mode().Type()&^fs.ModeDir != 0 { // a junction is an irregular file
		return fmt.Errorf("%s is a link: remove it, and install again. For another disk, use the settings DATA_DIR or CACHE_DISK_DIR", path)
	}
	owner, err := i.guard.owner(path)
	if err != nil && !errors.Is(err, fs.ErrPermission) {
		return err
	}
	if err != nil || !slices.Contains([]string{systemSID, administratorsSID, serviceSID, i.user}, owner) {
		return fmt.Errorf("%s belongs to another user, who could read or change it: move it away, and install again", path)
	}
	if levels == 0 || !info.IsDir() {
		return nil
	}
	entries, err := os.ReadDir(path)
	for _, entry := range entries {
		if err := i.checkOwners(filepath.Join(path, entry.Name()), levels-1); err != nil && !errors.Is(err, fs.ErrNotExist) { // the node may run
			return err
		}
	}
	return err
}

// copyPrograms copies this program and its companions. Those of an earlier installation stay if there are no new ones.
func (i *Installer) copyPrograms() error {
	for _, name := range companions {
		if from := filepath.Join(filepath.Dir(i.self), name); exists(from) {
			if err := replace(filepath.Join(i.Programs, name), from); err != nil {
				return err
			}
		}
	}
	return replace(i.program(), i.self)
}

const replacedSuffix = ".replaced"

// replace copies a file to path. It renames the file that is there, because Windows cannot overwrite a program that runs.
func replace(path, from string) error {
	next, old := path+".new", path+"."+rand.Text()+replacedSuffix
	if err := copyFile(next, from); err != nil {
		return err
	}
	defer os.Remove(next)
	if err := system.Rename(path, old); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if err := system.Rename(next, path); err != nil {
		return errors.Join(err, system.Rename(old, path))
	}
	return nil
}

func copyFile(path, from string) error {
	source, err := os.Open(from)
	if err != nil {
		return err
	}
	defer source.Close()
	return atomicfile.WriteWith(path, func(w io.Writer) error {
		_, err := io.Copy(w, source)
		return err
	})
}

// removePrograms deletes the installed programs. One that still runs stays.
func (i *Installer) removePrograms() {
	_ = system.Remove(i.program()) // the service's process ends a moment after it has stopped
	for _, name := range companions {
		_ = system.Remove(filepath.Join(i.Programs, name))
	}
	i.removeReplaced()
}

// removeReplaced deletes the programs of earlier installations. One that still runs stays.
func (i *Installer) removeReplaced() {
	entries, _ := os.ReadDir(i.Programs)
	for _, entry := range entries {
		if strings.HasSuffix(entry.Name(), replacedSuffix) {
			_ = system.Remove(filepath.Join(i.Programs, entry.Name()))
		}
	}
}
