package jellyfin

import (
	"cmp"
	"context"
	"fmt"
	"net/url"
	"slices"
	"strconv"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/node/api"
)

// playbackInfo tells an app how to play each version of an item, or the one that it names. It lets the device fetch
// these files without its token.
func playbackInfo(ctx context.Context, q *request) (any, error) {
	device, err := parseProfile(q.text("deviceprofile"))
	if err != nil {
		return nil, err
	}
	it, err := q.describeItem(ctx, false)
	files := it.entry.files
	if err == nil && q.has("mediasourceid") {
		files = make([]int32, 1)
		files[0], err = parseFile(q.reader.keys, q.text("mediasourceid"))
	}
	if err != nil || len(files) == 0 {
		return nil, cmp.Or(err, teleplay.ErrNotFound)
	}
	p := player{q, device, randomID()}
	var sources []mediaSource
	for i, id := range files {
		if s, err := p.plan(ctx, id, i == 0); err == nil {
			sources = append(sources, s)
		} else if i == 0 { // a further version that cannot be read must not stop the first
			return nil, err
		}
	}
	return object{"MediaSources": sources, "PlaySessionId": p.session}, q.Accounts().Apps.NoteOpened(ctx, q.Viewer, files...)
}

// player is a device that is about to play an item.
type player struct {
	q       *request
	device  *deviceProfile
	session string // names the player for the converter
}

// plan returns a media source with the way in which the device plays it. The chosen tracks and the start of the
// request are for the first source.
func (p player) plan(ctx context.Context, id int32, first bool) (mediaSource, error) {
	q := p.q
	if p.device == nil { // apps that only scan the library send no profile
		f, err := q.View.File(ctx, id)
		if err != nil {
			return mediaSource{}, err
		}
		stored, _, err := q.reader.storedSource(ctx, f)
		return stored, err
	}
	f, err := q.Library().FileToSend(ctx, q.Viewer, id)
	if err != nil {
		return mediaSource{}, err
	}
	if first {
		position := new(q.seconds("starttimeticks"))
		q.Library().HeadStart(f, position)
		q.Library().Prepare(f, position)
	}
	// A first plan for any client gives the tracks, because the client's words depend on them.
	planned := library.Playback{Wish: playback.Wish{Audio: playback.None, Subtitle: playback.None}}
	if f.Kind == teleplay.Video {
		choice := library.Choice{Audio: library.Preferred, Subtitle: library.Preferred}
		if planned, err = q.Library().Plan(ctx, q.Viewer, id, playback.Client{"hls"}, choice, q.Converters()); err != nil {
			return mediaSource{}, err
		}
	}
	s, err := q.reader.source(ctx, f, planned.Facts)
	if err != nil {
		return mediaSource{}, err
	}
	wish, subtitles := p.choose(s, planned, first)
	version := p.version(s.facts, wish)
	out := s.describe(p.device, version == nil)
	if wish.Audio != playback.None {
		if version == nil && s.facts.Audio[wish.Audio].File != 0 { // the app has refused converting
			wish.Audio = 0
		}
		audio, _ := s.indexes()
		out.chooseAudio(audio[wish.Audio])
	}
	out.DefaultSubtitleStreamIndex = &subtitles
	if version == nil {
		return out, nil
	}
	ticket, _, err := q.Access().NewTicket(q.Viewer, f, access.PlayingTime(f))
	query := url.Values{"ticket": {ticket}, "viewer": {p.session}, "PlaySessionId": {p.session}} // Samsung's app reads the last one from this URL
	if start := q.seconds("starttimeticks"); first && start > 0 && start < s.facts.Duration {
		query.Set("start", strconv.FormatFloat(start, 'f', 3, 64))
	}
	out.TranscodingURL, out.TranscodingSubProtocol = fmt.Sprintf("/Converted/%d/%s/index.m3u8?%s", f.ID, version, query.Encode()), "hls"
	out.TranscodingContainer = "mp4"
	if version.TS {
		out.TranscodingContainer = "ts"
	}
	return out, err
}

// choose returns the tracks that the request names, or else those that the viewer prefers, and the index of the
// stream with the subtitles; -1 = none.
func (p player) choose(s source, preferred library.Playback, named bool) (w playback.Wish, subtitles int) {
	w, subtitles = preferred.Wish, slices.IndexFunc(s.beside, func(file library.Subtitle) bool { return file.ID == preferred.SubtitleFile })
	ofAudio, ofSubtitles := s.indexes()
	if w.Subtitle != playback.None {
		subtitles = ofSubtitles[w.Subtitle]
	}
	if !named {
		return w, subtitles
	}
	if n := slices.Index(ofAudio, int(p.q.number("audiostreamindex", -1))); n >= 0 {
		w.Audio = n
	}
	switch index := p.q.number("subtitlestreamindex", int64(subtitles)); {
	case index < int64(len(s.beside)):
		w.Subtitle, subtitles = playback.None, int(max(index, -1))
	case slices.Contains(ofSubtitles, int(index)):
		w.Subtitle, subtitles = slices.Index(ofSubtitles, int(index)), int(index)
	}
	return w, subtitles
}

// version returns what the planner converts a film to; nil = the device plays the file itself.
func (p player) version(f facts.Facts, w playback.Wish) *playback.Version {
	q := p.q
	shown, _ := playback.WithoutCovers(f)
	if len(shown.Video) == 0 || !q.flag("enabletranscoding", true) {
		return nil
	}
	var audio facts.Track
	if w.Audio != playback.None {
		audio = f.Audio[w.Audio]
	}
	client := p.device.client(f.Container, shown.Video[0], audio)
	// Apps turn these off one after the other when a film fails.
	if !q.flag("enabledirectplay", true) {
		client = append(client, "no-direct")
	}
	if !q.flag("allowvideostreamcopy", true) || !q.flag("enabledirectplay", true) && !q.flag("enabledirectstream", true) {
		client = slices.DeleteFunc(client, func(word string) bool { return word == "hls-"+shown.Video[0].Codec })
	}
	if limit := q.number("maxstreamingbitrate", int64(p.device.MaxStreamingBitrate.number())); limit > 0 && limit < f.Bitrate {
		w.Quality = qualityWithin(limit)
	}
	return playback.NewPlan(f, client, w, p.device.limit(q.Converters())).Steps[0].Version
}

// qualityWithin returns the height of the largest quality that needs at most a bitrate, or else of the smallest one.
func qualityWithin(bitrate int64) (height int) {
	for _, q := range playback.Qualities {
		height = q.Height
		if q.Bitrate <= bitrate {
			break
		}
	}
	return height
}

// sendFile sends a file as it is, whatever format the request names.
func sendFile(download bool) func(context.Context, api.Call) error {
	return func(ctx context.Context, c api.Call) error {
		file, err := parseFile(c.Access().Keys(), itemIDs(c)...)
		if err != nil {
			return err
		}
		return c.ServeFile(ctx, file, download)
	}
}

func sendConverted(ctx context.Context, c api.Call) error { return c.ServeConverted(ctx) }

func stopConverting(_ context.Context, q *request) (any, error) {
	if session := q.text("playsessionid"); len(session) == len(randomID()) {
		q.StopConverting(session)
	}
	return nil, nil
}
