package convert

import (
	"bytes"
	"context"
	"io"
	"os"
	"sync/atomic"
	"testing"

	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/clips"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

type memoryStream struct {
	io.Reader
	start int64
}

func (memoryStream) Ready(context.Context) error { return nil }
func (memoryStream) Close() error                { return nil }
func (s memoryStream) Position() int64           { return s.start }

// The real ffmpeg converts files in memory.
func TestRealFilms(t *testing.T) {
	needs.Program(t, "ffmpeg")
	programs, err := picturePrograms()
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		file    string
		version playback.Version
		probes  int32
		want    *teleplay.Error
	}{{"a.mkv", copied, 0, nil}, {"a.mp4", copied, 0, nil}, {"a.ts", converted, 1, nil}, {"", copied, 1, ErrDamaged}} {
		content := bytes.Repeat([]byte("no film "), 1000)
		if c.file != "" {
			clip := clips.Clip{File: c.file, Size: "160x90", Rate: "5", Seconds: 10, Args: "-c:v libx264 -preset ultrafast -g 10 -c:a ac3 -b:a 32k"}
			if content, err = os.ReadFile(clip.Make(t)); err != nil {
				t.Fatal(err)
			}
		}
		var probes, playing, played atomic.Int32
		s := Open(Options{
			Dir: t.TempDir(), DiskSize: 1 << 20, Abilities: programs.Abilities,
			Start: func(ctx context.Context, c ffmpeg.Command) (io.ReadCloser, error) {
				if c.Probe {
					probes.Add(1)
				}
				return programs.Start(ctx, c)
			},
			Open: func(_ string, _ teleplay.File, r teleplay.Range) seekable.Stream {
				return memoryStream{bytes.NewReader(content[r.Start:r.End()]), r.Start}
			},
			Playing: func(v keep.Viewer, f teleplay.File, _ func() int64) func() {
				if v == (keep.Viewer{Client: "tv", User: 3, File: 7, Guest: true}) && f.Kind == teleplay.Video && f.Duration > 9 {
					played.Add(1)
				}
				playing.Add(1)
				return func() { playing.Add(-1) }
			},
		})
		r := Request{Kind: Fragment, Number: AtTime, Time: 5, File: teleplay.File{ID: 7, Size: int64(len(content))},
			Version: c.version, Viewer: "tv", User: 3, Guest: true}
		for range 2 { // the second job finds the facts in memory
			response, err := s.Get(t.Context(), r)
			if c.want != nil && HasCode(err, c.want) {
				break
			} else if err != nil || c.want != nil {
				t.Fatalf("%q: got the error %v, want %v", c.file, err, c.want)
			}
			if b, err := io.ReadAll(response.Body); err != nil || !bytes.HasPrefix(b[4:], []byte("moof")) || response.Number == 0 || played.Load() == 0 {
				t.Errorf("%q: got %.8q, %v, %+v after %d reads as a player", c.file, b, err, response, played.Load())
			}
			response.Body.Close()
			s.Leave("tv")
		}
		if s.Close(); probes.Load() != c.probes || playing.Load() != 0 {
			t.Errorf("%q: ffprobe has run %d times, want %d; %d reads have not ended", c.file, probes.Load(), c.probes, playing.Load())
		}
	}
}
