package facts_test

import (
	"bytes"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func box(kind string, content ...string) string {
	s := strings.Join(content, "")
	return u32(8+len(s)) + kind + s
}

func zeros(n int) string { return string(make([]byte, n)) }

func numbers(list ...int) (s string) {
	for _, n := range list {
		s += u32(n)
	}
	return s
}

// mp4 describes a film of 12 pictures of 1 s and 10 bytes, in chunks of 5 and 7. Every fourth is a keyframe, and each
// is shown 2 s after it is decoded. Its times are in milliseconds.
type mp4 struct {
	edits          []int  // the duration and the start of each
	media, details string // further boxes in mdia and in the description
	wide           bool   // whether the lengths of all boxes have 64 bits
}

func (m mp4) bytes() []byte {
	box := box
	if m.wide {
		box = func(kind string, content ...string) string {
			s := strings.Join(content, "")
			return u32(1) + kind + u64(uint64(16+len(s))) + s
		}
	}
	var edits string
	for edit := range slices.Chunk(m.edits, 2) {
		edits += numbers(edit[0], edit[1], 1<<16)
	}
	samples := box("stbl",
		box("stsd", numbers(0, 1), box("dvh1", zeros(24), numbers(3840<<16|2160), zeros(50), box("hvcC", hevcConfig), m.details)),
		box("stts", numbers(0, 1, 12, 1000)), box("ctts", numbers(0, 1, 12, 2000)), box("stss", numbers(0, 3, 1, 5, 9)),
		box("stsc", numbers(0, 2, 1, 5, 1, 2, 7, 1)), box("stsz", numbers(0, 10, 12)), box("co64", numbers(0, 2, 0, 2000, 0, 3000)))
	trak := box("trak", box("tkhd", numbers(1, 0, 0, 1, 0, 12_000), zeros(60)), box("edts", box("elst", numbers(0, len(m.edits)/2), edits)),
		box("mdia", box("mdhd", numbers(0, 0, 0, 1000, 12_000, 2<<16)), m.media, box("hdlr", zeros(8), "vide"), box("minf", samples)))
	head := box("ftyp", "qt  ") + box("moov", box("mvhd", numbers(0, 0, 0, 1000, math.MaxInt32)), trak)
	return []byte(head + box("mdat", zeros(3100-len(head))))
}

func TestEditLists(t *testing.T) {
	for name, c := range map[string]struct {
		edits []int
		want  [][2]float64 // times and offsets
	}{
		"none":                    {nil, [][2]float64{{0, 2000}, {4, 2040}, {8, 3030}}}, // film time begins with the first picture
		"the usual one":           {[]int{12_000, 2000}, [][2]float64{{0, 2000}, {4, 2040}, {8, 3030}}},
		"a delay":                 {[]int{500, -1, 12_000, 2000}, [][2]float64{{0.5, 2000}, {4.5, 2040}, {8.5, 3030}}},
		"a cut between pictures":  {[]int{7500, 6500}, [][2]float64{{-1, 2040}, {3, 3030}}},
		"a cut before a keyframe": {[]int{7000, 2000}, [][2]float64{{0, 2000}, {4, 2040}}},
		"two pieces":              {[]int{2000, 2000, 2000, 9000}, nil},
	} {
		f, keyframes := read(t, mp4{edits: c.edits}.bytes())
		var got [][2]float64
		for _, k := range keyframes {
			got = append(got, [2]float64{k.Time, float64(k.Offset)})
		}
		if diff := cmp.Diff(c.want, got); diff != "" || f.Duration > 12 {
			t.Errorf("%s: the film has %v s and these keyframes (-want +got):\n%s", name, f.Duration, diff)
		}
	}
}

func TestMP4Details(t *testing.T) {
	for want, film := range map[string]mp4{
		"ger ":             {},
		"de-CH ":           {media: box("elng", zeros(4), "de-CH\x00")},
		"ger dolby-vision": {details: box("dvcC", dolbyVision(5, 0))},
		"ger hdr10":        {details: box("dvvC", dolbyVision(8, 1))},
		"ger hlg":          {details: box("colr", "nclc\x00\x09\x00\x12\x00\x09")},
	} {
		if f, _ := read(t, film.bytes()); f.Video[0].Codec != "hevc" || f.Video[0].Language+" "+f.Video[0].HDR != want {
			t.Errorf("the picture is %+v, want HEVC with the language and HDR %q", f.Video[0], want)
		}
	}
}

func TestKeyframesOfACutOffFilm(t *testing.T) {
	if _, keyframes := read(t, mp4{}.bytes()[:2500]); len(keyframes) != 2 {
		t.Errorf("the keyframes are %v, want the two that the file has", keyframes)
	}
}

func TestBoxesWithLengthsOf64Bits(t *testing.T) {
	film := mp4{edits: []int{500, -1, 12_000, 2000}, media: box("elng", zeros(4), "de-CH"), details: box("dvcC", dolbyVision(5, 0))}
	want, wantKeyframes := read(t, film.bytes())
	film.wide = true
	got, keyframes := read(t, film.bytes())
	got.Bitrate = want.Bitrate
	if diff := cmp.Diff(want, got) + cmp.Diff(wantKeyframes, keyframes); diff != "" {
		t.Errorf("the films differ (-32 bits +64 bits):\n%s", diff)
	}
}

// A recording of 60 Mbit/s with a keyframe every 4 s has such moofs.
func TestDurationWithALargeLastMoof(t *testing.T) {
	file := run(t, "ffmpeg", strings.Fields("-f lavfi -i color=s=32x32:r=2:d=4 -c:v mpeg4 -g 4 -movflags frag_keyframe+empty_moov -f mp4 -")...)
	mfra := bytes.LastIndex(file, []byte("mfra")) - 4
	if f, keyframes := read(t, slices.Insert(file, mfra, []byte(box("mdat", zeros(17<<20)))...)); f.Duration != 4 || len(keyframes) != 2 {
		t.Errorf("the film has %v s and the keyframes %v, want 4 s and two", f.Duration, keyframes)
	}
}

// The moofs of Smooth Streaming state no times, so the length of the last one is missing.
func TestDurationOfMoofsWithoutTimes(t *testing.T) {
	if f, _ := read(t, run(t, "ffmpeg", strings.Fields("-f lavfi -i color=s=32x32:r=2:d=6 -c:v mpeg4 -g 4 -f ismv -")...)); f.Duration != 4 {
		t.Errorf("the film has %v s, want the 4 s before its last fragment", f.Duration)
	}
}

func TestTheKindOfDolbyVision(t *testing.T) {
	f, _ := read(t, mp4{details: box("dvvC", dolbyVision(8, 4))}.bytes())
	if v := f.Video[0]; v.Tag != "dvh1" || v.DolbyProfile != 8 || v.DolbyBase != 4 {
		t.Errorf("the picture is %+v, want profile 8.4 with the tag dvh1", v)
	}
}

// Some taggers put the covers before the tracks.
func TestCoversMoveTheTracksAfterThem(t *testing.T) {
	const input = "-f lavfi -i color=s=32x32:r=2:d=2 "
	path := filepath.Join(t.TempDir(), "a.mp4")
	run(t, "ffmpeg", append(strings.Fields(input+"-c:v mpeg4"), path)...)
	cover := box("data", numbers(13, 0), string(run(t, "ffmpeg", strings.Fields(input+"-frames:v 1 -f mjpeg -")...)))
	tags := box("udta", box("meta", zeros(4), box("hdlr", zeros(8), "mdir", zeros(13)), box("ilst", box("covr", cover, cover))))
	film, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	moov := bytes.LastIndex(film, []byte("moov")) - 4 // it is the last box
	if err := os.WriteFile(path, append(film[:moov], box("moov", tags, string(film[moov+8:]))...), 0o600); err != nil {
		t.Fatal(err)
	}
	if f := compareWithFFprobe(t, path); f.Video[0].Position != 2 {
		t.Errorf("the picture is %+v, want the position 2", f.Video[0])
	}
}
