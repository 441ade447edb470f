package config

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// Path is a file or directory that a setting names.
type Path struct {
	Setting string
	Name    string // absolute
	Written bool   // true = a directory to which the node writes; false = a file that it reads
}

func (p Path) String() string { return fmt.Sprintf("%s (%s)", p.Name, p.Setting) }

// Paths returns the files and directories that a node with these settings uses.
func (s *Settings) Paths() (paths []Path) {
	add := func(setting, name string, written bool) {
		if abs, err := filepath.Abs(name); name != "" && err == nil {
			paths = append(paths, Path{setting, abs, written})
		}
	}
	add("DATA_DIR", string(s.DataDir), true)
	if dir, _, on := s.DiskCache(); on {
		add("CACHE_DISK_DIR", dir, true)
	}
	if file, ok := strings.CutPrefix(string(s.DatabaseURL), "sqlite:///"); ok {
		add("DATABASE_URL", filepath.Dir(file), true)
	}
	if program := string(s.FFmpegPath); filepath.IsAbs(program) { // not "off", or a name in PATH
		add("FFMPEG_PATH", program, false)
	}
	files := s.files()
	for _, setting := range slices.Sorted(maps.Keys(files)) {
		add(setting, files[setting], false)
	}
	return paths
}

// PrivatePaths returns the absolute paths of the node's data and settings, which ffmpeg and vips must not read.
func (s *Settings) PrivatePaths() (paths []string) {
	names := []string{".env", ".env.txt", string(s.DiskDir)} // a cache that is turned off still has its files
	for _, p := range s.Paths() {
		if p.Setting != "FFMPEG_PATH" {
			names = append(names, p.Name)
		}
	}
	entries, _ := os.ReadDir(string(s.DataDir))
	for _, e := range entries {
		if e.Type()&fs.ModeSymlink != 0 { // a part of the data is on another disk
			names = append(names, filepath.Join(string(s.DataDir), e.Name()))
		}
	}
	for _, name := range names {
		if abs, err := filepath.Abs(name); name != "" && err == nil {
			paths = append(paths, abs)
		}
	}
	return paths
}

// files returns the values of the settings whose names end with _FILE, by these names.
func (s *Settings) files() map[string]string {
	if s.local != nil {
		return s.local.files()
	}
	files := map[string]string{}
	for _, vars := range []map[string]string{s.Vars, s.operatorVars} { // Vars lacks the files of the secrets that were read
		for name, value := range vars {
			if strings.HasSuffix(name, "_FILE") && IsSetting(name) {
				files[name] = value
			}
		}
	}
	return files
}

// TryWriting fails if this process could not create dir, or a file in it. It leaves nothing behind.
func TryWriting(dir string) error {
	probe, err := os.MkdirTemp(dir, ".probe")
	switch parent := filepath.Dir(dir); {
	case err == nil:
		return os.Remove(probe)
	case errors.Is(err, fs.ErrNotExist) && parent != dir:
		return TryWriting(parent)
	}
	return &fs.PathError{Op: "write to", Path: dir, Err: errors.Unwrap(err)}
}
