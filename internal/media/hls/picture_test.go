package hls_test

import (
	"image"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/media/hls"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/testkit/clips"
	"github.com/teleplay/teleplay/internal/testkit/clips/pgs"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func arguments(t *testing.T, video facts.Track, height int, a ffmpeg.Abilities) string {
	t.Helper()
	v := playback.Version{Height: height, Audio: playback.None, Burn: playback.None}
	before, after := must(hls.NewFilm(facts.Facts{Duration: 60, Video: []facts.Track{video}}, nil, v, a))(t).Args(5)
	return strings.Join(append(before, after...), " ")
}

func TestSizeAndRateOfConvertedPictures(t *testing.T) {
	for _, c := range []struct {
		video      facts.Track
		height     int
		size, rate string
	}{
		{facts.Track{Width: 3840, Height: 1600, FrameRate: 23.976}, 1080, "1920:800", "24000/1001"},
		{facts.Track{Width: 1920, Height: 1080, FrameRate: 24}, 480, "852:480", "24/1"},
		{facts.Track{Width: 1920, Height: 1080, FrameRate: 59.94}, 1080, "1920:1080", "30000/1001"},
		{facts.Track{Width: 1280, Height: 720, FrameRate: 50}, 1080, "1280:720", "50/1"},
		{facts.Track{Width: 1920, Height: 1080, FrameRate: 29.83, Rotation: 90}, 720, "720:1280", "30/1"},
		{facts.Track{Width: 720, Height: 576, FrameRate: 25, PixelAspect: 64.0 / 45}, 720, "1024:576", "25/1"},
		{facts.Track{Width: 161, Height: 91, FrameRate: 12.5}, 360, "160:90", "25/1"},
		{facts.Track{Width: 640, Height: 480, FrameRate: 240}, 1080, "640:480", "60/1"},
		{facts.Track{Width: 640, Height: 480, FrameRate: 47.3}, 1080, "640:480", "60/1"},
		{facts.Track{Width: 640, Height: 480, FrameRate: 90000}, 480, "640:480", "30/1"},
		{facts.Track{Width: 640, Height: 480}, 480, "640:480", "30/1"},
	} {
		args := arguments(t, c.video, c.height, ffmpeg.Abilities{Encoder: "libx264"})
		if !strings.Contains(args, "scale="+c.size+":") || !strings.Contains(args, " -r "+c.rate+" ") {
			t.Errorf("%+v at %dp: want %s and %s in %s", c.video, c.height, c.size, c.rate, args)
		}
	}
}

func TestAHardwareEncoderGetsItsDeviceAndTheLastFilter(t *testing.T) {
	args := arguments(t, facts.Track{Width: 640, Height: 360}, 360, ffmpeg.Abilities{Encoder: "h264_vaapi", Device: "/dev/dri/renderD128"})
	for _, want := range []string{"-vaapi_device /dev/dri/renderD128 -filter_complex", "hwupload[picture]", "-c:v h264_vaapi"} {
		if !strings.Contains(args, want) {
			t.Errorf("no %q in %s", want, args)
		}
	}
}

// brightness returns the brightness of an area in each frame.
func brightness(t *testing.T, mp4 []byte, area string) []byte {
	t.Helper()
	dir := ffmpegOn(t, mp4, "-fps_mode passthrough -vf crop="+area+",scale=1:1:flags=area,format=gray -f rawvideo out")
	return must(os.ReadFile(filepath.Join(dir, "out")))(t)
}

func TestHDRIsMappedToSDR(t *testing.T) {
	needs.Program(t, "ffmpeg")
	needs.Zscale(t)
	t.Parallel()
	// 58 % of the signal of PQ is the white of paper. Without mapping it stays grey.
	c := plain("a.mkv", 3, "-vf lutyuv=y=143,setparams=color_primaries=bt2020:color_trc=smpte2084:colorspace=bt2020nc -pix_fmt yuv420p10le")
	s := open(t, c.Make(t))
	out := s.join(t, s.film(t, "360"), 0, 1)
	if white := brightness(t, out.bytes(), "8:8")[0]; white < 165 {
		t.Errorf("white has the brightness %d", white)
	}
	path := filepath.Join(t.TempDir(), "a.mp4")
	os.WriteFile(path, out.bytes(), 0o600)
	colours := must(exec.Command("ffprobe", "-v", "error", "-of", "csv", "-show_entries", "stream=pix_fmt,color_transfer,color_primaries", path).Output())(t)
	if got := strings.TrimSpace(string(colours)); got != "stream,yuv420p,bt709,bt709" {
		t.Errorf("the colours are %s", got)
	}
}

func TestInterlacedPicturesAreDeinterlaced(t *testing.T) {
	t.Parallel()
	// The fields are black and white in turns, and each frame has them the other way round.
	c := plain("a.ts", 3, `-vf geq=lum=16+219*mod(Y+N\,2):cb=128,setfield=tff -c:v mpeg2video -q:v 2 -flags +ilme+ildct`)
	s := open(t, c.Make(t))
	dir := ffmpegOn(t, s.join(t, s.film(t, "360"), 0, 1).bytes(), `-vf select=eq(n\,9),format=gray,crop=1:16 -fps_mode passthrough -f rawvideo out`)
	if column := must(os.ReadFile(filepath.Join(dir, "out")))(t); slices.Max(column)-slices.Min(column) > 30 {
		t.Errorf("the lines are %d", column)
	}
}

// A program that copies all tracks of a film into another container can turn its cover into a track of one frame.
func TestACoverInTheFirstTrackIsSkipped(t *testing.T) {
	t.Parallel()
	c := plain("a.mkv", 6, "-map 0 -map 0 -map 1 -filter:v:0 trim=end_frame=1 -c:v:0 mjpeg -bf:v:0 0 -pix_fmt:v:0 yuvj420p")
	s := open(t, c.Make(t))
	if versions := plannedVersions(s); !slices.Equal(versions, []string{"360-stereo0"}) {
		t.Errorf("the plans have the versions %s", versions)
	}
	f := s.film(t, "360-stereo0")
	check(t, c, s, f, "360-stereo0", s.join(t, f, 0, 2, f.Fragments()))
}

func TestSubtitlesAreBurntIn(t *testing.T) {
	needs.Program(t, "ffmpeg")
	t.Parallel()
	// The subtitles have twice the size of the picture. The second one begins two fragments before the last run does.
	box := image.Rect(40, 60, 120, 90)
	sup := filepath.Join(t.TempDir(), "a.sup")
	os.WriteFile(sup, pgs.Encode(160, 96, []pgs.Cue{{Start: 1, End: 2.5, Box: box}, {Start: 7, End: 13, Box: box}}), 0o600)
	// With B-frames, ffmpeg changes a subtitle up to two frames late, depending on the number of its threads.
	film := plain("a.mkv", 16, "-vf lutyuv=y=16 -bf 0 -c:a flac").Make(t)
	for _, codec := range []string{"copy", "dvdsub"} {
		t.Run(codec, func(t *testing.T) {
			t.Parallel()
			path := filepath.Join(t.TempDir(), "a.mkv")
			if out, err := exec.Command("ffmpeg", "-v", "error", "-copyts", "-i", film, "-fix_sub_duration",
				"-i", sup, "-c", "copy", "-c:s", codec, path).CombinedOutput(); err != nil {
				t.Fatalf("%v: %s", err, out)
			}
			s := open(t, path)
			f := s.film(t, "360-stereo0-burn0")
			var changes []int
			shown := false
			frames := brightness(t, s.join(t, f, 0, 6, 8).bytes(), "30:8:24:34")
			for i, b := range frames {
				if b > 128 != shown {
					changes, shown = append(changes, i), !shown
				}
			}
			want := []int{20, 50, 140, 260}
			if !slices.EqualFunc(changes, want, func(got, want int) bool { return got == want || got == want+1 }) || len(frames) != 320 {
				t.Errorf("the subtitles change at %d of %d frames, want %d", changes, len(frames), want)
			}
		})
	}
}

// Matroska rounds times to milliseconds. If the first frame lies between two times of the grid, the rounding decides to which one each frame goes.
func TestRoundedTimesDropNoFrame(t *testing.T) {
	t.Parallel()
	for _, file := range []string{"a.mkv", "a.flv"} {
		t.Run(file, func(t *testing.T) {
			t.Parallel()
			// AAC begins 21 ms earlier
			c := clips.Clip{File: file, Size: "80x48", Rate: "24000/1001", Seconds: 5, Args: h264 + "-bf 0 -c:a aac -aac_coder fast"}
			s := open(t, c.Make(t))
			f := s.film(t, "360-stereo0")
			check(t, c, s, f, "360-stereo0", s.join(t, f, 0, f.Fragments()))
		})
	}
}
