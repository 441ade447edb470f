//go:build !unix

package originals

import "os"

// changeTime returns 0, which means unknown.
func changeTime(*os.File) int64 { return 0 }
