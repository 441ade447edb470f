package jellyfin

import (
	"cmp"
	"context"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/apps/jellyfin/device"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// describeSong sets the container and the stream of an audio file. What no facts say stays empty.
func (s source) describeSong(out *mediaSource) {
	if len(s.facts.Audio) == 0 {
		out.MediaStreams = []mediaStream{audioStream(facts.Track{})}
		return
	}
	t := s.facts.Audio[0]
	if t.Bitrate == 0 && len(s.facts.Audio) == 1 { // the file has little else
		t.Bitrate = s.facts.Bitrate
	}
	if names := device.SongContainers(s.facts.Container, t.Codec); !slices.Contains(names, out.Container) {
		out.Container = names[0]
	}
	stream := audioStream(t) // apps read only the first stream, so it must not be a cover
	stream.Codec = cmp.Or(t.PCM, t.Codec)
	out.MediaStreams = []mediaStream{stream}
	out.chooseAudio(0)
}

// addSongDetails completes the item of an audio file for its own page.
func (r reader) addSongDetails(ctx context.Context, out *item) error {
	f, err := r.view.File(ctx, out.entry.item.Object)
	if err != nil {
		return err
	}
	s := source{id: out.ID, file: f, facts: r.library.SongDetails(ctx, r.viewer, f)}
	out.MediaSources[0] = s.describe(nil, nil)
	out.setFirstSource(out.MediaSources[0], s.facts.Chapters)
	return nil
}

// planSong is player.plan for an audio file.
func (p player) planSong(ctx context.Context, id int32, _ bool) (mediaSource, error) {
	q := p.q
	f, err := q.Library().FileToSend(ctx, q.Viewer, id)
	if err != nil {
		return mediaSource{}, err
	}
	q.Library().Prepare(f, new(q.seconds("starttimeticks")))
	r := q.songRequest()
	r.Song = q.Library().SongFacts(ctx, q.Viewer, f)
	r.NoDirect = !q.flag("enabledirectplay", true)
	r.Limits.Bitrate = cmp.Or(r.Limits.Bitrate, int64(p.device.MaxStreamingBitrate.Number()))
	r.Wish.Bitrate = int64(p.device.MusicStreamingTranscodingBitrate.Number())
	var d device.SongDecision
	converts := q.flag("enabletranscoding", true) && q.Converters().CanConvertSong(r.Song)
	if converts {
		d = p.device.DecideSong(r)
	}
	out := source{id: q.reader.id(fileItem(id)), file: f, facts: r.Song}.describe(p.device, d.Version)
	out.SupportsTranscoding = converts
	if d.Version == nil {
		return out, nil
	}
	if d.HLS {
		out.TranscodingSubProtocol = "hls"
	}
	address, err := q.songAddress(f, d, p.session)
	out.TranscodingContainer = d.Container
	out.TranscodingURL = address + "&PlaySessionId=" + p.session + p.addressSuffix(course{Decision: device.Decision{Reasons: d.Reasons}})
	return out, err
}

// songRequest returns the limits in the parameters.
func (q *request) songRequest() device.SongRequest {
	return device.SongRequest{
		MP3: q.Converters().MP3,
		Limits: playback.SongLimits{
			Bitrate:    int64(q.count("maxstreamingbitrate", 0)),
			SampleRate: q.count("maxaudiosamplerate", 0),
			SampleBits: q.count("maxaudiobitdepth", 0),
			Channels:   q.count("maxaudiochannels", 0),
		},
		Wish: playback.SongLimits{
			Bitrate:    int64(q.count("audiobitrate", 0)),
			SampleRate: q.count("audiosamplerate", 0),
			Channels:   cmp.Or(q.count("audiochannels", 0), q.count("transcodingaudiochannels", 0), q.count("transcodingmaxaudiochannels", 0)),
		},
	}
}

// songAddress returns the path of a converted song. It has a ticket, so each node answers it. A single stream names no
// player, because its end shows that the player has left.
func (q *request) songAddress(f teleplay.File, d device.SongDecision, player string) (string, error) {
	ticket, _, err := q.Access().NewTicket(q.Viewer, f, access.PlayingTime(f))
	part, query := "stream."+d.Container, url.Values{"ticket": {ticket}}
	if d.HLS {
		part = "index.m3u8"
		query.Set("viewer", player)
	}
	if start := q.seconds("starttimeticks"); start > 0 {
		query.Set("start", strconv.FormatFloat(start, 'f', 3, 64))
	}
	return fmt.Sprintf("/Converted/%d/%s/%s?%s", f.ID, d.Version, part, query.Encode()), err
}

func songFormats(protocol, container, codec string) device.Formats {
	value := func(s string) device.Value { return device.Value(strings.ToLower(s)) }
	return device.Formats{Type: "audio", Protocol: value(protocol), Container: value(container), AudioCodec: value(codec)}
}

// songTargets returns the formats that a request names for a converted song. Players of HLS also take the other kind of
// fragments, and AAC.
func (q *request) songTargets(protocol, container string) []device.Formats {
	codecs := strings.Join(slices.DeleteFunc(q.words("audiocodec"), func(w string) bool { return w == "copy" }), ",")
	if strings.EqualFold(protocol, "hls") {
		return []device.Formats{songFormats("hls", container, codecs), songFormats("hls", "", codecs), songFormats("hls", "", "aac")}
	}
	if container == "" && codecs == "" {
		return nil
	}
	return []device.Formats{songFormats("", container, codecs)}
}

// sendUniversalSong sends the file if the parameter Container lists it, as in "mp3,m4a|aac|alac".
func sendUniversalSong(ctx context.Context, q *request) (any, error) {
	targets := q.songTargets(q.text("transcodingprotocol"), q.text("transcodingcontainer"))
	if !q.has("container") {
		return q.sendSongAs(ctx, targets)
	}
	p := device.Profile{TranscodingProfiles: targets}
	for entry := range strings.SplitSeq(strings.Join(q.values["container"], ","), ",") {
		if container, codecs, _ := strings.Cut(entry, "|"); container != "" && len(p.DirectPlayProfiles) < maxValues {
			p.DirectPlayProfiles = append(p.DirectPlayProfiles, songFormats("", container, strings.ReplaceAll(codecs, "|", ",")))
		}
	}
	if targets == nil { // Jellyfin would send MP3, also if the app does not list it
		p.TranscodingProfiles = append(slices.Clone(p.DirectPlayProfiles), songFormats("", "mp3", ""))
	}
	return q.sendSong(ctx, &p, q.songRequest())
}

func sendSongStream(ctx context.Context, q *request) (any, error) {
	if q.flag("static", false) {
		return q.sendSong(ctx, nil, device.SongRequest{})
	}
	return q.sendSongAs(ctx, q.songTargets("", cmp.Or(q.Param("format"), q.text("container"))))
}

func sendSongPlaylist(ctx context.Context, q *request) (any, error) {
	return q.sendSongAs(ctx, q.songTargets("hls", q.text("segmentcontainer")))
}

// sendSongAs sends a song in the first possible of some formats; nil = in any. The file itself serves if it is that already.
func (q *request) sendSongAs(ctx context.Context, targets []device.Formats) (any, error) {
	r, p := q.songRequest(), device.Profile{TranscodingProfiles: targets, DirectPlayProfiles: targets}
	r.NoDirect = q.seconds("starttimeticks") > 0 || (targets != nil && targets[0].Protocol == "hls")
	r.WishForFile = true
	if targets == nil {
		if !r.NoDirect && r.Limits.And(r.Wish) == (playback.SongLimits{}) {
			return q.sendSong(ctx, nil, r)
		}
		p.TranscodingProfiles, p.DirectPlayProfiles = []device.Formats{songFormats("", "mp3", "")}, []device.Formats{songFormats("", "", "")}
	}
	return q.sendSong(ctx, &p, r)
}

// sendSong responds with the file, or leads the app to a converted version. Without a profile it sends the file.
func (q *request) sendSong(ctx context.Context, p *device.Profile, r device.SongRequest) (any, error) {
	id, err := parseFile(q.reader.keys, itemIDs(q.Call)...)
	if err != nil || q.invalid != nil {
		return nil, err
	}
	if p == nil || !q.Converters().Sound {
		return sent{}, q.ServeFile(ctx, id, false)
	}
	find := q.Library().FileToSend
	if q.IsHead() {
		find = q.Library().FileForHeaders
	}
	f, err := find(ctx, q.Viewer, id)
	switch {
	case err != nil:
		return nil, err
	case f.Kind != teleplay.Audio:
	case q.IsHead() && f.Address.Attached:
		r.Song = q.Library().StoredFacts(ctx, q.Viewer, f)
	default:
		r.Song = q.Library().SongFacts(ctx, q.Viewer, f)
	}
	var d device.SongDecision
	if q.Converters().CanConvertSong(r.Song) {
		d = p.DecideSong(r)
	}
	if d.Version == nil {
		return sent{}, q.ServeFile(ctx, id, false)
	}
	address, err := q.songAddress(f, d, randomID())
	if err != nil {
		return nil, err
	}
	q.Response.Header.Set("Cache-Control", "no-store")
	t := d.Version.Song.Track()
	if d.HLS {
		q.SetContentType("application/vnd.apple.mpegurl")
		q.SetBodyString(fmt.Sprintf("#EXTM3U\n#EXT-X-STREAM-INF:BANDWIDTH=%d,CODECS=%q\n../..%s\n", t.Bitrate+packetOverhead, t.CodecString, address))
	} else {
		q.SetStatusCode(302)
		q.Response.Header.Set("Location", "../.."+address)
	}
	return sent{}, nil
}

// packetOverhead is the most that MPEG-TS adds to a song, in bits a second.
const packetOverhead = 100_000
