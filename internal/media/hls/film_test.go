package hls_test

import (
	"errors"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/media/hls"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/testkit/clips"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func newFilm(duration float64, version string, a ffmpeg.Abilities, keyframes ...facts.Keyframe) (*hls.Film, error) {
	v, err := playback.ParseVersion(version)
	if err != nil {
		return nil, err
	}
	f := facts.Facts{Duration: duration, Video: []facts.Track{{Width: 640, Height: 360, FrameRate: 25}}, Audio: []facts.Track{{}}}
	return hls.NewFilm(f, keyframes, v, a)
}

var software = ffmpeg.Abilities{Version: "5.1", Encoder: "libx264"}

func TestThePlaylistHasTheRealKeyframes(t *testing.T) {
	var keyframes []facts.Keyframe
	for _, time := range []float64{0.083, 2, 4.5, 8.4, 15.0004, 19.5} {
		keyframes = append(keyframes, facts.Keyframe{Time: time})
	}
	f := must(newFilm(20, "copy-stereo0", software, keyframes...))(t)
	want := `#EXTM3U
#EXT-X-VERSION:7
#EXT-X-TARGETDURATION:11
#EXT-X-MEDIA-SEQUENCE:0
#EXT-X-PLAYLIST-TYPE:VOD
#EXT-X-MAP:URI="init.mp4?a=b"
#EXTINF:4.500,
0.m4s?a=b
#EXTINF:10.500,
1.m4s?a=b
#EXTINF:5.000,
2.m4s?a=b
#EXT-X-ENDLIST
`
	if diff := cmp.Diff(want, string(f.Playlist("a=b", false))); diff != "" {
		t.Error(diff)
	}
	want = strings.NewReplacer("VERSION:7", "VERSION:3", `#EXT-X-MAP:URI="init.mp4?a=b"`+"\n", "", ".m4s", ".ts").Replace(want)
	if diff := cmp.Diff(want, string(f.Playlist("a=b", true))); diff != "" {
		t.Error(diff)
	}
	for time, want := range map[float64]int{-1: 0, 4.49: 0, 4.5: 1, 15: 2, 99: 2} {
		if got := f.FragmentAt(time); got != want {
			t.Errorf("%v s is in fragment %d, want %d", time, got, want)
		}
	}
}

func TestVersionsThatCannotBeMade(t *testing.T) {
	second := func(_ *hls.Film, err error) error { return err }
	for name, c := range map[string]struct{ got, want error }{
		"no duration":       {second(newFilm(0, "360", software)), hls.ErrDamaged},
		"endless":           {second(newFilm(math.Inf(1), "360", software)), hls.ErrDamaged},
		"no index":          {second(newFilm(60, "copy", software)), hls.ErrNoVersion},
		"too few keyframes": {second(newFilm(600, "copy", software, facts.Keyframe{}, facts.Keyframe{Time: 500, Offset: 1 << 30})), hls.ErrNoVersion},
		"no such sound":     {second(newFilm(60, "360-stereo1", software)), hls.ErrNoVersion},
		"no such subtitles": {second(newFilm(60, "360-burn0", software)), hls.ErrNoVersion},
		"no encoder":        {second(newFilm(60, "360", ffmpeg.Abilities{})), hls.ErrNoVersion},
	} {
		if !errors.Is(c.got, c.want) {
			t.Errorf("%s: %v, want %v", name, c.got, c.want)
		}
	}
}

func TestOutputDependsOnlyOnWhatMakesTheFragments(t *testing.T) {
	for _, c := range []struct {
		version string
		other   ffmpeg.Abilities
		same    bool
	}{
		{"360", ffmpeg.Abilities{Version: "5.1", Encoder: "libx264", Speed: 9, ToneMap: true}, true},
		{"360", ffmpeg.Abilities{Version: "5.1", Encoder: "h264_nvenc"}, false},
		{"copy", ffmpeg.Abilities{Version: "5.1", Encoder: "h264_nvenc"}, true},
		{"copy", ffmpeg.Abilities{Version: "7.1", Encoder: "libx264"}, false},
	} {
		a, b := must(newFilm(60, c.version, software, facts.Keyframe{}))(t), must(newFilm(60, c.version, c.other, facts.Keyframe{}))(t)
		if a.Output() == b.Output() != c.same {
			t.Errorf("%+v: the outputs are %s and %s", c, a.Output(), b.Output())
		}
	}
}

// The film has two hours and 20 seeks in the long variant. After each seek, one run makes two fragments and another
// run the third, so there are borders of both kinds. The first seek goes to the end, where times would have drifted most.
func TestALongFilmStaysInSyncAfterSeeks(t *testing.T) {
	t.Parallel()
	c := clips.Clip{File: "a.mkv", Size: "80x16", Rate: "24000/1001", Seconds: 24, Args: h264 + "-threads 1 -g 53 -ar 44100"}
	seeks := 1
	if needs.LongVariant() {
		c.Seconds, seeks = 2*3600, 20
	}
	s := open(t, c.Make(t))
	random, rate := rand.New(rand.NewPCG(1, 2)), frameRate(c)
	for _, version := range []string{"copy-stereo0", "360-stereo0"} {
		f := s.film(t, version)
		frames, worst := 0, 0.0
		for i := range seeks {
			n := f.Fragments() - 3
			if i > 0 {
				n = 1 + random.IntN(n)
			}
			p := play(t, s.join(t, f, n, n+2, n+3).bytes(), 0, true)
			start, end := f.Start(n), f.Start(n+3)
			first, last := int(math.Round(start*rate)), int(math.Round(end*rate))-1
			if i == 0 {
				last = int(math.Ceil(float64(c.Seconds)*rate)) - 1
			}
			zero := p.checkFrames(t, rate, first, last, 1/rate)
			if len(p.frames) != last-first+1 || math.Abs(p.frames[0].time-start) > 0.002 || math.Abs(zero) > 0.021 {
				t.Errorf("%s: %d frames from %+v, want %d from frame %d at %.3f s", version, len(p.frames), p.frames[0], last-first+1, first, start)
			}
			p.checkSound(t, start, end, 0.00002)
			frames, worst = frames+len(p.frames), max(worst, p.checkBeeps(t, zero, int(start)+1, int(end-0.3)))
		}
		t.Logf("%s: %d frames after %d seeks; the sound is at most %.0f ms from the picture", version, frames, seeks, worst*1000)
	}
}

func TestAStartInTheMiddleReadsLittle(t *testing.T) {
	t.Parallel()
	// Filler data gives the film 8 Mbit/s.
	s := open(t, plain("a.mkv", 44, "-b:v 8M -minrate 8M -maxrate 8M -bufsize 1M -nal-hrd cbr").Make(t))
	f := s.film(t, "copy-stereo0")
	out := s.join(t, f, 5, 6)
	// The count includes what waits in the buffers of sockets and pipes, and one further moof that ffmpeg makes meanwhile.
	if size, read := len(slices.Concat(out.fragments...)), s.read.Load(); size < 3_900_000 || read > 16<<20 {
		t.Errorf("a fragment of %d bytes needed %d bytes", size, read)
	}
	t.Logf("read %.1f MiB", float64(s.read.Load())/(1<<20))
}
