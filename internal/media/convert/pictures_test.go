package convert

import (
	"bytes"
	"errors"
	"image"
	"math"
	"os"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/clips"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func TestFrameIsNotBlack(t *testing.T) {
	const lit = "testsrc2=s=160x90:r=2:d=40,drawbox=t=fill:c=black:enable="
	for _, c := range []struct {
		name, graph, args string
		processes         int64
		none              bool
	}{
		{name: "bright.mkv", graph: lit + "0", args: "-g 4", processes: 1},
		{name: "dark first half.mp4", graph: lit + "'lt(t,20)'", args: "-g 4", processes: 3},
		{name: "one black keyframe.mkv", graph: lit + "'lt(t,1)'", args: "-g 999", processes: 2},
		{name: "all black.mkv", graph: lit + "1", args: "-g 999", processes: 2, none: true},
	} {
		n := newPictureNode(t, pictureClip(t, c.name, c.graph, c.args))
		picture := n.picture(Request{Kind: Frame})
		if (picture == nil) != c.none || n.processes.Load() != c.processes {
			t.Errorf("%s: has a frame = %v after %d processes, want %d", c.name, picture != nil, n.processes.Load(), c.processes)
		} else if picture != nil {
			if mean, _ := luma(picture); mean < 80 {
				t.Errorf("%s: the frame has the brightness %.0f", c.name, mean)
			}
		}
	}
}

func TestFrameLooksAsInAPlayer(t *testing.T) {
	// The left half is orange, and the right half dark blue.
	const halves = "color=0xc87832:s=160x90:r=1:d=1,format=rgb24,drawbox=x=80:t=fill:c=0x202060,"
	const rec709 = halves + "scale=out_color_matrix=bt709,format=yuv420p"
	const hdr = rec709 + ",setparams=colorspace=bt709:color_trc=bt709:color_primaries=bt709:range=tv,zscale=npl=100:p=bt2020:m=bt2020nc:t="
	const wide = " -color_primaries bt2020 -colorspace bt2020nc -color_trc "
	isOrange := func(c [3]int, within int) bool {
		return max(c[0]-200, 200-c[0], c[1]-120, 120-c[1], c[2]-50, 50-c[2]) <= within
	}
	// Mapping makes a colour darker. Without it, red would be less than twice as strong as blue.
	isMapped := func(c [3]int) bool { return c[0] > 110 && c[0] > 3*c[2] && c[0] > c[1] && c[1] > c[2] }
	plain := pictureClip(t, "plain.mp4", rec709, "-colorspace bt709")
	for name, c := range map[string]struct {
		film []byte
		size image.Point
		hdr  bool
	}{
		"plain":  {film: plain, size: image.Pt(160, 90)},
		"turned": {film: turnedClockwise(plain), size: image.Pt(90, 160)},
		"anamorphic": {film: pictureClip(t, "a.mkv", rec709+",scale=720:576,setdar=16/9,setfield=tff", "-colorspace bt709 -flags +ildct"),
			size: image.Pt(640, 360)},
		"HDR10": {film: pictureClip(t, "a.mkv", hdr+"smpte2084,format=yuv420p10le", wide+"smpte2084"), size: image.Pt(160, 90), hdr: true},
		"HLG":   {film: pictureClip(t, "a.mp4", hdr+"arib-std-b67,format=yuv420p10le", wide+"arib-std-b67"), size: image.Pt(160, 90), hdr: true},
	} {
		t.Run(name, func(t *testing.T) {
			if c.hdr {
				needs.Zscale(t)
			}
			picture := newPictureNode(t, c.film).picture(Request{Kind: Frame})
			if picture == nil || picture.Bounds().Size() != c.size {
				t.Fatalf("there is no frame of the size %v", c.size)
			}
			first, second := colourAt(picture, 0.25, 0.25), colourAt(picture, 0.75, 0.75)
			if (c.hdr && !isMapped(first)) || (!c.hdr && !isOrange(first, 6)) || second[2] <= second[0] {
				t.Errorf("the colours are %v and %v, want orange and blue", first, second)
			}
		})
	}
}

