package originals_test

import (
	"os"
	"testing"

	"github.com/teleplay/teleplay/internal/uploader/originals"
)

func TestWhereAFileHasLeft(t *testing.T) {
	tree(t, "TV/New/1.mkv", "TV/copy.mkv", "TV/other.mkv", "Elsewhere/Am\xe9lie.mkv")
	must(t, os.WriteFile("TV/other.mkv", []byte("y"), 0o600))
	_, found := find(t, originals.Search{Paths: []string{"TV"}, Folder: "To"})
	f := found.Files[0]
	fingerprint, err := f.Fingerprint()
	must(t, err)
	for _, c := range []struct {
		source, path string
		left         bool
		gone         string
	}{
		{"To/TV/New/0.mkv", "", true, ""},
		{"To/TV/Old/S1/1.mkv", "", true, "To/TV/Old"},
		{"To/TV/other.mkv", "", true, ""},
		{"To/TV/copy.mkv", "Unmounted/TV/copy.mkv", false, ""},
		{"To/Shows/New/1.mkv", "Shows/New/1.mkv", true, "To/Shows"},
		{"To/Shows/New/1.mkv", "", false, ""}, // nothing says where that was
		{"Elsewhere/Amélie.mkv", "Elsewhere/Am\xe9lie.mkv", false, ""},
	} {
		localPath := ""
		if c.path != "" {
			localPath = originals.File{Path: c.path}.LocalPath()
		}
		if left, gone := found.Places.Left(f, fingerprint, c.source, localPath); left != c.left || gone != c.gone {
			t.Errorf("%s at %q: left = %t and %q is gone, want %t and %q", c.source, c.path, left, gone, c.left, c.gone)
		}
	}
}
