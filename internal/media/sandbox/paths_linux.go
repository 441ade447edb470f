package sandbox

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// systemFiles are patterns for programs, libraries, drivers and fonts. They lack most of /etc, which may have the settings of a service.
// Landlock itself closes what /proc has about the memory and the files of other processes.
const systemFiles = `/usr /bin /sbin /lib /lib32 /lib64 /opt /nix/store /gnu/store /home/linuxbrew/.linuxbrew /proc /sys
	/run/opengl-driver /var/cache/fontconfig /etc/ld.so.* /etc/ld-musl-* /etc/fonts /etc/localtime /etc/passwd /etc/group /etc/nsswitch.conf
	/etc/hosts /etc/gai.conf /etc/ssl/openssl.cnf /etc/pki/tls/openssl.cnf /etc/crypto-policies /etc/gnutls /etc/gcrypt
	/etc/libva.conf /etc/drirc /etc/OpenCL /etc/vulkan /etc/glvnd /etc/nvidia /etc/igfx_user_feature*`

// installedFiles are relative to the directory of a program. The directory above may be somebody's home.
const installedFiles = `. ../lib ../lib64 ../libexec ../etc/fonts ../fonts ../share/fonts ../share/fontconfig ../share/libdrm ../share/drirc.d`

// libraryVariables list directories with libraries or drivers.
const libraryVariables = "LD_LIBRARY_PATH LIBVA_DRIVERS_PATH"

// readable returns the directories and files that the program may read, without symbolic links.
func (p Policy) readable() (paths []string) {
	private := []string{"/dev"} // it has the disks
	for _, path := range p.Private {
		private = append(private, filepath.Join(resolve(filepath.Dir(path)), filepath.Base(path)), resolve(path))
	}
	roots := glob(systemFiles)
	for _, program := range p.Programs {
		target := resolve(program)
		roots = append(roots, target) // it may be in DATA_DIR
		for name := range strings.FieldsSeq(installedFiles) {
			roots = append(roots, filepath.Join(resolve(filepath.Dir(program)), name), filepath.Join(filepath.Dir(target), name))
		}
	}
	for name := range strings.FieldsSeq(libraryVariables) {
		roots = append(roots, filepath.SplitList(os.Getenv(name))...)
	}
	if p.Wide {
		roots = append(roots, "/")
	}
	slices.Sort(roots)
	for _, root := range slices.Compact(roots) {
		if root, err := filepath.EvalSymlinks(root); err == nil && filepath.IsAbs(root) && !slices.Contains(private, root) {
			paths = append(paths, without(root, private)...)
		}
	}
	return paths
}

// without returns paths that have all of root but the private paths below it. Landlock can only allow, so a directory
// above a private path is replaced by its other entries.
func without(root string, private []string) (paths []string) {
	below := slices.DeleteFunc(slices.Clone(private), func(path string) bool { return !strings.HasPrefix(path, strings.TrimSuffix(root, "/")+"/") })
	if len(below) == 0 {
		return []string{root}
	}
	entries, _ := os.ReadDir(root) // what cannot be listed stays closed
	for _, e := range entries {
		path := filepath.Join(root, e.Name())
		isPrivate := slices.ContainsFunc(below, func(p string) bool { return strings.HasPrefix(path, p) }) // also copies like .env.old
		if !isPrivate && e.Type()&os.ModeSymlink == 0 {
			paths = append(paths, without(path, below)...)
		}
	}
	return paths
}

// resolve returns a path without symbolic links. Its end need not exist yet.
func resolve(path string) string {
	if target, err := filepath.EvalSymlinks(path); err == nil {
		return target
	}
	if dir := filepath.Dir(path); dir != path {
		return filepath.Join(resolve(dir), filepath.Base(path))
	}
	return path
}

// glob returns the paths that match a list of patterns with spaces.
func glob(patterns string) (paths []string) {
	for pattern := range strings.FieldsSeq(patterns) {
		found, _ := filepath.Glob(pattern)
		paths = append(paths, found...)
	}
	return paths
}
