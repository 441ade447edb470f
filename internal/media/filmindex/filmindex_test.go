package filmindex_test

import (
	"errors"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/media/filmindex"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	big  = 4<<30 - 1 // size of the test films: the maximum size of a file in Telegram, minus one byte
	moov = 3_640_000 // size in bytes of the index (the moov box) of a film of two hours
)

var head = box("ftyp", 16, "isom\x00\x00\x00\x00")

// longFilms are films of almost 4 GiB. Each has the ranges that Index must return, and the exact
// numbers of reads that Index must make and of chunks that they touch.
var longFilms = []struct {
	name          string
	film          film
	want          []teleplay.Range
	reads, chunks int
}{
	{"moov first", film{size: big, pieces: map[int64]string{
		0:         head + box("moov", moov),
		16 + moov: box("mdat", big-16-moov),
	}}, []teleplay.Range{{Start: 16, Length: moov}}, 2, 2},
	{"moov last", film{size: big, pieces: map[int64]string{
		0:          head + box("mdat", big-16-moov),
		big - moov: box("moov", moov),
	}}, []teleplay.Range{{Start: big - moov, Length: moov}}, 2, 2},
	{"moov last, without a length", film{size: big, pieces: map[int64]string{
		0:          head + box("mdat", big-16-moov),
		big - moov: box("moov", 0),
	}}, []teleplay.Range{{Start: big - moov, Length: moov}}, 2, 2},
	{"fragments", film{size: big, pieces: map[int64]string{
		0:           head + box("moov", 1200, strings.Repeat("\x00", 1192)) + box("moof", 500),
		big - 27000: box("mfra", 27000),
		big - 16:    mfro(27000),
	}}, []teleplay.Range{{Start: 16, Length: 1200}, {Start: big - 27000, Length: 27000}}, 3, 2},
	// The headers of mdat, moof and mfra cross the border between two chunks, and mfro crosses the
	// border between two parts. So each of them costs two reads.
	{"fragments, the maximum number of reads", film{size: big - 16377, pieces: map[int64]string{
		0:                     head + box("moov", 1<<20-20),
		1<<20 - 4:             box("mdat", 2<<20),
		3<<20 - 4:             box("moof", 500),
		4095<<20 - 4:          box("mfra", 1<<20-16377+3),
		4096<<20 - 16378 - 16: mfro(1<<20 - 16377 + 3),
	}}, []teleplay.Range{{Start: 16, Length: 1<<20 - 20}, {Start: 4095<<20 - 4, Length: 1<<20 - 16377 + 3}}, 9, 6},
	{"Cues last", film{size: big, pieces: map[int64]string{
		0:           element(ebml) + elementHeader(body, big-24) + element(seekHead, seekEntry(cues, big-15000-24)) + elementHeader(cluster, 1<<20),
		big - 15000: elementHeader(cues, 15000-12),
	}}, []teleplay.Range{{Start: 24, Length: 54}, {Start: big - 15000, Length: 15000}}, 2, 2},
	{"Cues by a second SeekHead", film{size: big, pieces: map[int64]string{
		0:           element(ebml) + body + unknown + element(seekHead, seekEntry(seekHead, big-54-24)) + elementHeader(cluster, 1<<20),
		big - 15000: elementHeader(cues, 15000-12-54),
		big - 54:    element(seekHead, seekEntry(cues, big-15000-24)),
	}}, []teleplay.Range{{Start: 24, Length: 54}, {Start: big - 15000, Length: 15000}}, 2, 2},
	// Index follows only the first of the 101 SeekHeads, which refers to a position without Cues.
	// Each of the others would cost another read.
	{"many SeekHeads", film{size: big, pieces: map[int64]string{
		0: element(ebml) + body + unknown + element(seekHead,
			seekEntry(cues, 1<<30)) + strings.Repeat(element(seekHead, seekEntry(cues, 2<<30)), 100) + cluster + unknown,
	}}, []teleplay.Range{{Start: 24, Length: 54}}, 2, 2},
	{"a second SeekHead that lists every cluster", film{size: big, pieces: map[int64]string{
		0:       element(ebml) + body + unknown + element(seekHead, seekEntry(seekHead, 1<<30-24)) + elementHeader(cluster, 1<<20),
		1 << 30: element(seekHead, seekEntry(cues, 2<<30-24), strings.Repeat(seekEntry(cluster, 54), 10_000)),
		2 << 30: elementHeader(cues, 15000-12),
	}}, []teleplay.Range{{Start: 24, Length: 54}, {Start: 1 << 30, Length: 420_054}, {Start: 2 << 30, Length: 15000}}, 4, 3},
	{"no Cues", film{size: big, pieces: map[int64]string{
		0:          element(ebml) + body + unknown + elementHeader(cluster, 1<<30),
		36 + 1<<30: elementHeader(cluster, 1<<30),
	}}, nil, 1, 1},
	{"not a film", film{size: big}, nil, 1, 1},
}

