//go:build !windows

package originals

import "io/fs"

func hasHiddenFlag(fs.FileInfo) bool { return false }
