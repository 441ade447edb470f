package library

import (
	"context"
	"io"

	"github.com/teleplay/teleplay/internal/media/embedded"
	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// maxWindows is how many windows of subtitle tracks are read at once. Further requests wait.
	maxWindows = 8
	// maxOpenTracks is how many subtitle tracks stay in memory with their index, which usually has 50 KB.
	maxOpenTracks = 16
)

// SubtitleWindow has the subtitles of a track inside a film that are shown from some second until End.
type SubtitleWindow struct {
	Body  []byte
	IsPGS bool // false = text
	End   float64
}

// SubtitleWindow reads the subtitle track with this number between two seconds of film time. The window may end earlier.
// With styled, a track that has styles comes as ASS instead of WebVTT.
func (s *Streams) SubtitleWindow(ctx context.Context, f teleplay.File, number int, from, to float64, styled bool) (SubtitleWindow, error) {
	return s.readTrack(ctx, f, number, func(t *embedded.Track, film io.ReaderAt) ([]byte, float64, error) {
		if styled {
			return t.StyledWindow(film, from, to)
		}
		return t.Window(film, from, to)
	})
}

// NextSubtitleWindow continues a window whose End is from. No subtitle is in both.
func (s *Streams) NextSubtitleWindow(ctx context.Context, f teleplay.File, number int, from, to float64, styled bool) (SubtitleWindow, error) {
	return s.readTrack(ctx, f, number, func(t *embedded.Track, film io.ReaderAt) ([]byte, float64, error) {
		return t.NextWindow(film, from, to, styled)
	})
}

func (s *Streams) readTrack(
	ctx context.Context, f teleplay.File, number int, read func(*embedded.Track, io.ReaderAt) (body []byte, end float64, err error),
) (SubtitleWindow, error) {
	release, err := s.windows.Wait(ctx)
	if err != nil {
		return SubtitleWindow{}, err
	}
	defer release()
	film, key := s.Seekable(ctx, f), trackKey{seekable.KeyOf(f), number}
	track := s.tracks.Get(key)
	if track == nil {
		if track, err = embedded.Open(film, f.Size, number); err != nil {
			return SubtitleWindow{}, err
		}
	}
	s.tracks.Put(key, track)
	body, end, err := read(track, film)
	return SubtitleWindow{body, track.IsPGS(), end}, err
}

// trackKey names a track.
type trackKey struct {
	file   seekable.Key
	number int
}
