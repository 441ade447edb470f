package jellyfin

import (
	"fmt"
	"slices"

	"github.com/teleplay/teleplay/internal/apps/jellyfin/device"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/works/title"
)

// The ways in which subtitles reach a device.
const deliverExternal, deliverEmbedded, deliverInPicture = "External", "Embed", "Encode"

func subtitleStream(t facts.Track, kind string, embedded bool) mediaStream {
	out := newStream("Subtitle", t)
	if t.Forced {
		out.DisplayTitle += " - Forced"
	}
	out.IsTextSubtitleStream, out.SupportsExternalStream = kind == playback.TextSubtitle, kind == playback.TextSubtitle
	switch {
	case embedded:
		out.DeliveryMethod = deliverEmbedded
	case kind == playback.TextSubtitle:
		out.DeliveryMethod = deliverExternal
	case kind == "":
		out.DeliveryMethod = "Drop"
	default:
		out.DeliveryMethod = deliverInPicture
	}
	return out
}

// subtitleFileStream describes subtitle file n beside the film.
func (s source) subtitleFileStream(n int, p *device.Profile, _ *playback.Version) mediaStream {
	file, format := s.beside[n], subtitleExtension(p)
	out := newStream("Subtitle", facts.Track{Codec: subtitleFormats[format].codec, Language: file.Language, Forced: file.Forced})
	out.DisplayTitle, out.DeliveryMethod, out.DeliveryURL = file.Label, deliverExternal, s.subtitleAddress(n, format)
	out.IsExternal, out.IsTextSubtitleStream, out.SupportsExternalStream = true, true, true
	out.Path = fmt.Sprintf("/%s.%d.%s", title.WithoutExtension(s.file.Name), n, format)
	return out
}

// subtitleTrackStream describes subtitle track n, whose stream has the index.
func (s source) subtitleTrackStream(n, index int, p *device.Profile, v *playback.Version) mediaStream {
	t := s.facts.Subtitles[n]
	out := subtitleStream(t, playback.SubtitleKind(s.facts, t), v == nil && t.File == 0 && takesSubtitles(p, t.Codec, "embed"))
	if out.DeliveryMethod == deliverExternal {
		out.DeliveryURL = s.subtitleAddress(index, subtitleExtension(p))
	}
	return out
}

// subtitleNeeds reports whether direct play would not show the subtitles of a stream, and whether a version must draw them.
func (s source) subtitleNeeds(index int, p *device.Profile) (notDirect, burn bool) {
	_, indexes := s.indexes()
	n := slices.Index(indexes, index)
	drawn := func(v *playback.Version) bool {
		return n >= 0 && s.subtitleTrackStream(n, index, p, v).DeliveryMethod == deliverInPicture
	}
	return drawn(nil), drawn(&playback.Version{})
}

func (s source) subtitleAddress(index int, format string) string {
	return fmt.Sprintf("/Videos/%s/%s/Subtitles/%d/0/Stream.%s", s.id, s.id, index, format)
}

func takesSubtitles(p *device.Profile, codec string, method device.Value) bool {
	return p == nil || slices.ContainsFunc(p.SubtitleProfiles, func(s device.SubtitleProfile) bool { return s.Method == method && s.Format.Allows(codec) })
}

// subtitleExtension returns the extension with which the device gets subtitles as a file.
func subtitleExtension(p *device.Profile) string {
	if !takesSubtitles(p, "webvtt", "external") && takesSubtitles(p, "srt", "external") {
		return "srt"
	}
	return "vtt"
}
