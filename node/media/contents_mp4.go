package media

import (
	"encoding/binary"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/container"
)

func (s *scanner) mp4Contents() (c Contents) {
	for kind, box := range s.Boxes(s.Find(container.Span{At: -8, End: s.Size}, "moov")) {
		switch kind {
		case "trak":
			if t := s.mp4Track(box); t.Kind != "" && len(c.Tracks) < maxTracks {
				c.Tracks = append(c.Tracks, t)
			}
		case "udta":
			c.Chapters = s.mp4Chapters(s.Find(box, "chpl"))
		}
	}
	return c
}

func (s *scanner) mp4Track(trak container.Span) Track {
	t := Track{at: trak.At, end: trak.End}
	if header := s.Find(trak, "tkhd"); header.End >= header.At+12 {
		t.flags = header.At + 11
	}
	mdia := s.Find(trak, "mdia")
	header := s.Content(s.Find(mdia, "mdhd"), 34)
	language := binary.BigEndian.Uint16(header[20:]) // three letters of five bits each
	if header[0] == 1 {
		language = binary.BigEndian.Uint16(header[32:])
	}
	if language >= 1<<10 {
		t.Language = string([]byte{'`' + byte(language>>10&31), '`' + byte(language>>5&31), '`' + byte(language&31)})
	}
	t.Kind = map[string]teleplay.FileKind{"vide": teleplay.Video, "soun": teleplay.Audio}[string(s.Content(s.Find(mdia, "hdlr"), 12)[8:])]
	samples := s.Find(mdia, "minf", "stbl", "stsd")
	t.Codec = s.Text(samples.At+20, min(samples.End, samples.At+24))
	name := s.Find(trak, "udta", "name")
	t.Title = s.Text(name.At+8, name.End)
	return t
}

// mp4Chapters reads a box chpl. Each chapter there has its start in units of 100 ns, and a title that
// begins with its length.
func (s *scanner) mp4Chapters(box container.Span) (chapters []Chapter) {
	at := box.At + 13
	if s.Content(box, 1)[0] != 0 { // version 1 has four more bytes
		at += 4
	}
	var b [9]byte
	for at+9 <= box.End && len(chapters) < maxChapters && s.ReadFull(b[:], at) == len(b) {
		end := min(box.End, at+9+int64(b[8]))
		chapters, at = append(chapters, Chapter{float64(binary.BigEndian.Uint64(b[:])) / 1e7, s.Text(at+9, end)}), end
	}
	return chapters
}
