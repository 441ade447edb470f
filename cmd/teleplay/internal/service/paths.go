package service

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/teleplay/teleplay/internal/config"
)

// FFmpeg returns the path of the service's own ffmpeg, or "".
func (f Folders) FFmpeg() string {
	if path := filepath.Join(f.Programs, "ffmpeg.exe"); f.Programs != "" && exists(path) {
		return path
	}
	return ""
}

// Outside returns the paths for which the installation gives the service no rights. Empty Folders return nothing.
func (f Folders) Outside(paths []config.Path) []config.Path {
	return slices.DeleteFunc(paths, func(p config.Path) bool {
		inHome, err := filepath.Rel(f.Home, p.Name)
		return f.Home == "" || (err == nil && filepath.IsLocal(inHome))
	})
}

// GrantCommand returns the command that lets the service use a path. A file gets its rights from its folder, also when it is replaced.
func GrantCommand(p config.Path) string {
	dir, rights := p.Name, "M"
	if !p.Written {
		rights = "RX"
		if !isDir(dir) {
			dir = filepath.Dir(dir)
		}
	}
	return fmt.Sprintf(`icacls "%s" /grant "%s:(OI)(CI)%s"`, dir, account, rights)
}

func isDir(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}
