package facts

import (
	"io"

	"github.com/teleplay/teleplay/internal/media/container"
)

// Description is the place in a film's header that describes a track.
type Description struct {
	At, End int64
	Flags   int64 // the offset of the byte that says whether an MP4 track is enabled; 0 = none
}

// AudioDescriptions returns those of the tracks in Facts.Audio of an MP4 or Matroska file. It returns an error
// only if a read fails.
func AudioDescriptions(r io.ReaderAt, size int64) (audio []Description, isMatroska bool, err error) {
	s := container.NewScanner(r, size, maxReads)
	switch film := open(s).(type) {
	case *matroska:
		isMatroska = true
		for _, e := range film.audio {
			audio = append(audio, Description{At: e.At, End: e.End})
		}
	case *mp4:
		for _, t := range film.audio {
			d := Description{At: t.trak.At, End: t.trak.End}
			if header := s.Find(t.trak, "tkhd"); header.End >= header.Data+4 {
				d.Flags = header.Data + 3
			}
			audio = append(audio, d)
		}
	}
	return audio, isMatroska, s.Err
}