func TestIndexReads(t *testing.T) {
	for _, c := range longFilms {
		t.Run(c.name, func(t *testing.T) {
			f := c.film
			got, err := filmindex.Index(&f, f.size)
			if err != nil || !slices.Equal(got, c.want) {
				t.Errorf("Index returned the ranges %v and the error %v, want %v", got, err, c.want)
			}
			if f.reads != c.reads || len(f.chunks) != c.chunks {
				t.Errorf("Index needed %d reads in %d chunks, want %d reads in %d chunks", f.reads, len(f.chunks), c.reads, c.chunks)
			}
		})
	}
}

// brokenFiles are small films, most of them with wrong lengths or positions. Index must return only
// the intact elements.
var brokenFiles = []struct {
	name string
	file string
	want []teleplay.Range
}{
	{"empty", "", nil},
	{"shorter than a header", "\x00\x00\x00\x10ft", nil},
	{"moov longer than the file", head + box("moov", 100, "0123"), nil},
	{"moov shorter than its header", head + box("moov", 7, "0123"), nil},
	{"moov with a missing 64-bit length", head + box("moov", 1, "0123"), nil},
	{"moov with a 64-bit length shorter than its header", head + box("moov", 1, "\x00\x00\x00\x00\x00\x00\x00\x0f"), nil},
	{"moov with a negative length", head + box("moov", 1, "\xff\xff\xff\xff\xff\xff\xff\xf8"), nil},
	{"moov with a length that overflows", head + box("moov", 1, "\x7f\xff\xff\xff\xff\xff\xff\xff"), nil},
	{"moov with a 64-bit length", head + box("moov", 1, "\x00\x00\x00\x00\x00\x00\x00\x14", "0123") + box("free", 8),
		[]teleplay.Range{{Start: 16, Length: 20}}},
	{"complete moov, incomplete mdat", head + box("moov", 12, "0123") + box("mdat", 100, "0123"), []teleplay.Range{{Start: 16, Length: 12}}},
	{"mfro with length 0", head + box("moov", 8) + box("moof", 8) + mfro(0), []teleplay.Range{{Start: 16, Length: 8}}},
	{"mfro with a position before the file", head + box("moov", 8) + box("moof", 8) + mfro(1000), []teleplay.Range{{Start: 16, Length: 8}}},
	{"mfro with a wrong length of mfra", head + box("moov", 8) + box("moof", 8) + box("mfra", 8) + mfro(24), []teleplay.Range{{Start: 16, Length: 8}}},
	{"mfro that refers to another box", head + box("moov", 8) + box("moof", 8) + box("free", 24) + mfro(24), []teleplay.Range{{Start: 16, Length: 8}}},
	{"sidx after moov", head + box("moov", 8) + box("sidx", 12, "0123") + box("moof", 8), []teleplay.Range{{Start: 16, Length: 20}}},

	{"body missing", element(ebml), nil},
	{"SeekHead refers to a position without Cues", element(ebml) + element(body, element(seekHead, seekEntry(cues, 54)), element(info)),
		[]teleplay.Range{{Start: 24, Length: 54}}},
	{"SeekHead refers to a wrong position, Cues follow", element(ebml) + element(body, element(seekHead, seekEntry(cues, 54)),
		element(info), element(cues, "0123")), []teleplay.Range{{Start: 24, Length: 54}, {Start: 90, Length: 16}}},
	{"SeekHead refers to a position after the file", element(ebml) + element(body, element(seekHead, seekEntry(cues, 1000))),
		[]teleplay.Range{{Start: 24, Length: 54}}},
	{"SeekHead with a position that overflows", element(ebml) + element(body, element(seekHead, seekEntry(cues, math.MaxUint64-3))),
		[]teleplay.Range{{Start: 24, Length: 54}}},
	{"Cues longer than the file", element(ebml) + element(body, element(seekHead, seekEntry(cues, 54)), elementHeader(cues, 5), "0123"),
		[]teleplay.Range{{Start: 24, Length: 54}}},
	{"Cues of unknown length", element(ebml) + element(body, element(seekHead, seekEntry(cues, 54)), cues, unknown, "0123"),
		[]teleplay.Range{{Start: 24, Length: 54}}},
	{"Cues after a cluster of unknown length", element(ebml) + body + unknown + cluster + unknown + element(cues), nil},
	{"a SeekHead that refers to itself", element(ebml) + element(body, element(seekHead, seekEntry(seekHead, 0))), []teleplay.Range{{Start: 24, Length: 54}}},
	{"two SeekHeads that refer to each other", element(ebml) + element(body, element(seekHead, seekEntry(seekHead, 66)), element(info),
		element(seekHead, seekEntry(seekHead, 0))), []teleplay.Range{{Start: 24, Length: 54}, {Start: 90, Length: 54}}},
	{"an empty second SeekHead", element(ebml) + element(body, element(seekHead, seekEntry(cues, 120), seekEntry(seekHead, 96)),
		element(seekHead), element(cluster), element(cues)), []teleplay.Range{{Start: 24, Length: 108}, {Start: 144, Length: 12}}},
	{"a SeekHead within the Cues", element(ebml) + element(body, element(seekHead, seekEntry(cues, 108), seekEntry(seekHead, 120)),
		element(info), element(cues, element(seekHead), "0123")), []teleplay.Range{{Start: 24, Length: 96}, {Start: 132, Length: 28}}},
	{"Cues with an unknown length in one byte", element(ebml) + element(body, cues+"\xff"+strings.Repeat("0", 200)), nil},
}

