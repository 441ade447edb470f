package convert

import (
	"bytes"
	"context"
	"encoding/binary"
	"io"
	"sync"
	"testing"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/media/length"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// countedFilm notes the chunks that are read.
type countedFilm struct {
	content []byte
	mu      sync.Mutex
	chunks  map[int64]bool
}

func (f *countedFilm) ReadAt(p []byte, offset int64) (int, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for n := offset / teleplay.ChunkSize; n*teleplay.ChunkSize < offset+int64(len(p)); n++ {
		f.chunks[n] = true
	}
	return copy(p, f.content[offset:]), nil
}

// chunksFor returns the number of chunks that a new node with the real ffmpeg reads for a request.
func chunksFor(t *testing.T, content []byte, r Request) int {
	t.Helper()
	programs, err := picturePrograms()
	if err != nil {
		t.Fatal(err)
	}
	film := &countedFilm{content: content, chunks: map[int64]bool{}}
	s := Open(Options{
		Dir: t.TempDir(), DiskSize: 1 << 20, Abilities: programs.Abilities,
		Start: func(ctx context.Context, c ffmpeg.Command) (io.ReadCloser, error) { return programs.Start(ctx, c) },
		Open: func(_ string, _ teleplay.File, r teleplay.Range) seekable.Stream {
			return memoryStream{io.NewSectionReader(film, r.Start, r.Length), r.Start}
		},
		Background: func(_ context.Context, f teleplay.File) *seekable.File { return seekable.New(f, film.ReadAt) },
	})
	r.File, r.Viewer = teleplay.File{ID: 1, Size: int64(len(content))}, "tv"
	response, err := s.Get(t.Context(), r)
	if err != nil || response.Size == 0 {
		t.Fatalf("%s at %v s: got %+v, %v", r.Kind, r.Time, response, err)
	}
	response.Body.Close()
	s.Close()
	return len(film.chunks)
}

func TestAFragmentedFilmCostsAFewChunks(t *testing.T) {
	needs.Program(t, "ffmpeg")
	t.Parallel()
	indexed := pictureClip(t, "a.mp4", "testsrc=s=64x36:r=5:d=400", // 50 MB, nearly all of it filling
		"-g 10 -pix_fmt yuv420p -b:v 1M -maxrate 1M -bufsize 1M -x264-params nal-hrd=cbr -movflags frag_keyframe+empty_moov")
	unindexed := indexed[:len(indexed)-int(binary.BigEndian.Uint32(indexed[len(indexed)-4:]))]
	if !bytes.HasPrefix(indexed[len(unindexed)+4:], []byte("mfra")) {
		t.Fatal("the film has no index at its end")
	}
	for name, content := range map[string][]byte{"adding without ffmpeg": indexed, "the same without an index": unindexed} {
		film, file := &countedFilm{content: content, chunks: map[int64]bool{}}, teleplay.File{Kind: teleplay.Video, Size: int64(len(content))}
		r := seekable.New(file, film.ReadAt)
		found, err := length.Find(r, file, func() (facts.Facts, error) { return facts.ReadOrProbe(t.Context(), r, file, nil, true) })
		if f := found.Facts; err != nil || !playback.StartsLate(f) || len(film.chunks) > 12 {
			t.Errorf("%s: %d chunks give the facts %+v (%v)", name, len(film.chunks), f, err)
		}
	}
	copied, converted := copied, converted
	copied.Audio, converted.Audio = playback.None, playback.None
	for name, c := range map[string]struct {
		film []byte
		Request
	}{
		"thumbnail":                  {indexed, Request{Kind: Frame, Background: true}},
		"start":                      {indexed, Request{Kind: Fragment, Version: copied}},
		"seek":                       {indexed, Request{Kind: Fragment, Version: copied, Number: AtTime, Time: 250}},
		"thumbnail without an index": {unindexed, Request{Kind: Frame, Background: true}},
		"seek without an index":      {unindexed, Request{Kind: Fragment, Version: converted, Number: AtTime, Time: 250}},
	} {
		if n := chunksFor(t, c.film, c.Request); n > 12 {
			t.Errorf("%s: %d of %d chunks are read", name, n, len(c.film)/teleplay.ChunkSize)
		}
	}
}
