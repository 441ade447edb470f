package embedded_test

import (
	"bytes"
	"fmt"
	"image"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/clips/pgs"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

var (
	spoken = []line{{1250, 9000, "long"}, {9500, 10_000, "Grüße,\nin two lines"}, {17_000, 18_500, "last"}}
	boxes  = []pgs.Cue{{Start: 1, End: 2, Box: image.Rect(0, 0, 9, 9)},
		{Start: 5, End: 12, Box: image.Rect(10, 70, 70, 80)}, {Start: 15, End: 16, Box: image.Rect(1, 1, 5, 5)}}
)

// makeClips lets one ffmpeg write films of 20 s in several ways. Each has the lines of spoken in its last subtitle track.
var makeClips = sync.OnceValues(func() (map[string][]byte, error) {
	dir, err := os.MkdirTemp("", "embedded")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	var srt string
	for i, l := range spoken {
		srt += fmt.Sprintf("%d\n%s\n\n", i+1, strings.Replace(l.String(), ".", ",", 2))
	}
	together := "1\n00:00:03,000 --> 00:00:05,000\none\n\n2\n00:00:03,000 --> 00:00:04,000\n{\\an8}two\n\n"
	for name, data := range map[string][]byte{"a.srt": []byte(srt), "b.srt": []byte(together), "c.sup": pgs.Encode(160, 90, boxes)} {
		if err := os.WriteFile(filepath.Join(dir, name), data, 0o600); err != nil {
			return nil, err
		}
	}
	const h264 = "-map 0 -c:v libx264 -preset ultrafast -g 4 -bf 2 "
	outputs := map[string]string{
		"text.mkv":      h264 + "-map 3 -map 2 -map 1 -c:s copy",
		"ass.mkv":       h264 + "-map 1 -c:s ass",
		"live.mkv":      h264 + "-map 1 -c:s copy -live 1",
		"late.mkv":      h264 + "-map 1 -c:s copy -output_ts_offset 600",
		"text.webm":     "-map 0 -c:v libvpx -deadline realtime -map 1 -c:s webvtt",
		"text.mp4":      h264 + "-map 2 -map 1 -c:s mov_text",
		"late.mp4":      h264 + "-map 1 -c:s mov_text -output_ts_offset 600",
		"fragments.mp4": "-map 0 -c:v libx264 -preset ultrafast -g 4 -map 1 -c:s mov_text -movflags frag_keyframe+empty_moov",
	}
	args := strings.Fields("-v error -copyts -f lavfi -i color=black:32x18:2:d=20 -i a.srt -i b.srt -i c.sup")
	for name, options := range outputs {
		args = append(append(args, strings.Fields(options)...), name)
	}
	command := exec.Command("ffmpeg", args...)
	command.Dir = dir
	if out, err := command.CombinedOutput(); err != nil {
		return nil, fmt.Errorf("ffmpeg: %w: %s", err, out)
	}
	all := map[string][]byte{}
	for name := range outputs {
		if all[name], err = os.ReadFile(filepath.Join(dir, name)); err != nil {
			return nil, err
		}
	}
	return all, nil
})

func clips(t testing.TB) map[string][]byte {
	needs.Program(t, "ffmpeg")
	all, err := makeClips()
	if err != nil {
		t.Fatal(err)
	}
	return all
}

func TestTextTracksOfFFmpeg(t *testing.T) {
	for name, data := range clips(t) {
		if name == "fragments.mp4" {
			continue
		}
		f := newFilm([]piece{{bytes: data}})
		track := open(t, f, map[string]int{"text.mkv": 2, "text.mp4": 1}[name])
		for _, c := range []struct {
			from, to float64
			want     []line
		}{{0, 30, spoken}, {8, 9.6, spoken[:2]}, {10, 17, nil}, {18, 19, spoken[2:]}, {500, 510, nil}} {
			if got, end := window(t, f, track, c.from, c.to); fmt.Sprint(got) != fmt.Sprint(c.want) || end != c.to {
				t.Errorf("%s from %v to %v: got %q until %v, want %q", name, c.from, c.to, got, end, c.want)
			}
		}
	}
}

// In a fragmented film, ffmpeg lets each line last until the next one.
func TestTextInMoofs(t *testing.T) {
	f := newFilm([]piece{{bytes: clips(t)["fragments.mp4"]}})
	track := open(t, f, 0)
	first, end := window(t, f, track, 0, 30)
	second, last := window(t, f, track, end, 30)
	long, middle := line{1250, 9500, spoken[0].text}, line{9500, 17_000, spoken[1].text}
	if want := fmt.Sprint([]line{long, middle}, []line{middle, spoken[2]}); fmt.Sprint(first, second) != want || last != 30 {
		t.Errorf("got %q and %q until %v, want %q", first, second, last, want)
	}
}

// ffmpeg's index lists only one of them.
func TestLinesThatBeginTogether(t *testing.T) {
	f := newFilm([]piece{{bytes: clips(t)["text.mkv"]}})
	got, _ := window(t, f, open(t, f, 1), 3.5, 10)
	if all := strings.Join(got, "|"); len(got) != 2 || !strings.Contains(all, "05.000\none") || !strings.Contains(all, "04.000 line:0\ntwo") {
		t.Errorf("got %q", got)
	}
}

func TestPGSWindowsArePartsOfTheOriginal(t *testing.T) {
	f := newFilm([]piece{{bytes: clips(t)["text.mkv"]}})
	track, whole := open(t, f, 0), pgs.Encode(160, 90, boxes)
	second := whole[len(pgs.Encode(160, 90, boxes[:1])):len(pgs.Encode(160, 90, boxes[:2]))]
	for from, want := range map[float64][]byte{0: whole, 11: second} {
		if got, _, err := track.Window(f, from, map[float64]float64{0: 20, 11: 15}[from]); err != nil || !track.IsPGS() || !bytes.Equal(got, want) {
			t.Errorf("the window from %v is %x, want %x: %v", from, got, want, err)
		}
	}
}

// ffmpeg writes only UTF-8, but MP4 also allows UTF-16.
func TestTextInUTF16(t *testing.T) {
	f := newFilm([]piece{{bytes: bytes.Replace(clips(t)["text.mp4"], []byte("\x04long"), []byte("\x04\xfe\xff\x65\xe5"), 1)}})
	if got, _ := window(t, f, open(t, f, 1), 0, 5); fmt.Sprint(got) != fmt.Sprint([]line{{1250, 9000, "日"}}) {
		t.Errorf("got %q", got)
	}
}
