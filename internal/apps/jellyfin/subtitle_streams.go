package jellyfin

import (
	"fmt"
	"slices"

	"github.com/teleplay/teleplay/internal/apps/jellyfin/device"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/works/title"
)

// The ways in which subtitles reach a device. Nodes have no fonts, so they draw only subtitles that are pictures. That
// needs nothing from the device, so its profile need not list it.
const deliverExternal, deliverEmbedded, deliverInPlaylist, deliverInPicture = "External", "Embed", "Hls", "Encode"

// delivery says how a device gets a subtitle stream. The zero value means that it cannot show it.
type delivery struct {
	method string
	format string // a key of subtitleFormats, if the subtitles have an address
}

func takesSubtitles(p *device.Profile, codec string, method device.Value) bool {
	return slices.ContainsFunc(p.SubtitleProfiles, func(s device.SubtitleProfile) bool { return s.Method == method && s.Format.Allows(codec) })
}

// isKodi is true for both add-ons of Kodi.
func isKodi(p *device.Profile) bool { return p != nil && p.Name == "kodi" }

// textDelivery returns the best way for text that the device does not read from the film.
func textDelivery(p *device.Profile, styled bool) delivery {
	if p == nil || len(p.SubtitleProfiles) == 0 { // the web app lists none if it should burn in all subtitles, but still shows these
		return delivery{deliverExternal, "vtt"}
	}
	formats := []string{"vtt", "srt", "ass"}
	if styled {
		formats = []string{"ass", "vtt", "srt"}
	}
	for _, format := range formats {
		if takesSubtitles(p, subtitleFormats[format].codec, "external") {
			return delivery{deliverExternal, format}
		}
	}
	if takesSubtitles(p, "webvtt", "hls") {
		return delivery{deliverInPlaylist, "vtt"}
	}
	return delivery{}
}

// embeds reports whether a device shows a track when it plays the file. Kodi shows more formats than its add-ons list.
func (s source) embeds(p *device.Profile, t facts.Track) bool {
	listed := func(way device.SubtitleProfile) bool {
		return way.Method == "embed" && way.Format.Allows(t.Codec) && way.Container.Allows(s.facts.Container)
	}
	return t.File == 0 && (p == nil || isKodi(p) || slices.ContainsFunc(p.SubtitleProfiles, listed))
}

// trackDelivery returns the best way for subtitle track n, with the file itself or with a version.
func (s source) trackDelivery(n int, p *device.Profile, direct bool) (d delivery) {
	t := s.facts.Subtitles[n]
	switch kind := playback.SubtitleKind(s.facts, t); {
	case kind == playback.TextSubtitle:
		d = textDelivery(p, t.Codec == "ass")
	case kind == playback.PGSSubtitle && p != nil && takesSubtitles(p, "pgs", "external"):
		d = delivery{deliverExternal, "pgssub"}
	case kind != "":
		d.method = deliverInPicture
	}
	if !direct || !s.embeds(p, t) {
		return d
	}
	// Android TV finds a track by counting the embedded streams before it, so after another kind it would show the wrong one.
	if d.method == deliverExternal && slices.ContainsFunc(s.facts.Subtitles[:n], func(earlier facts.Track) bool { return !s.embeds(p, earlier) }) {
		return d
	}
	return delivery{method: deliverEmbedded}
}

// subtitleFileStream describes subtitle file n beside the film.
func (s source) subtitleFileStream(n int, p *device.Profile) mediaStream {
	file := s.beside[n]
	out := newStream("Subtitle", facts.Track{Language: file.Language, Forced: file.Forced, Purpose: file.Purpose()})
	out.DisplayTitle = file.Label
	out.IsExternal, out.IsTextSubtitleStream, out.SupportsExternalStream = true, true, true
	return s.withDelivery(out, n, textDelivery(p, file.Styled))
}

// subtitleTrackStream describes subtitle track n, whose stream has the index.
func (s source) subtitleTrackStream(n, index int, p *device.Profile, v *playback.Version) mediaStream {
	t, d := s.facts.Subtitles[n], s.trackDelivery(n, p, v == nil)
	out := newStream("Subtitle", t)
	if t.Forced {
		out.DisplayTitle += " - Forced"
	}
	// Kodi's add-ons load a file only with these marks. Without them, they ask for burning in.
	isText := playback.SubtitleKind(s.facts, t) == playback.TextSubtitle
	out.IsTextSubtitleStream, out.SupportsExternalStream = isText, isText
	out.IsExternal = isText && isKodi(p) && d.method == deliverExternal
	return s.withDelivery(out, index, d)
}

// withDelivery completes a stream. Apps choose their renderer by the codec, so it is that of the delivered bytes.
func (s source) withDelivery(out mediaStream, index int, d delivery) mediaStream {
	out.DeliveryMethod = d.method
	if d.format == "" {
		return out
	}
	out.Codec = device.Name(subtitleFormats[d.format].codec)
	if d.method == deliverExternal {
		out.DeliveryURL = s.subtitlePath(index) + "/0/Stream." + d.format
	}
	if out.IsExternal {
		out.Path = fmt.Sprintf("/%s.%d.%s", title.WithoutExtension(s.file.Name), index, d.format)
	}
	return out
}

func (s source) subtitlePath(index int) string {
	return fmt.Sprintf("/Videos/%s/%s/Subtitles/%d", s.id, s.id, index)
}

// subtitleNeeds reports whether only a version shows the subtitles of a stream, and whether a version must draw them.
func (s source) subtitleNeeds(index int, p *device.Profile) (notDirect, burn bool) {
	n, kind := s.subtitleAt(index)
	if n == playback.None {
		return kind != "" && textDelivery(p, false).method == deliverInPlaylist, false
	}
	return needsVersion(s.trackDelivery(n, p, true).method), s.trackDelivery(n, p, false).method == deliverInPicture
}

func needsVersion(method string) bool {
	return method == deliverInPlaylist || method == deliverInPicture
}

// hideUnusableSubtitles replaces the subtitles that the device would not show after choosing them, also for lack of a
// converter. Some apps offer even streams with the method Drop, and take an index as a position in the list.
func (c *course) hideUnusableSubtitles(streams []mediaStream, p *device.Profile, r device.Request) {
	works := map[string]bool{deliverEmbedded: true, deliverExternal: true}
	for index, stream := range streams {
		method := stream.DeliveryMethod
		if _, tried := works[method]; !tried && needsVersion(method) {
			r.SubtitlesNeedVersion, r.Burn = true, playback.None
			if method == deliverInPicture {
				r.Burn, _ = c.subtitleAt(index)
			}
			v := p.Decide(r).Version
			works[method] = v != nil && (v.Burn != playback.None || (method == deliverInPlaylist && p.TakesHLS()))
		}
		if stream.Type != "Subtitle" || works[method] {
			continue
		}
		streams[index] = dataStream()
		streams[index].Index, streams[index].IsExternal = index, stream.IsExternal
		if c.subtitles == index {
			c.subtitles = playback.None
		}
	}
}
