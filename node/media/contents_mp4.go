package media

import (
	"encoding/binary"
	"iter"

	"github.com/teleplay/teleplay"
)

// span is the position of an MP4 box, with its header of 8 bytes.
type span struct{ at, end int64 }

// boxes returns the types and the positions of the boxes inside a box.
func (s *scanner) boxes(in span) iter.Seq2[string, span] {
	return func(yield func(string, span) bool) {
		for at := in.at + 8; at < in.end; {
			kind, end := s.box(at)
			if kind == "" || end > in.end || !yield(kind, span{at, end}) {
				return
			}
			at = end
		}
	}
}

// find returns the box at the end of a path of types, or the zero span.
func (s *scanner) find(in span, path ...string) span {
	if len(path) == 0 {
		return in
	}
	for kind, box := range s.boxes(in) {
		if kind == path[0] {
			return s.find(box, path[1:]...)
		}
	}
	return span{}
}

// content returns n bytes of a box after its header. Those after the end of the box are zero.
func (s *scanner) content(box span, n int64) []byte {
	b := make([]byte, n)
	s.readFull(b[:max(0, min(n, box.end-box.at-8))], box.at+8)
	return b
}

func (s *scanner) mp4Contents() (c Contents) {
	for kind, box := range s.boxes(s.find(span{-8, s.size}, "moov")) {
		switch kind {
		case "trak":
			if t := s.mp4Track(box); t.Kind != "" && len(c.Tracks) < maxTracks {
				c.Tracks = append(c.Tracks, t)
			}
		case "udta":
			c.Chapters = s.mp4Chapters(s.find(box, "chpl"))
		}
	}
	return c
}

func (s *scanner) mp4Track(trak span) Track {
	t := Track{at: trak.at, end: trak.end}
	if header := s.find(trak, "tkhd"); header.end >= header.at+12 {
		t.flags = header.at + 11
	}
	mdia := s.find(trak, "mdia")
	header := s.content(s.find(mdia, "mdhd"), 34)
	language := binary.BigEndian.Uint16(header[20:]) // three letters of five bits each
	if header[0] == 1 {
		language = binary.BigEndian.Uint16(header[32:])
	}
	if language >= 1<<10 {
		t.Language = string([]byte{'`' + byte(language>>10&31), '`' + byte(language>>5&31), '`' + byte(language&31)})
	}
	t.Kind = map[string]teleplay.FileKind{"vide": teleplay.Video, "soun": teleplay.Audio}[string(s.content(s.find(mdia, "hdlr"), 12)[8:])]
	samples := s.find(mdia, "minf", "stbl", "stsd")
	t.Codec = s.text(samples.at+20, min(samples.end, samples.at+24))
	name := s.find(trak, "udta", "name")
	t.Title = s.text(name.at+8, name.end)
	return t
}

// mp4Chapters reads a box chpl. Each chapter there has its start in units of 100 ns, and a title that
// begins with its length.
func (s *scanner) mp4Chapters(box span) (chapters []Chapter) {
	at := box.at + 13
	if s.content(box, 1)[0] != 0 { // version 1 has four more bytes
		at += 4
	}
	var b [9]byte
	for at+9 <= box.end && len(chapters) < maxChapters && s.readFull(b[:], at) == len(b) {
		end := min(box.end, at+9+int64(b[8]))
		chapters, at = append(chapters, Chapter{float64(binary.BigEndian.Uint64(b[:])) / 1e7, s.text(at+9, end)}), end
	}
	return chapters
}
