package filmindex_test

import (
	"encoding/binary"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// film is a simulated file: it has the given pieces, and zeros everywhere else. It counts the
// reads.
type film struct {
	size   int64
	pieces map[int64]string

	reads, bytes int
	chunks       map[int64]bool
}

func filmOf(b string) *film { return &film{size: int64(len(b)), pieces: map[int64]string{0: b}} }

func (f *film) ReadAt(b []byte, off int64) (int, error) {
	if off < 0 || off > f.size-int64(len(b)) {
		return 0, io.ErrUnexpectedEOF // the function Index must not read outside the film
	}
	clear(b)
	for _, at := range slices.Sorted(maps.Keys(f.pieces)) {
		if p := f.pieces[at]; at < off+int64(len(b)) && off < at+int64(len(p)) {
			copy(b[max(at-off, 0):], p[max(off-at, 0):])
		}
	}
	f.reads++
	f.bytes += len(b)
	if f.chunks == nil {
		f.chunks = map[int64]bool{}
	}
	for at := off; at < off+int64(len(b)); at++ {
		f.chunks[at/teleplay.ChunkSize] = true
	}
	return len(b), nil
}

// box returns an MP4 box: a header with the given length, followed by data.
func box(kind string, length int64, data ...string) string {
	b := binary.BigEndian.AppendUint32(nil, uint32(length))
	if length >= 1<<32 {
		b = binary.BigEndian.AppendUint32(nil, 1)
	}
	b = append(b, kind...)
	if length >= 1<<32 {
		b = binary.BigEndian.AppendUint64(b, uint64(length))
	}
	return string(b) + strings.Join(data, "")
}

// mfro returns an mfro box, the last box of an MP4 file. It contains the length of the file's mfra box.
func mfro(length uint32) string {
	return box("mfro", 16, "\x00\x00\x00\x00", string(binary.BigEndian.AppendUint32(nil, length)))
}

const (
	ebml     = "\x1a\x45\xdf\xa3"
	body     = "\x18\x53\x80\x67"
	seekHead = "\x11\x4d\x9b\x74"
	cues     = "\x1c\x53\xbb\x6b"
	info     = "\x15\x49\xa9\x66"
	cluster  = "\x1f\x43\xb6\x75"
	unknown  = "\x01\xff\xff\xff\xff\xff\xff\xff"
)

// element returns a Matroska element with the given data. Its length field has 8 bytes.
func element(id string, data ...string) string {
	d := strings.Join(data, "")
	return elementHeader(id, uint64(len(d))) + d
}

// elementHeader returns the header of a Matroska element, with a length that may be wrong.
func elementHeader(id string, length uint64) string {
	return id + string(binary.BigEndian.AppendUint64(nil, 1<<56|length))
}

// seekEntry returns an entry of a SeekHead. The entry says that the element with this id starts
// position bytes after the beginning of the body's data.
func seekEntry(id string, position uint64) string {
	return element("\x4d\xbb", element("\x53\xab", id), element("\x53\xac", string(binary.BigEndian.AppendUint64(nil, position))))
}
