package filetype

import (
	"os"
	"strings"
	"testing"
)

func TestNames(t *testing.T) {
	for name, want := range map[string][2]string{
		"Film.M2TS": {"video", "video/mp2t"}, "Song.flac": {"audio", "audio/flac"}, "Raw.dng": {"image", ""},
		"List.m3u": {"document", ""}, "Book.pdf": {}, "Mr.Robot": {}, "mkv": {},
	} {
		if got := [2]string{Kind(name), MediaType(name)}; got != want {
			t.Errorf("the kind and the type of %s are %q, want %q", name, got, want)
		}
	}
}

func TestTypes(t *testing.T) {
	for mime, want := range map[string][2]string{
		"application/X-Matroska": {"video/x-matroska", ".mkv"}, "audio/x-wav": {"audio/wav", ".wav"}, "image/tiff": {"image/tiff", ""},
		"application/pdf": {"", ".pdf"}, "text/html": {}, "": {},
	} {
		if got := [2]string{UsualType(mime), Extension(mime)}; got != want {
			t.Errorf("the usual type and the extension of %q are %q, want %q", mime, got, want)
		}
	}
}

func TestNothingIsInTwoRows(t *testing.T) {
	seen := map[string]bool{}
	for _, f := range formats {
		for item := range strings.FieldsSeq(f.types + " " + f.added + " " + f.extensions) {
			if seen[item] {
				t.Errorf("%s is twice in the table", item)
			}
			seen[item] = true
		}
	}
}

// TestGenerated checks that the web app has the extensions of the table. With TELEPLAY_GEN=1 it first
// writes them; "make gen" does that.
func TestGenerated(t *testing.T) {
	const file = "../../../web/src/features/library/core/endings.gen.ts"
	want := "// Generated from internal/media/filetype by \"make gen\". Do not edit.\n\n" +
		"/** Matches a name that has a known extension. */\nexport const ENDINGS =\n" +
		`  /.\.(` + strings.ReplaceAll(strings.Join(Extensions(), "|"), ".", "") + ")$/i\n"
	if os.Getenv("TELEPLAY_GEN") == "1" {
		if err := os.WriteFile(file, []byte(want), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if have, err := os.ReadFile(file); err != nil || string(have) != want {
		t.Errorf("%s does not match the table: run make gen (%v)", file, err)
	}
}
