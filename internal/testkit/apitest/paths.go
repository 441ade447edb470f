package apitest

import (
	"os"
)

// InRepository turns a path from the root of the repository into one from the folder of the running test.
func InRepository(path string) string {
	for root := ".."; len(root) < 30; root += "/.." {
		if _, err := os.Stat(root + "/go.mod"); err == nil {
			return root + "/" + path
		}
	}
	return path
}

func SampleAPKDir() string { return InRepository("internal/apps/apk/testdata") }