func TestFrameFailsOnlyIfALaterTryMayHelp(t *testing.T) {
	film := pictureClip(t, "a.mkv", "testsrc2=s=160x90:r=2:d=2", "")
	n := newPictureNode(t, film)
	n.fails = teleplay.Fail(teleplay.ErrUnavailable, "flood_wait", "")
	if _, err := n.FrameOf(t.Context(), n.file); !errors.Is(err, n.fails) {
		t.Errorf("without Telegram: got %v", err)
	}
	n = newPictureNode(t, bytes.Repeat([]byte("no film "), 1000))
	if _, err := n.FrameOf(t.Context(), n.file); !errors.Is(err, teleplay.ErrInvalid) {
		t.Errorf("for text: got %v, want ErrInvalid", err)
	}
}

func TestPreviewsComeOnlyFromTheCache(t *testing.T) {
	for _, name := range []string{"film.mkv", "film.mp4"} {
		// The brightness tells the second. There is a keyframe every 4 s, and the noise makes each frame large.
		film := pictureClip(t, name, "color=s=160x90:r=2:d=60,geq=lum=40+3*T:cb=128:cr=128,noise=c0s=20:c0f=t", "-g 8 -bf 2 -qp 10")
		keyframes, err := facts.Keyframes(bytes.NewReader(film), int64(len(film)))
		if err != nil || len(keyframes) != 15 {
			t.Fatalf("%s has %d keyframes, %v", name, len(keyframes), err)
		}
		n := newPictureNode(t, film)
		want := func(at, second float64, processes int64) {
			t.Helper()
			before, shown := n.processes.Load(), -1.0
			if picture := n.picture(Request{Kind: Preview, Time: at}); picture != nil {
				mean, _ := luma(picture)
				shown = (mean*219/255 + 16 - 40) / 3
			}
			if started := n.processes.Load() - before; math.Abs(shown-second) > 0.9 || started != processes {
				t.Errorf("%s at %v s: %d processes show second %.1f, want %d and %v (-1 = none)", name, at, started, shown, processes, second)
			}
		}
		isHeadOrIndex := func(offset int64) bool { return offset < keyframes[2].Offset || offset > keyframes[13].Offset }
		n.has = func(int64) bool { return false }
		want(25, -1, 0)

		n.has = func(offset int64) bool {
			return isHeadOrIndex(offset) || (offset >= keyframes[6].Offset-4<<10 && offset < keyframes[8].Offset-8<<10)
		}
		want(25, 24, 1)
		want(23, 24, 0) // it is still in memory
		want(31, 28, 1) // the nearer keyframe is missing
		want(41, -1, 0)
		want(999, -1, 0)

		n.has = func(offset int64) bool { // only the beginning of this keyframe
			return isHeadOrIndex(offset) || (offset >= keyframes[11].Offset-4<<10 && offset <= keyframes[11].Offset)
		}
		want(44, -1, 1)
		n.has = nil
		want(44, 44, 1)
		if n.downloaded.Load() != 0 {
			t.Errorf("%s: previews have downloaded %d bytes", name, n.downloaded.Load())
		}
	}
}

// The film has 32 MB. The sockets to ffmpeg take a part of it that depends on the timing.
func TestFrameNeedsFewBytes(t *testing.T) {
	n := newPictureNode(t, pictureClip(t, "a.mkv", "testsrc2=s=160x90:r=5:d=300", "-c:v rawvideo"))
	if n.picture(Request{Kind: Frame}) == nil || n.downloaded.Load() > n.file.Size/2 {
		t.Errorf("no frame, or %d of %d bytes were read", n.downloaded.Load(), n.file.Size)
	}
}

func TestEachKindOfFilmHasPictures(t *testing.T) {
	needs.Soak(t)
	for _, clip := range clips.All() {
		t.Run(clip.File, func(t *testing.T) {
			if strings.Contains(clip.File, "-hdr-") {
				needs.Zscale(t)
			}
			film, err := os.ReadFile(clip.Make(t))
			if err != nil {
				t.Fatal(err)
			}
			n := newPictureNode(t, film)
			if n.picture(Request{Kind: Frame}) == nil {
				t.Error("no frame")
			}
			if n.picture(Request{Kind: Preview, Time: 18}) == nil {
				t.Error("no preview")
			}
		})
	}
}
