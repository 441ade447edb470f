package device

import (
	"cmp"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
)

// songContainers has the names that apps use for a container of package facts if it holds a song, the usual one first.
var songContainers = map[string]string{
	"mp4": "m4a m4b mp4", "mkv": "mka mkv", "webm": "webma weba webm", "asf": "wma asf", "ogg": "ogg oga", "aiff": "aiff aif", "aac": "aac adts",
}

// SongContainers returns the names of the container of a song in a codec, the usual one first.
func SongContainers(container, codec string) []string {
	names := strings.Split(cmp.Or(songContainers[container], container), " ")
	if container == "ogg" && codec == "opus" {
		names = append(names, codec)
	}
	return names
}

// SongRequest asks how a device gets an audio file with a sound track.
type SongRequest struct {
	Song        facts.Facts
	Limits      playback.SongLimits // for the file and for a version
	Wish        playback.SongLimits // only for a version. FLAC ignores its bit rate
	NoDirect    bool
	MP3         bool // see playback.Converters
	WishForFile bool // true = the file must meet Wish too
}

// SongDecision is the answer to a SongRequest.
type SongDecision struct {
	Version   *playback.Version // nil = the file itself
	Container string            // of the version
	HLS       bool
	Reasons   []string // why the profile does not allow the file
}

// DecideSong chooses the file if the profile allows it, or if it allows nothing that a node can make. Otherwise it takes the
// first of the TranscodingProfiles that a node can meet, or else a stream in a format of the DirectPlayProfiles.
func (p *Profile) DecideSong(r SongRequest) SongDecision {
	reasons := p.songReasons(r)
	if len(reasons) == 0 {
		return SongDecision{}
	}
	for _, f := range slices.Concat(p.TranscodingProfiles, p.DirectPlayProfiles) {
		if f.Type != songType || f.Context == "static" {
			continue
		}
		if d, ok := p.songIn(f, r); ok {
			d.Reasons = reasons
			return d
		}
	}
	return SongDecision{Reasons: reasons}
}

func (p *Profile) songReasons(r SongRequest) (reasons []string) {
	t := r.Song.Audio[0]
	t.Bitrate = cmp.Or(t.Bitrate, r.Song.Bitrate)
	for i, name := range SongContainers(r.Song.Container, t.Codec) {
		if found := p.SongProblems(name, t); i == 0 || len(found) == 0 {
			reasons = found
		}
	}
	if r.WishForFile {
		r.Limits = r.Limits.And(r.Wish)
	}
	for reason, limit := range map[string]playback.SongLimits{
		"ContainerBitrateExceedsLimit": {Bitrate: r.Limits.Bitrate}, "AudioSampleRateNotSupported": {SampleRate: r.Limits.SampleRate},
		"AudioBitDepthNotSupported": {SampleBits: r.Limits.SampleBits}, "AudioChannelsNotSupported": {Channels: r.Limits.Channels},
	} {
		if !limit.Allow(t) {
			reasons = append(reasons, reason)
		}
	}
	if len(reasons) == 0 && r.NoDirect {
		return []string{"DirectPlayError"}
	}
	slices.Sort(reasons)
	return slices.Compact(reasons)
}

// songIn returns a version in some formats. Their first codec that a node can make counts.
func (p *Profile) songIn(f Formats, r SongRequest) (SongDecision, bool) {
	hls := f.Protocol == "hls"
	for _, codec := range append(strings.Split(string(f.AudioCodec), ","), "aac", "mp3", "opus", "flac") {
		for _, container := range []string{"ts", codec, "ogg", "mp4"} {
			if !(playback.Song{Codec: codec}).FitsInto(container, hls) || !f.AudioCodec.Allows(codec) || (codec == "mp3" && !r.MP3) ||
				!slices.ContainsFunc(SongContainers(container, codec), f.Container.Allows) {
				continue
			}
			limits := r.Limits.And(r.Wish).And(playback.SongLimits{Channels: int(f.MaxAudioChannels.Number())})
			for _, lower := range lowerSongLimits {
				song := playback.NewSong(codec, r.Song.Audio[0], limits.And(lower))
				if r.Limits.Allow(song.Track()) && len(p.SongLimits(container, song.Track())) == 0 {
					return SongDecision{Version: new(song.Version(container == "ts")), Container: container, HLS: hls}, true
				}
			}
		}
	}
	return SongDecision{}, false
}

// lowerSongLimits are tried in order, until the CodecProfiles allow the result.
var lowerSongLimits = []playback.SongLimits{
	{},
	{SampleRate: 48000, SampleBits: 16, Channels: 2},
	{SampleRate: 44100, SampleBits: 16, Channels: 2},
	{SampleRate: 44100, Bitrate: 192_000},
	{SampleRate: 44100, Bitrate: 128_000},
	{SampleRate: 22050, Bitrate: 64_000, Channels: 1},
}
