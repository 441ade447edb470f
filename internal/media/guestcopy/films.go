package guestcopy

import (
	"bytes"
	"encoding/binary"
	"io"
	"slices"

	"github.com/teleplay/teleplay/internal/media/container"
	"github.com/teleplay/teleplay/internal/media/position"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// A film or a song in an MP4 is searched like a phone's clip. But it often still plays when it is damaged, and a film in
// fragments would have to be downloaded whole. In both cases it is enough that it has no trace of a position.

// maxFilmChunks is how many chunks of a film or a song are searched. The description of a very long film has 16.
const maxFilmChunks = 20

func (f *file) isMP4() bool { return len(f.head) >= 8 && container.IsMP4(string(f.head[4:8])) }

func (f *file) mayBeFilmOrSong() bool {
	return (f.isMP4() && f.isLong()) || f.startsWith(4, "ftypM4A ", "ftypM4B ")
}

// hasTraceOfPosition searches where an MP4 has its tags, and the last of its tracks, for positions and for the cameras that log them.
func (f *file) hasTraceOfPosition() bool {
	searched := slices.Concat(f.head, f.tail())
	if at := bytes.Index(f.head, []byte("moov")) - 4; at >= 0 { // its tags follow its large tables, and the first picture follows them
		searched = append(searched, f.read(int64(at)+int64(binary.BigEndian.Uint32(f.head[at:]))-headSize, 2*headSize)...)
	}
	const dataTrack = "\x00\x00\x00\x00meta\x00\x00\x00\x00"
	return hasPositionTag(searched) || hasAny(searched, camcorderMark,
		"cmov\x00", "\xa9xyz", "\x00loci", dataTrack, "gpmd\x00", "camm\x00", "freeGPS ", "GoPro", "DJI.", "Exif\x00\x00", "GPSLatitude")
}

// withinBudget returns the reader for position.Find.
func (f *file) withinBudget() io.ReaderAt {
	if !f.mayBeFilmOrSong() {
		return f.r
	}
	return budget{f.r, map[int64]bool{}}
}

// budget fails with position.ErrDamaged after reads in maxFilmChunks chunks.
type budget struct {
	r      io.ReaderAt
	chunks map[int64]bool
}

func (b budget) ReadAt(p []byte, at int64) (int, error) {
	b.chunks[at/teleplay.ChunkSize] = true
	if len(b.chunks) > maxFilmChunks {
		return 0, position.ErrDamaged
	}
	return b.r.ReadAt(p, at)
}
