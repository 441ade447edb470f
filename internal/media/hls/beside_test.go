package hls_test

import (
	"bytes"
	"context"
	"image"
	"io"
	"math"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/media/hls"
	"github.com/teleplay/teleplay/internal/media/vobsub"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/clips"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// The file has its beeps 0.3 s after those of the film, and lacks the one in second 9. So no shift goes unnoticed.
func TestSoundOfAFileBesideIsInSync(t *testing.T) {
	t.Parallel()
	const copied, converted = "copy-stereo0of2", "360-stereo0of2"
	for i, c := range []struct {
		file, args    string
		seconds       int // the film has 16
		film, version string
	}{
		{"a.ac3", "", 40, "a.mkv", copied},
		{"short.mka", "-c:a flac", 5, "a.mkv", converted},
		// The others are for the long variant.
		{"a.eac3", "", 16, "a.ts", "360-dolby0of2"},
		{"a.dts", "-strict -2", 16, "a.mkv", "copy-surround0of2"},
		{"44.ac3", "-ar 44100", 16, "a.mp4", copied},
		{"short.ac3", "", 5, "a.mkv", copied},
		{"short.aac", "-aac_coder fast", 5, "a.mkv", copied},
		{"a.mka", "-c:a libopus", 16, "a.mkv", copied},
		{"a.aac", "-aac_coder fast", 16, "a.mkv", converted},
		{"a.m4a", "-aac_coder fast", 16, "a.mkv", copied},
		{"a.mp3", "-q:a 5", 16, "a.mkv", copied},
		{"a.flac", "", 40, "a.mkv", converted},
		{"a.opus", "", 16, "a.mkv", copied},
		{"a.wav", "", 16, "a.mkv", copied},
	} {
		if i > 1 && !needs.LongVariant() {
			break
		}
		t.Run(c.file, func(t *testing.T) {
			t.Parallel()
			args := `-vn -af adelay=300,volume=0:enable=between(t\,9\,10) ` + c.args
			path := clips.Clip{File: c.file, Size: "16x16", Rate: "1", Seconds: c.seconds, Args: args}.Make(t)
			s, sound, content := open(t, plain(c.film, 16, "").Make(t)), open(t, path), must(os.ReadFile(path))(t)
			var last ffmpeg.Beside
			s.beside = func(f *hls.Film, from float64) []ffmpeg.Beside {
				last = f.SoundInput(sound.input, bytes.NewReader(content), sound.facts, from)
				return []ffmpeg.Beside{last}
			}
			f := s.film(t, c.version)
			p := play(t, s.join(t, f, 0, f.Fragments()/2, f.Fragments()).bytes(), 0, true)
			zero := p.checkFrames(t, 20, 0, 319, 0)
			p.checkSound(t, 0, 16, 0.001)
			var want []float64
			for second := range min(c.seconds, 16) {
				if second != 9 {
					want = append(want, zero+float64(second)+0.3)
				}
			}
			if !slices.EqualFunc(p.beeps, want, func(a, b float64) bool { return math.Abs(a-b) < 0.04 }) {
				t.Errorf("the beeps are at %.3f, want %.3f", p.beeps, want)
			}
			if skips := last.Input.Size < sound.input.Size; skips != slices.Contains(strings.Fields("a.ac3 short.ac3 a.eac3 a.dts"), c.file) {
				t.Errorf("the second run gets %d of %d bytes", last.Input.Size, sound.input.Size)
			}
		})
	}
}

// The second run begins while a subtitle is shown, and the third after the last one.
func TestVobSubBesideIsBurntIn(t *testing.T) {
	t.Parallel()
	box := func(start, end int) clips.Box {
		return clips.Box{Start: start, End: end, Rectangle: image.Rect(40, 60, 120, 90)}
	}
	idx, sub := clips.VobSub("160x96", []string{"en", "de"}, []clips.Box{box(4000, 5000)}, []clips.Box{box(1000, 2500), box(7000, 13000)})
	index := must(vobsub.Read(bytes.NewReader(idx)))(t)
	s := open(t, plain("a.mkv", 16, "-vf lutyuv=y=16 -c:a flac").Make(t))
	s.beside = func(_ *hls.Film, from float64) []ffmpeg.Beside {
		open := func(_ context.Context, r teleplay.Range) (io.ReadCloser, error) {
			return io.NopCloser(bytes.NewReader(sub[r.Start:r.End()])), nil
		}
		return []ffmpeg.Beside{{Input: ffmpeg.Input{Size: int64(len(sub)), Open: open}, Index: index.From(1, from)}}
	}
	var changes []int
	frames := brightness(t, s.join(t, s.film(t, "360-stereo0-burn1of2"), 0, 6, 7, 8).bytes(), "30:8:24:34")
	for i, b := range frames {
		if b > 128 != (len(changes)%2 == 1) {
			changes = append(changes, i)
		}
	}
	want := []int{20, 50, 140, 260}
	if !slices.EqualFunc(changes, want, func(got, want int) bool { return got == want || got == want+1 }) || len(frames) != 320 {
		t.Errorf("the subtitles change at %d of %d frames, want %d", changes, len(frames), want)
	}
}
