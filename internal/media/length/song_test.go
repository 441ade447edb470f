package length_test

import (
	"bytes"
	"cmp"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"testing"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/length"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/clips"
)

// readSong fails for facts that no file can have.
func readSong(t *testing.T, b []byte) facts.Facts {
	f, _ := length.ReadSong(t.Context(), bytes.NewReader(b), teleplay.File{Size: int64(len(b))}, nil, false)
	for _, track := range f.Audio {
		if !(f.Duration >= 0 && f.Duration <= 1e7) || f.Outdated() || track.Bitrate < 0 || track.Channels > 64 || track.SampleRate > 1<<23 {
			t.Fatalf("%.80q has the facts %+v", b, f)
		}
	}
	return f
}

func TestReadSongWithoutFFprobe(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for _, c := range []struct {
		file, args, want string
		bitrate          int64 // 0 = it varies
	}{
		{"a.mp3", "-ar 44100 -ac 2 -b:a 192k", "mp3 mp3 44100 2 0", 192_000},
		{"a.mp3", "-ar 22050 -q:a 5", "mp3 mp3 22050 1 0", 0},
		{"a.flac", "-ar 96000 -ac 6 -sample_fmt s32", "flac flac 96000 6 24", 0},
		{"a.wav", "-ar 8000", "wav pcm_s16le 8000 1 16", 128_000},
		{"a.wav", "-ar 48000 -ac 2 -c:a pcm_s24le", "wav pcm_s24le 48000 2 24", 2_304_000},
		{"a.opus", "-ac 2", "ogg opus 48000 2 0", 0},
		{"a.ogg", "-ar 32000", "ogg vorbis 32000 1 0", 0},
		{"a.oga", "-ar 44100 -sample_fmt s16", "ogg flac 44100 1 16", 0},
	} {
		b, err := os.ReadFile(clips.Clip{File: c.file, Size: "160x90", Rate: "1", Seconds: 2, Args: "-vn " + c.args}.Make(t))
		f := readSong(t, b)
		if err != nil || len(f.Audio) != 1 {
			t.Fatalf("%s has the facts %+v (%v)", c.want, f, err)
		}
		a := f.Audio[0]
		got := fmt.Sprintf("%s %s %d %d %d", f.Container, cmp.Or(a.PCM, a.Codec), a.SampleRate, a.Channels, a.SampleBits)
		if got != c.want || math.Abs(f.Duration-2) > 0.1 || (c.bitrate != 0 && a.Bitrate != c.bitrate) || a.Bitrate > f.Bitrate {
			t.Errorf("%s has the facts %+v", c.want, f)
		}
		for range 100 {
			damaged := bytes.Clone(b[:100+r.IntN(1000)])
			damaged[r.IntN(100)] = byte(r.Uint32())
			readSong(t, damaged)
		}
	}
}

func FuzzReadSong(f *testing.F) {
	for _, start := range []string{"fLaC", "OggS", "RIFF....WAVEfmt ", "ID3", "\xff\xfb\x90\x00"} {
		f.Add(append([]byte(start), make([]byte, 600)...))
	}
	f.Fuzz(func(t *testing.T, b []byte) { readSong(t, b) })
}
