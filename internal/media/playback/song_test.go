package playback_test

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
)

func TestEachSongHasOneNameAndMeetsItsLimits(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for range 2000 {
		track := facts.Track{Channels: r.IntN(12), SampleRate: r.IntN(400_000), SampleBits: r.IntN(33)}
		limits := playback.SongLimits{Bitrate: 16_000 + r.Int64N(500_000), SampleRate: 8000 + r.IntN(200_000), SampleBits: 16 + r.IntN(17), Channels: r.IntN(9)}
		codec := []string{"aac", "mp3", "opus", "flac"}[r.IntN(4)]
		switch codec {
		case "flac":
			limits.Bitrate = 0
		case "opus":
			limits.SampleRate = 0
		}
		song := playback.NewSong(codec, track, limits)
		v := song.Version(song.FitsInto("ts", true) && r.IntN(2) == 0)
		if parsed, err := playback.ParseVersion(v.String()); err != nil || parsed != v || !limits.Allow(song.Track()) {
			t.Fatalf("%+v within %+v gives %v, which is read as %v (%v)", track, limits, v, parsed, err)
		}
	}
	for name := range strings.FieldsSeq(`song- song-wma-128-44100-2 song-aac-129-44100-2 song-aac-0128-44100-2 song-aac-128-96000-2 song-aac-128-44100-0
		song-aac-128-44100--2 song-aac-128-44100-2-x song-opus-128-44100-2 song-flac-16-44100-2-ts song-flac-32-44100-2 song-mp3-128-44100-6`) {
		if v, err := playback.ParseVersion(name); err == nil {
			t.Errorf("%s is read as %v", name, v)
		}
	}
}
