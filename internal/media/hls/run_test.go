package hls_test

import (
	"bytes"
	"encoding/binary"
	"errors"
	"io"
	"slices"
	"testing"
	"testing/iotest"

	"pgregory.net/rapid"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/hls"
)

func numbers(list ...int) (b []byte) {
	for _, n := range list {
		b = binary.BigEndian.AppendUint32(b, uint32(n))
	}
	return b
}

func box(kind string, content ...[]byte) []byte {
	b := slices.Concat(content...)
	return slices.Concat(numbers(8+len(b)), []byte(kind), b)
}

// initSection has one track that counts frames, ten a second.
var initSection = append(box("ftyp"), box("moov", box("trak", box("mdia", box("mdhd", numbers(0, 0, 0, 10)))))...)

// gop returns a moof with the frames from first to before end.
func gop(first, end int) []byte {
	traf := box("traf", box("tfhd", numbers(8, 1, 1)), box("tfdt", numbers(1<<24, 0, 100+first)), box("trun", numbers(0, end-first)))
	return append(box("moof", traf), box("mdat", numbers(first))...)
}

// sort gives Run the same output for each process of a copied film of 12 s with a keyframe every 2 s.
func sort(first int, stdout []byte, failure error) (*output, error) {
	f, err := newFilm(12, "copy", software, []facts.Keyframe{{Time: 0}, {Time: 2}, {Time: 4}, {Time: 6}, {Time: 8}, {Time: 10}}...)
	if err != nil {
		return nil, err
	}
	out := &output{next: first}
	return out, f.Run(first, func(_, _ []string, _ float64) (io.ReadCloser, error) {
		return io.NopCloser(io.MultiReader(bytes.NewReader(stdout), iotest.ErrReader(failure))), nil
	}, out)
}

var wholeFilm = slices.Concat(initSection, gop(0, 20), gop(20, 40), gop(40, 60), gop(60, 80), gop(80, 100), gop(100, 120))

func TestAFragmentEndsWithoutTheNextMoof(t *testing.T) {
	killed := errors.New("killed")
	out, err := sort(1, slices.Concat(initSection, gop(20, 40), gop(40, 60), gop(60, 80)), killed)
	if err != killed || len(out.fragments) != 1 || !bytes.Equal(out.fragments[0], append(gop(40, 60), gop(60, 80)...)) {
		t.Errorf("%d fragments, %v", len(out.fragments), err)
	}
}

// The output of a process can end anywhere. Its error must arrive, and only whole fragments before it.
func TestAFailedProcessLeavesOnlyWholeFragments(t *testing.T) {
	killed := errors.New("killed")
	for size := range len(wholeFilm) + 1 {
		out, err := sort(0, wholeFilm[:size], killed)
		if err != killed {
			t.Fatalf("after %d bytes: %v", size, err)
		}
		for n, fragment := range out.fragments {
			if !bytes.Equal(fragment, append(gop(40*n, 40*n+20), gop(40*n+20, 40*n+40)...)) {
				t.Fatalf("after %d bytes, fragment %d is %x", size, n, fragment)
			}
		}
	}
}

// The film may have keyframes that its index does not list.
func TestEachMoofGoesToOneFragment(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		keyframes := append(rapid.SliceOf(rapid.IntRange(1, 119)).Draw(t, "unlisted"), 0, 20, 40, 60, 80, 100, 120)
		keyframes = slices.Compact(slices.Sorted(slices.Values(keyframes)))
		stdout := slices.Clone(initSection)
		for i, end := range keyframes[1:] {
			stdout = append(stdout, gop(keyframes[i], end)...)
		}
		all, err := sort(0, stdout, io.EOF)
		if err != nil || len(all.fragments) != 3 || !bytes.Equal(all.bytes(), stdout) {
			t.Fatalf("%d fragments, %v", len(all.fragments), err)
		}
		later, err := sort(2, append(slices.Clone(initSection), stdout[bytes.Index(stdout, gop(60, keyframes[slices.Index(keyframes, 60)+1])):]...), io.EOF)
		if err != nil || !bytes.Equal(later.fragments[0], all.fragments[2]) {
			t.Fatalf("the run from fragment 2 differs: %v", err)
		}
	})
}

// ffmpeg writes a moof without a size for a GOP of a minute at 60 frames a second.
func TestAVeryLongGOPNeedsAConvertedPicture(t *testing.T) {
	for first := range 3 {
		before := wholeFilm[:bytes.Index(wholeFilm, gop(40*first, 40*first+20))]
		if _, err := sort(first, slices.Concat(before, numbers(0), []byte("moof")), io.EOF); !errors.Is(err, hls.ErrNoVersion) {
			t.Errorf("fragment %d: got %v, want ErrNoVersion", first, err)
		}
	}
}

func FuzzBoxes(f *testing.F) {
	f.Add(wholeFilm, uint8(0))
	f.Add(slices.Concat(initSection, gop(20, 1<<30), gop(0, 0)), uint8(1))
	f.Fuzz(func(t *testing.T, stdout []byte, first uint8) {
		out, err := sort(int(first%3), stdout, io.EOF)
		if err == nil && out.next != 3 {
			t.Errorf("no error after %d fragments", len(out.fragments))
		}
		if stream, _ := io.ReadAll(hls.Stream(bytes.NewReader(stdout), 4)); len(stream) > 2*len(stdout) {
			t.Errorf("a stream of %d bytes", len(stream))
		}
	})
}
