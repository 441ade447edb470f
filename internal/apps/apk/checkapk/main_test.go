package main

import "testing"

func TestAnOutdatedAPKIsRefused(t *testing.T) {
	const built = 29975040 * 60
	for changed, refused := range map[int64]bool{built - 600: false, built + 59: false, built + 60: true} {
		if err := checkFile("../testdata/teleplay.apk", changed); (err != nil) != refused {
			t.Errorf("a change %d s after the build gives the error %v", changed-built, err)
		}
	}
}