func TestIndexOfBrokenFiles(t *testing.T) {
	for _, c := range brokenFiles {
		t.Run(c.name, func(t *testing.T) {
			f := filmOf(c.file)
			if got, err := filmindex.Index(f, f.size); err != nil || !slices.Equal(got, c.want) {
				t.Errorf("Index returned the ranges %v and the error %v, want %v", got, err, c.want)
			}
		})
	}
}

// TestIndexStopsAfterMaxReads: for files with very long lists of elements, Index makes MaxReads
// reads and no more.
func TestIndexStopsAfterMaxReads(t *testing.T) {
	boxes := &film{size: big, pieces: map[int64]string{0: head}}
	for at := int64(16); at < big; at += 64 << 20 {
		boxes.pieces[at] = box("free", 64<<20)
	}
	elements := &film{size: big, pieces: map[int64]string{0: element(ebml) + body + unknown}}
	for at := int64(24); at < big; at += 64 << 20 {
		elements.pieces[at] = elementHeader(info, 64<<20-12)
	}
	for name, f := range map[string]*film{"boxes": boxes, "elements": elements} {
		got, err := filmindex.Index(f, f.size)
		if err != nil || len(got) != 0 || f.reads != filmindex.MaxReads || len(f.chunks) != filmindex.MaxReads {
			t.Errorf("a film with a long list of %s: Index returned the ranges %v and the error %v after %d reads in %d chunks, want no ranges after %d reads",
				name, got, err, f.reads, len(f.chunks), filmindex.MaxReads)
		}
	}
}

func TestIndexRangesAreLimited(t *testing.T) {
	for _, c := range []struct {
		moov int64
		want []teleplay.Range
	}{
		{filmindex.MaxIndex - 8, []teleplay.Range{{Start: 16, Length: filmindex.MaxIndex}}},
		{filmindex.MaxIndex - 7, []teleplay.Range{{Start: 16, Length: filmindex.MaxIndex - 7}}},
		{filmindex.MaxIndex + 1, []teleplay.Range{{Start: 16 + filmindex.MaxIndex + 1, Length: 8}}},
	} {
		f := &film{size: 16 + c.moov + 8, pieces: map[int64]string{0: head + box("moov", c.moov), 16 + c.moov: box("sidx", 8)}}
		if got, err := filmindex.Index(f, f.size); err != nil || !slices.Equal(got, c.want) {
			t.Errorf("moov of %d bytes and sidx of 8: Index returned the ranges %v and the error %v, want %v", c.moov, got, err, c.want)
		}
	}
}

// failingReader is a film that returns an error for one read: the read with number at, counted from
// 0.
type failingReader struct {
	*film
	at int
}

var errBroken = errors.New("the read failed")

func (f failingReader) ReadAt(b []byte, off int64) (int, error) {
	if f.reads == f.at {
		f.reads++
		return len(b) / 2, errBroken
	}
	return f.film.ReadAt(b, off)
}

// TestIndexReturnsReadErrors: if a read fails, Index must stop reading, and return the error of
// that read and no ranges.
func TestIndexReturnsReadErrors(t *testing.T) {
	for _, c := range longFilms {
		for at := range c.reads {
			f := c.film
			got, err := filmindex.Index(failingReader{&f, at}, f.size)
			if !errors.Is(err, errBroken) || got != nil || f.reads != at+1 {
				t.Errorf(
					"%s: read %d failed, so Index must return no ranges and the error of that read, and stop reading; it returned the ranges %v and the error %v after %d reads",
					c.name, at, got, err, f.reads)
			}
		}
	}
}
