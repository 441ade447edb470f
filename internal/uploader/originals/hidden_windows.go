package originals

import (
	"io/fs"
	"syscall"
)

// hasHiddenFlag reports whether the system hides a file whatever its name is.
func hasHiddenFlag(info fs.FileInfo) bool {
	data, ok := info.Sys().(*syscall.Win32FileAttributeData)
	return ok && data.FileAttributes&syscall.FILE_ATTRIBUTE_HIDDEN != 0
}
