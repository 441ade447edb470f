package playback_test

import (
	"errors"
	"testing"

	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestEachVersionHasOneName(t *testing.T) {
	for _, q := range append([]playback.Quality{{}}, playback.Qualities...) {
		for _, audio := range []int{playback.None, 0, 1, 99} {
			for _, burn := range []int{playback.None, 0, 99} {
				for sound := playback.Copy; sound <= playback.MP3; sound++ {
					if (audio == playback.None && sound != playback.Copy) || (q.Height == 0 && burn != playback.None) {
						continue
					}
					for form := range 3 {
						want := playback.Version{Height: q.Height, Audio: audio, Sound: sound, Burn: burn, TS: form == 1, FromZero: form == 2}
						if got, err := playback.ParseVersion(want.String()); got != want || err != nil || got.Bitrate() != q.Bitrate {
							t.Errorf("%s: got %+v, %v", want, got, err)
						}
					}
				}
			}
		}
	}
}

func TestOtherNamesAreNoVersions(t *testing.T) {
	for _, s := range []string{"", "000", "0720", "721", "copy-burn0", "copy-stereo", "copy-stereo01",
		"copy-stereo100", "720-burn0-copy0", "copy\n", "../copy", "COPY", "ts", "copy-ts-stereo0", "copy-ts-ts", "copy-ts-zero", "copy-zero-ts"} {
		if v, err := playback.ParseVersion(s); !errors.Is(err, teleplay.ErrNotFound) {
			t.Errorf("%q: got %v, %v", s, v, err)
		}
	}
}

func FuzzParseVersion(f *testing.F) {
	f.Add("copy-stereo0")
	f.Add("720-dolby1-burn2-ts")
	f.Fuzz(func(t *testing.T, s string) {
		if v, err := playback.ParseVersion(s); err == nil && v.String() != s {
			t.Errorf("%q became %s", s, v)
		}
	})
}
