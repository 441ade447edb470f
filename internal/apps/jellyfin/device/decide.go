package device

import (
	"cmp"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/hls"
	"github.com/teleplay/teleplay/internal/media/playback"
)

// Request is a film that a device wants to play.
type Request struct {
	Film       facts.Facts
	Extension  string // of its file, in lower case
	Converters playback.Converters
	Audio      int // the chosen track, or playback.None
	Burn       int // the subtitle track that a version must draw, or playback.None
	// SubtitlesNeedVersion is true if the device would not show the chosen subtitles with the file itself.
	SubtitlesNeedVersion bool

	MaxBitrate  int64 // in bits a second; 0 = no limit
	MaxChannels int   // of a version; 0 = no limit
	// Apps set these one after the other when a film fails.
	NoDirect, NoPictureCopy, NoSoundCopy bool
}

// Decision says how a device gets a film.
type Decision struct {
	Version *playback.Version // nil = the file itself, also if it has Reasons but no version is better
	Reasons []string          // Jellyfin's TranscodeReasons against the file itself
}

// PlaysFirstSound reports whether the device gets the first audio track instead of the chosen one.
func (d Decision) PlaysFirstSound() bool {
	return d.Version == nil && (slices.Contains(d.Reasons, secondarySound) || slices.Contains(d.Reasons, externalSound))
}

// Decide chooses the file if the profile allows it, and otherwise the best version that it allows. If it allows none,
// the device gets the closest converted one, or else the file: it may play more than it says.
func (p *Profile) Decide(r Request) Decision {
	r.Film, _ = playback.WithoutCovers(r.Film)
	if len(r.Film.Video) == 0 {
		return Decision{}
	}
	file := r.Film
	if file.Container == "mp4" && (r.Extension == ".3gp" || r.Extension == ".3g2") { // profiles list further codecs for these
		file.Container = "3gp"
	}
	why := p.fileProblems(file, r.Audio)
	why.addIf(r.NoDirect, "DirectPlayError")
	filePlays := len(why) == 0
	why.addIf(playback.StartsLate(r.Film), wrongContainer)
	why.addIf(r.SubtitlesNeedVersion, "SubtitleCodecNotSupported")
	why.addIf(r.excess(r.Film.Bitrate) > 0, "ContainerBitrateExceedsLimit")
	if len(why) == 0 {
		return Decision{}
	}
	v := p.bestVersion(r)
	if v != nil && filePlays {
		helps := v.Height != 0 || playback.StartsLate(r.Film) || (r.SubtitlesNeedVersion && r.Burn == playback.None)
		if !helps || r.losesSound(*v) {
			v = nil
		}
	}
	return Decision{v, why}
}

func (r Request) losesSound(v playback.Version) bool {
	return v.Audio == playback.None && r.Audio != playback.None
}

// excess returns by how much a bit rate is above the limit.
func (r Request) excess(bitrate int64) int64 {
	if r.MaxBitrate <= 0 {
		return 0
	}
	return max(bitrate-r.MaxBitrate, 0)
}

// bestVersion returns the version with the lowest cost. If costs are equal, the order of playback.Possible decides about
// picture and sound, and then that of the TranscodingProfiles about the container.
func (p *Profile) bestVersion(r Request) (best *playback.Version) {
	var lowest []int64
	versions := playback.Possible(r.Film, r.Audio, r.Burn, r.Converters)
	for _, f := range p.streamFormats() {
		for _, v := range versions {
			if v.TS != f.takesTS() {
				continue
			}
			rank := slices.IndexFunc(versions, func(w playback.Version) bool { return w.Height == v.Height && w.Sound == v.Sound })
			cost, plays := p.cost(r, f, v)
			if cost = append(cost, int64(rank)); plays && (best == nil || slices.Compare(cost, lowest) < 0) {
				best, lowest = &v, cost
			}
		}
	}
	return best
}

// maxFormats limits the work for one film. Apps list up to four.
const maxFormats = 8

// streamFormats returns the TranscodingProfiles for films in HLS, or else those for a single stream of MP4.
func (p *Profile) streamFormats() (list []Formats) {
	var single []Formats
	for _, f := range p.TranscodingProfiles {
		switch {
		case f.Type != pictureType || cmp.Or(f.Context, "streaming") != "streaming":
		case f.isHLS():
			list = append(list, f)
		case f.Container == "mp4":
			single = append(single, f)
		}
	}
	if len(list) == 0 {
		list = single
	}
	if strings.Contains(string(p.Name), "roku") { // it lists MP4, but is silent if one such fragment has both picture and sound
		list = slices.DeleteFunc(list, func(f Formats) bool { return !f.takesTS() })
	}
	return list[:min(len(list), maxFormats)]
}

// TakesHLS reports whether the device gets a version as a playlist, and not as a single stream.
func (p *Profile) TakesHLS() bool { return slices.ContainsFunc(p.streamFormats(), Formats.isHLS) }

// isHLS is also true for Jellyfin for Kodi, which names the playlist as the container.
func (f Formats) isHLS() bool { return f.Protocol == "hls" || f.Container == "m3u8" }

func (f Formats) takesTS() bool { return f.Container.Allows("ts") || f.Container == "m3u8" }

// cost returns the drawbacks of a version, the worst kind first. A version that the profile does not allow plays only
// if the fault is in H.264 or stereo AAC from a converter, which nearly all devices decode.
func (p *Profile) cost(r Request, f Formats, v playback.Version) (_ []int64, plays bool) {
	out, copied := hls.Delivered(r.Film, v), v.Height == 0
	out.Bitrate -= hls.StereoBitrate // apps offer the bit rates of the qualities, and a picture seldom needs all of its own
	if copied {
		out.Bitrate = r.Film.Bitrate // a converted sound alone is no reason to convert the picture
	}
	picture := p.streamProblems(f, pictureOf(out))
	badSound := len(out.Audio) > 0 && !p.takesSound(r, f, out)
	if (copied && len(picture) > 0) || (badSound && v.Sound != playback.Stereo) {
		return nil, false
	}
	tooLarge := slices.ContainsFunc(picture, func(reason string) bool { return reason == wrongSize || reason == wrongBitrate || reason == wrongLevel })
	return []int64{
		oneIf(r.losesSound(v)),
		oneIf(copied && (r.NoPictureCopy || r.Burn != playback.None)),
		oneIf(r.NoSoundCopy && v.Sound == playback.Copy),
		int64(len(picture)),
		oneIf(tooLarge) * int64(v.Height),
		r.excess(out.Bitrate),
		oneIf(badSound),
	}, true
}

func oneIf(b bool) int64 {
	if b {
		return 1
	}
	return 0
}

func (p *Profile) takesSound(r Request, f Formats, delivered facts.Facts) bool {
	t := delivered.Audio[0]
	within := func(limit int) bool { return limit <= 0 || t.Channels <= limit }
	return within(r.MaxChannels) && within(int(f.MaxAudioChannels.Number())) && len(p.streamProblems(f, soundOf(soundType, delivered.Container, t, false))) == 0
}

// streamProblems returns the reasons why the device cannot play a track in HLS.
func (p *Profile) streamProblems(f Formats, t track) reasons {
	t.inHLS = true
	r := f.unlisted(t)
	r.add(t.failures(f.Conditions...)...)
	r.add(t.exceeded(p.CodecProfiles)...)
	return r
}
