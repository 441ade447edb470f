package playback

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/texts"
)

// Song says what a converter makes of the first sound track of an audio file.
type Song struct {
	Codec                string // aac, mp3, opus or flac
	Quality              int    // in kbit/s; for FLAC the bits of a sample
	SampleRate, Channels int
}

// SongLimits has the most that a client wants of a song; 0 = no limit.
type SongLimits struct {
	Bitrate                          int64 // in bits a second
	SampleRate, SampleBits, Channels int
}

// Allow reports whether no known value of a track is above its limit.
func (l SongLimits) Allow(t facts.Track) bool {
	return t.Bitrate == upTo(t.Bitrate, l.Bitrate) && t.SampleRate == upTo(t.SampleRate, l.SampleRate) &&
		t.SampleBits == upTo(t.SampleBits, l.SampleBits) && t.Channels == upTo(t.Channels, l.Channels)
}

// And returns the lower of each two limits.
func (l SongLimits) And(o SongLimits) SongLimits {
	return SongLimits{lower(l.Bitrate, o.Bitrate), lower(l.SampleRate, o.SampleRate), lower(l.SampleBits, o.SampleBits), lower(l.Channels, o.Channels)}
}

func lower[N int | int64](a, b N) N { return upTo(upTo(max(a, b), a), b) }

func upTo[N int | int64](n, limit N) N {
	if limit <= 0 {
		return n
	}
	return min(n, limit)
}

var (
	// songContainers has the containers of each codec. ts is only for HLS, mp4 also for a single stream, and the last one only for that.
	songContainers = map[string][]string{"aac": {"ts", "mp4", "aac"}, "mp3": {"ts", "mp4", "mp3"}, "opus": {"mp4", "ogg"}, "flac": {"mp4", "flac"}}
	songBitrates   = []int{16, 24, 32, 40, 48, 56, 64, 80, 96, 112, 128, 160, 192, 224, 256, 320} // in kbit/s; MP3 allows no others
	songRates      = []int{8000, 11025, 12000, 16000, 22050, 24000, 32000, 44100, 48000, 88200, 96000, 176400, 192000}
)

// roundDown returns the largest of some sorted values that is not above n, or else the smallest one.
func roundDown(values []int, n int) int {
	i, _ := slices.BinarySearch(values, n+1)
	return values[max(i-1, 0)]
}

// NewSong returns the best form of a track in a codec within some limits, as far as the codec can meet them.
func NewSong(codec string, t facts.Track, l SongLimits) Song {
	s, rate := Song{Codec: codec, Channels: upTo(min(cmp.Or(t.Channels, 2), 8), l.Channels)}, cmp.Or(t.SampleRate, 44100)
	if codec == "flac" {
		s.Quality = 16
		if upTo(t.SampleBits, l.SampleBits) > 16 && upTo(24, l.SampleBits) == 24 {
			s.Quality = 24
		}
	} else {
		s.Channels, rate = min(s.Channels, 2), min(rate, 48000)
		s.Quality = roundDown(songBitrates, int(upTo(160_000*int64(s.Channels), l.Bitrate)/1000))
	}
	if codec == "mp3" && s.Quality < 32 { // only MPEG-2 has these bit rates
		rate = min(rate, 24000)
	}
	s.SampleRate = roundDown(songRates, upTo(rate, l.SampleRate))
	if codec == "opus" {
		s.SampleRate = 48000
	}
	return s
}

// Track describes the result. The bit rate of FLAC is that of sound which cannot be compressed.
func (s Song) Track() facts.Track {
	t := facts.Track{Codec: s.Codec, SampleRate: s.SampleRate, Channels: s.Channels, Bitrate: 1000 * int64(s.Quality)}
	t.CodecString = cmp.Or(map[string]string{"aac": "mp4a.40.2", "mp3": "mp4a.40.34", "flac": "fLaC"}[s.Codec], s.Codec)
	switch s.Codec {
	case "aac":
		t.Profile = "LC"
	case "flac":
		t.SampleBits, t.Bitrate = s.Quality, int64(s.Quality*s.SampleRate*s.Channels)
	}
	return t
}

// FitsInto reports whether a converter can put the song into a container, for HLS or for a single stream.
func (s Song) FitsInto(container string, hls bool) bool {
	return slices.Contains(songContainers[s.Codec], container) && (container == "mp4" || hls == (container == "ts"))
}

// Version returns the version with this song. See Version.TS.
func (s Song) Version(ts bool) Version { return Version{Burn: None, TS: ts, Song: s} }

// IsSong reports whether the version has no picture.
func (v Version) IsSong() bool { return v.Song.Codec != "" }

const songPrefix = "song-"

// songName returns a name such as "song-aac-256-44100-2-ts".
func (v Version) songName() string {
	name := fmt.Sprintf("%s%s-%d-%d-%d", songPrefix, v.Song.Codec, v.Song.Quality, v.Song.SampleRate, v.Song.Channels)
	if v.TS {
		name += "-ts"
	}
	return name
}

// parseSong accepts only the names of what NewSong can return.
func parseSong(name string) (Version, error) {
	var s Song
	_, err := fmt.Sscanf(strings.ReplaceAll(name, "-", " "), "song %s %d %d %d", &s.Codec, &s.Quality, &s.SampleRate, &s.Channels)
	v := NewSong(s.Codec, s.Track(), SongLimits{Bitrate: s.Track().Bitrate}).Version(strings.HasSuffix(name, "-ts") && s.FitsInto("ts", true))
	if err != nil || songContainers[s.Codec] == nil || v.songName() != name {
		return Version{}, errNoVersion
	}
	return v, nil
}

// CommonSong returns the version of a track that all browsers and Android play. The track may be zero.
func CommonSong(t facts.Track) Version {
	return NewSong("aac", t, SongLimits{Bitrate: 256_000}).Version(false)
}

// CanConvertSong reports whether a node can make a Song of an audio file.
func (c Converters) CanConvertSong(f facts.Facts) bool {
	return c.Sound && len(f.Audio) > 0 && f.Duration > 0 && !f.Audio[0].NoDecoder
}

// SongPlan returns the plan for an audio file. The file itself comes first, because the words of a Client do not cover the
// formats of songs, and a player finds out quickly.
func SongPlan(f facts.Facts, c Client, converters Converters) Plan {
	plan := Plan{Steps: []Step{directStep, externalStep}}
	switch {
	case !c.can("hls") && !c.can("stream"):
	case !converters.Sound:
		plan.Advice = texts.New("Install ffmpeg on a node and restart that node. TelePlay then converts this song while it plays.")
	case converters.CanConvertSong(f):
		version := CommonSong(f.Audio[0])
		version.TS = c.takesTS()
		converted := Step{Kind: ConvertedSound, Reason: reasonFor(ConvertedSound, texts.New("The file did not play as it is")), Version: &version}
		plan.Steps = slices.Insert(plan.Steps, 1, converted)
		if c.can("no-direct") {
			plan.Steps = plan.Steps[1:]
		}
	}
	return plan
}
