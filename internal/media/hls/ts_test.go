package hls_test

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/media/hls"
	"github.com/teleplay/teleplay/internal/testkit/clips"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// toTS returns a fragment as MPEG-TS, and checks the announced size. A wrong size panics, because the
// tests with damaged fragments accept errors.
func toTS(n int, init, fragment []byte) ([]byte, error) {
	r, size, err := new(hls.Film).TS(n, init, io.NewSectionReader(bytes.NewReader(fragment), 0, int64(len(fragment))))
	if err != nil {
		return nil, err
	}
	ts, err := io.ReadAll(r)
	if err != nil || int64(len(ts)) != size {
		panic(fmt.Sprintf("got %d of %d bytes and the error %v", len(ts), size, err))
	}
	return ts, nil
}

// tables returns the first PAT and the first PMT.
func tables(ts []byte) (both string) {
	for _, header := range []string{"\x47\x40\x00\x10", "\x47\x50\x00\x10"} {
		_, table, _ := strings.Cut(string(ts), header)
		both += table[:4+table[3]]
	}
	return both
}

// Each fragment comes from a run of its own, as after a seek or on another node.
func TestFragmentsAsMPEGTS(t *testing.T) {
	t.Parallel()
	const (
		h264 = "-c:v libx264 -preset ultrafast -bf 2 -g 20 "
		hevc = "-c:v libx265 -preset ultrafast -x265-params log-level=none:keyint=20:open-gop=0:pools=none "
		aac  = "-c:a aac -aac_coder fast -b:a 48k"
		side = "-af pan=5.1(side)|FL=c0|FR=c0|FC=c0|SL=c0|SR=c0 "
	)
	for name, c := range map[string]struct {
		args, version string
		long          bool
	}{
		"H.264 and converted AAC":    {h264 + "-c:a ac3", "copy-stereo0", false},
		"HEVC and E-AC-3":            {hevc + side + "-c:a eac3", "copy-copy0", false},
		"AAC with its own layout":    {h264 + side + aac, "copy-copy0", false},
		"MP3":                        {h264 + "-ar 44100 -c:a libmp3lame -compression_level 9", "copy-copy0", false},
		"converted picture and AC-3": {"-c:v mpeg4 -g 20 -c:a ac3", "360-dolby0", false},
		"converted MP3":              {h264 + "-c:a ac3", "copy-lame0", false},
		"no sound":                   {h264 + "-an", "copy", false},
		"delimiters in the film":     {h264 + "-x264-params aud=1:repeat-headers=1 -ar 44100 " + aac, "copy-copy0", true},
		"MP3 of a low rate":          {h264 + "-ar 22050 -c:a libmp3lame", "copy-copy0", true},
		"HEVC with open GOPs":        {strings.Replace(hevc, "open-gop=0", "open-gop=1", 1) + aac, "copy-copy0", true},
		"AAC 5.1":                    {hevc + "-pix_fmt yuv420p10le " + side + "-c:a ac3", "copy-surround0", true},
	} {
		if c.long && !needs.LongVariant() {
			continue
		}
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			clip := clips.Clip{File: "film.mkv", Size: "160x90", Rate: "10", Seconds: 6, Args: c.args}
			s := open(t, clip.Make(t))
			f := s.film(t, c.version)
			mp4, ts := s.join(t, f, everyBorder(f)...), &output{}
			for n, fragment := range mp4.fragments {
				ts.fragments = append(ts.fragments, must(toTS(n, mp4.init, fragment))(t))
			}
			demux(t, ts.bytes()) // ffmpeg does not check the counters of the tables
			// ffmpeg also finds tracks that the tables do not list, so they are compared with those that it writes itself.
			dir := ffmpegOn(t, mp4.bytes(), "-c copy -map_metadata -1 -f mpegts out")
			if got, want := tables(ts.fragments[0]), tables(must(os.ReadFile(filepath.Join(dir, "out")))(t)); got != want {
				t.Errorf("the tables are %x, want %x", got, want)
			}
			whole := check(t, clip, s, f, c.version, ts)
			if want := 60 * map[bool]int{true: 1, false: 2}[strings.HasPrefix(c.version, "copy")]; len(whole.frames) != want {
				t.Errorf("%d frames, want %d", len(whole.frames), want)
			}

			last := f.Fragments() - 1
			alone := play(t, ts.fragments[last], 0, len(whole.sound) > 0)
			first := slices.IndexFunc(whole.frames, func(one frame) bool { return one.time > f.Start(last)-0.002 })
			if last == 0 || !slices.Equal(alone.frames, whole.frames[first:]) {
				t.Errorf("fragment %d alone has the frames %v, want %v", last, alone.frames, whole.frames[first:])
			}
			if len(whole.sound) > 0 {
				alone.checkBeeps(t, whole.frames[0].time, 5, 5)
			}
		})
	}
}

func TestMPEGTSDoesNotHoldOtherCodecs(t *testing.T) {
	for name, tracks := range map[string][]byte{
		"AV1":                      trak(90000, "av01"),
		"Opus":                     append(h264Track(4), trak(48000, "Opus")...),
		"xHE-AAC":                  append(h264Track(4), aacTrack(0xf9, 0x46, 0x40)...),
		"AAC with short frames":    append(h264Track(4), aacTrack(0x11, 0x94)...),
		"AAC that lacks a layout":  append(h264Track(4), aacTrack(0x11, 0x80)...),
		"H.264 without parameters": trak(90000, "avc1", make([]byte, 78), box("avcC", []byte{1, 0, 0, 0, 3, 1})),
	} {
		if _, err := toTS(0, append(box("ftyp"), box("moov", tracks)...), nil); !errors.Is(err, hls.ErrNoVersion) {
			t.Errorf("%s: got %v", name, err)
		}
	}
}

func TestTheHeaderOfHEAACDescribesItsCore(t *testing.T) {
	init := append(box("ftyp"), box("moov", h264Track(4), aacTrack(0x2b, 0x11, 0x88, 0x00))...) // stereo of 48 kHz, with a core of 24 kHz
	ts := must(toTS(0, init, moofOf([]tsFrame{{Data: []byte{0}}}, []tsFrame{{Data: bytes.Repeat([]byte{7}, 100)}})))(t)
	if got, want := demux(t, ts)[1][0].Data[:7], []byte{0xff, 0xf1, 0x58, 0x80, 0x0d, 0x7f, 0xfc}; !bytes.Equal(got, want) {
		t.Errorf("got the header %x, want %x", got, want)
	}
}

func TestADamagedFrameDoesNotFailItsFragment(t *testing.T) {
	picture := []tsFrame{{Data: slices.Concat(numbers(300), bytes.Repeat([]byte{0x65}, 300), numbers(math.MaxInt32, 1))}, {Data: []byte{0}}}
	sound := []tsFrame{{Data: make([]byte, 9000)}, {Data: make([]byte, 100)}}
	got := demux(t, must(toTS(0, tsInit(4), moofOf(picture, sound)))(t))
	if len(got[0]) != 2 || !bytes.HasSuffix(got[0][0].Data, []byte{0x65}) || len(got[1]) != 1 {
		t.Errorf("got %v", got)
	}
}
