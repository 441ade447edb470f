package sources_test

import (
	"testing"

	"github.com/teleplay/teleplay/internal/ingest/sources"
)

var numberedNames = map[string]string{
	"IMG_1.JPG": "IMG_1 (2).JPG", "IMG_1.JPG.json": "IMG_1 (2).JPG.json", "Day.en.forced.srt": "Day (2).en.forced.srt", "Mr. Bean.pdf": "Mr. Bean (2).pdf",
	"notes": "notes (2)", ".env": ".env (2)", "a (2).jpg": "a (2) (2).jpg", "a.mkv.001": "a (2).mkv.001",
}

func TestNumberedNames(t *testing.T) {
	for plain, want := range numberedNames {
		if got := sources.Numbered(plain, 2); got != want || sources.NumberOf("other"+want, plain) != 0 {
			t.Errorf("%q with a number is %q, want %q", plain, got, want)
		}
	}
}

func FuzzNumberOf(f *testing.F) {
	for plain := range numberedNames {
		f.Add(plain, uint8(0))
		f.Add(plain, uint8(11))
	}
	f.Fuzz(func(t *testing.T, plain string, n uint8) {
		if name := sources.Numbered(plain, int(n)+1); sources.NumberOf(name, plain) != int(n)+1 {
			t.Errorf("%q is not %q with the number %d", name, plain, int(n)+1)
		}
	})
}
