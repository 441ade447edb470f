package api

import (
	"context"
	"io"
	"slices"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/node/media"
	"github.com/teleplay/teleplay/subtitle"
)

type tracksJSON struct {
	Video    []trackJSON   `json:"video"`
	Audio    []trackJSON   `json:"audio"`
	Chapters []chapterJSON `json:"chapters"`
}

type trackJSON struct {
	Codec        string  `json:"codec"`
	Language     *string `json:"language"`
	LanguageName *string `json:"language_name"`
	Title        *string `json:"title"`
}

type chapterJSON struct {
	Start float64 `json:"start"`
	Title *string `json:"title"`
}

// listTracks handles GET /api/files/{id}/tracks: it reads the tracks and the chapters from the header of a film.
func (a *API) listTracks(ctx context.Context, q *request) error {
	f, err := a.requestedFile(ctx, q)
	if err != nil {
		return err
	}
	c, err := media.ReadContents(fileReader{ctx, a, f}, f.Size)
	if err != nil {
		return err
	}
	out := tracksJSON{[]trackJSON{}, []trackJSON{}, []chapterJSON{}}
	for _, t := range c.Tracks {
		code, name := subtitle.Language(t.Language)
		track := trackJSON{t.Codec, nullIfEmpty(code), nullIfEmpty(name), nullIfEmpty(t.Title)}
		if t.Kind == teleplay.Video {
			out.Video = append(out.Video, track)
		} else {
			out.Audio = append(out.Audio, track)
		}
	}
	for _, chapter := range c.Chapters {
		out.Chapters = append(out.Chapters, chapterJSON{chapter.Start, nullIfEmpty(chapter.Title)})
	}
	q.writeJSON(200, out)
	return nil
}

// audioPatches returns the changes to a film that the parameter audio asks for; nil = there are none.
func (a *API) audioPatches(ctx context.Context, q *request, f teleplay.File) ([]media.Patch, error) {
	n, err := q.queryInt("audio", -1, 0, 63)
	if err != nil || n < 0 {
		return nil, err
	}
	return media.ChooseAudio(fileReader{ctx, a, f}, f.Size, n)
}

// patchedStream is a Stream in which some bytes are replaced.
type patchedStream struct {
	Stream
	rest    teleplay.Range // what has not been read yet
	patches []media.Patch
}

func (s *patchedStream) Read(p []byte) (int, error) {
	n, err := s.Stream.Read(p)
	for _, patch := range s.patches {
		patch.Apply(p[:n], s.rest.Start)
	}
	s.rest.Start, s.rest.Length = s.rest.Start+int64(n), s.rest.Length-int64(n)
	return n, err
}

// WriteTo copies the bytes up to the last patch, and leaves the others to the faster Stream.WriteTo.
func (s *patchedStream) WriteTo(w io.Writer) (copied int64, err error) {
	for _, p := range slices.Backward(s.patches) {
		if end := p.At + int64(len(p.Bytes)); p.At < s.rest.End() && end > s.rest.Start {
			if copied, err = io.CopyN(struct{ io.Writer }{w}, s, min(end, s.rest.End())-s.rest.Start); err != nil {
				return copied, err
			}
			break
		}
	}
	n, err := s.Stream.WriteTo(w)
	return copied + n, err
}
