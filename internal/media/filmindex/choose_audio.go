package filmindex

import (
	"io"
	"slices"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Patch replaces bytes of a file. The file keeps its size.
type Patch struct {
	At    int64
	Bytes []byte
}

// maxMoved is how many bytes of a Matroska file ChooseAudio may move. A description of a track has a few KiB.
const maxMoved = 1 << 20

// ErrNoTrack means that a film does not have the wanted audio track.
var ErrNoTrack = teleplay.Fail(teleplay.ErrInvalid, "", "This file has no audio track with this number.")

// ChooseAudio returns the changes after which audio track number n, counted from 0, is the first one of
// a film. Most browsers play only the first one. The changes are in the film's header, so that seeking
// works as before and nothing must be converted.
func ChooseAudio(r io.ReaderAt, size int64, n int) ([]Patch, error) {
	audio, isMatroska, err := facts.AudioDescriptions(r, size)
	if err != nil {
		return nil, err
	}
	if n < 0 || n >= len(audio) {
		return nil, ErrNoTrack
	}
	first, chosen := audio[0], audio[n]
	if isMatroska { // the description of the chosen track moves before that of the first one
		if chosen.End-first.At > maxMoved {
			return nil, ErrNoTrack
		}
		b := make([]byte, chosen.End-first.At)
		if n, err := r.ReadAt(b, first.At); n < len(b) {
			return nil, err
		}
		return []Patch{{first.At, slices.Concat(b[chosen.At-first.At:], b[:chosen.At-first.At])}}, nil
	}
	var patches []Patch // in an MP4 file, the other tracks become unused space
	for i, t := range audio {
		if i != n {
			patches = append(patches, Patch{t.At + 4, []byte("free")})
		} else if t.Flags != 0 {
			patches = append(patches, Patch{t.Flags, []byte{3}}) // enabled, and part of the film
		}
	}
	return patches, nil
}

// Apply changes the bytes b, which are those of the file at this offset.
func (p Patch) Apply(b []byte, offset int64) {
	if from := max(p.At, offset); from < min(p.At+int64(len(p.Bytes)), offset+int64(len(b))) {
		copy(b[from-offset:], p.Bytes[from-p.At:])
	}
}
