package container_test

import (
	"bytes"
	"encoding/binary"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/teleplay/teleplay/internal/media/container"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func scannerOf(b []byte) *container.Scanner {
	return container.NewScanner(bytes.NewReader(b), int64(len(b)), 16)
}

func uint32s(numbers ...int64) (b []byte) {
	for _, n := range numbers {
		b = binary.BigEndian.AppendUint32(b, uint32(n))
	}
	return b
}

func box(kind string, contents ...[]byte) []byte {
	content := slices.Concat(contents...)
	return slices.Concat(uint32s(int64(8+len(content))), []byte(kind), content)
}

// table returns a box with a version, the number of entries, and entries of width numbers each.
func table(kind string, width int, numbers []int64) []byte {
	return box(kind, uint32s(0, int64(len(numbers)/width)), uint32s(numbers...))
}

// randomTrack returns samples, and the content of a box stbl that lists them.
func randomTrack(random *rand.Rand) (samples []container.Sample, stbl []byte) {
	var durations, delays, keyframes, chunkRuns, sizes, offsets []int64
	var decoded, perChunk int64
	isWide := random.IntN(2) == 0
	for chunk := range 1 + random.Int64N(8) {
		if n := 1 + random.Int64N(3); n != perChunk {
			perChunk, chunkRuns = n, append(chunkRuns, chunk+1, n, 1)
		}
		at := random.Int64N(1 << 32)
		if isWide {
			at = random.Int64N(1 << 40)
			offsets = append(offsets, at>>32)
		}
		offsets = append(offsets, at)
		for range perChunk {
			delay := random.Int64N(9) - 4
			s := container.Sample{Time: decoded + delay, Duration: 1 + random.Int64N(2), At: at, Size: 1 + random.Int64N(999)}
			if s.Keyframe = len(samples) == 0 || random.IntN(3) == 0; s.Keyframe {
				keyframes = append(keyframes, int64(len(samples)+1))
			}
			if n := len(durations); n > 0 && durations[n-1] == s.Duration {
				durations[n-2]++
			} else {
				durations = append(durations, 1, s.Duration)
			}
			samples, delays, sizes = append(samples, s), append(delays, 1, delay), append(sizes, s.Size)
			decoded, at = decoded+s.Duration, at+s.Size
		}
	}
	boxes := [][]byte{
		table("stts", 2, durations), table("ctts", 2, delays), table("stss", 1, keyframes), table("stsc", 3, chunkRuns),
		box("stsz", uint32s(0, 0, int64(len(sizes))), uint32s(sizes...)), table("stco", 1, offsets),
	}
	if isWide {
		boxes[5] = table("co64", 2, offsets)
	}
	random.Shuffle(len(boxes), func(i, j int) { boxes[i], boxes[j] = boxes[j], boxes[i] })
	return samples, slices.Concat(boxes...)
}

func movie(stbl []byte) []byte {
	return slices.Concat(box("ftyp", []byte("isom")), box("moov", box("free"), box("trak", box("stbl", stbl))))
}

func TestSamplesAreReadAsTheyWereWritten(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 300 {
		want, stbl := randomTrack(random)
		file := movie(stbl)
		s := scannerOf(file)
		check.Equal(t, slices.Collect(s.Samples(s.Find(container.Span{End: s.Size}, "moov", "trak", "stbl"))), want)
		check.Equal(t, container.FindIn(file, "moov", "trak", "stbl"), stbl)
	}
}

func TestLengthsOfBoxes(t *testing.T) {
	for name, c := range map[string]struct {
		file string
		want container.Span
	}{
		"32 bits":              {"\x00\x00\x00\x09mdat12", container.Span{Data: 8, End: 9}},
		"64 bits":              {"\x00\x00\x00\x01mdat\x00\x00\x00\x00\x00\x00\x00\x1112", container.Span{Data: 16, End: 17}},
		"to the end":           {"\x00\x00\x00\x00mdat12", container.Span{Data: 8, End: 10}},
		"longer than the file": {file: "\x00\x00\x00\x0bmdat12"},
		"less than its header": {file: "\x00\x00\x00\x07mdat12"},
		"negative":             {file: "\x00\x00\x00\x01mdat\xff\xff\xff\xff\xff\xff\xff\xff12"},
	} {
		if kind, got := scannerOf([]byte(c.file)).Box(0); got != c.want || (kind == "mdat") != (c.want.End > 0) {
			t.Errorf("%s: got the box %q at %+v, want %+v", name, kind, got, c.want)
		}
	}
}

func TestSamplesOfAMoofTakeWhatTheyLackFromTheirHeader(t *testing.T) {
	const hasDuration, hasOffsetFirstFlagsSizesAndDelays = 0x8, 0xa05
	h := container.TrackHeader{Duration: 1, Flags: 7}
	check.Equal(t, h.Read(uint32s(hasDuration, 2, 40)), true)
	list := h.Samples(uint32s(hasOffsetFirstFlagsSizesAndDelays, 3, 64, 9, 100, -5, 200, 5), 0)
	check.Equal(t, []uint32{h.Track, list.Count, list.Offset}, []uint32{2, 3, 64})
	for _, want := range []container.ListedSample{{Duration: 40, Size: 100, Delay: -5, Flags: 9}, {Duration: 40, Size: 200, Delay: 5, Flags: 7}} {
		got, complete := list.Next()
		check.Equal(t, []any{got, complete}, []any{want, true})
	}
	_, complete := list.Next()
	check.Equal(t, []bool{complete, h.Read(uint32s(hasDuration, 2))}, []bool{false, false})
}

// FuzzMP4 checks that boxes follow each other inside their parent, that the samples are bounded, and that nothing panics.
func FuzzMP4(f *testing.F) {
	_, stbl := randomTrack(rand.New(rand.NewPCG(1, 2)))
	f.Add(movie(stbl))
	f.Fuzz(func(t *testing.T, file []byte) {
		s := scannerOf(file)
		var walk func(in container.Span)
		walk = func(in container.Span) {
			at := in.Data
			for kind, b := range s.Boxes(in) {
				if b.At != at || b.Data <= b.At || b.End < b.Data || b.End > in.End {
					t.Fatalf("the box %q is at %+v in %+v, after %d", kind, b, in, at)
				}
				at = b.End
				walk(b)
			}
		}
		walk(container.Span{End: s.Size})
		for range s.MovieBoxes() {
		}
		container.FindIn(file, "moov", "trak")
		samples := 0
		for range s.Samples(s.Find(container.Span{End: s.Size}, "moov", "trak", "stbl")) {
			samples++
		}
		if samples > 4<<20 || s.Err != nil {
			t.Errorf("got %d samples and the error %v", samples, s.Err)
		}
	})
}
