package facts

import (
	"iter"
	"strings"

	"github.com/teleplay/teleplay/internal/media/container"
)

// maxStyles is how many bytes of the header of a subtitle track are read. Fonts may follow the styles.
const maxStyles = 256 << 10

// Storage says how a film stores a subtitle track. Package embedded reads the subtitles with it. Its functions
// read nothing of the head of the film, so they may be kept, and any goroutine may call them.
type Storage struct {
	// FilmTime converts a time of the track.
	FilmTime func(time int64) float64
	// First is the offset of the first Cluster or moof; 0 = there is none.
	First int64

	// The track of a Matroska film has a number, entries in the index, and maybe a compression.
	Number uint64
	Cues   []container.Cue
	// Decode undoes the compression of a block. The result has at most limit bytes.
	Decode func(block []byte, limit int64) []byte
	// IsWebM is true if two lines with a name and settings come before each text.
	IsWebM bool
	// Header has the styles of ASS.
	Header []byte

	// The track of an MP4 film has samples in its index, or in each moof.
	Samples     iter.Seq[container.Sample]
	MoofSamples func(s *container.Scanner, moof container.Span) []container.Sample
}

// SubtitleStorage returns the storage of the subtitle track with this number, or false if the film has none.
// The caller checks the error of the scanner.
func SubtitleStorage(s *container.Scanner, number int) (Storage, bool) {
	switch m := open(s).(type) {
	case *matroska:
		if number >= 0 && number < len(m.subtitles) {
			return m.storage(m.subtitles[number]), true
		}
	case *mp4:
		if number >= 0 && number < len(m.subtitles) && m.subtitles[number].rate > 0 {
			return m.storage(m.subtitles[number]), true
		}
	}
	return Storage{}, false
}

func (m *matroska) storage(entry container.Element) Storage {
	unit, start, number := m.unit, m.start, m.number(entry)
	header := m.s.Child(entry, idCodecConfig)
	return Storage{
		FilmTime: func(time int64) float64 { return float64(time)*unit/1e9 - start },
		First:    m.body.Find(container.IDCluster).At,
		Header:   m.decoder(entry, scopeConfig)(m.s.Head(header.Data, header.End, maxStyles), maxStyles),
		Number:   number, Cues: m.body.Cues(number), Decode: m.decoder(entry, scopeFrames), IsWebM: strings.HasPrefix(m.text(entry, idCodec), "D_"),
	}
}

func (m *mp4) storage(t *mp4Track) Storage {
	moov, start := m.moov, m.start
	return Storage{
		FilmTime: func(time int64) float64 { return t.clock(time) - start },
		First:    m.firstMoof.At,
		Samples:  m.s.Samples(t.stbl),
		MoofSamples: func(s *container.Scanner, moof container.Span) []container.Sample {
			f, _ := (&mp4{s: s, moov: moov}).trackIn(moof, t)
			return f.samples
		},
	}
}
