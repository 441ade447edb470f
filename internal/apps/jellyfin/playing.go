package jellyfin

import (
	"cmp"
	"context"
	"math"
	"path"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/apps/jellyfin/device"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node/api"
)

// playbackInfo tells an app how to play each version of an item, or the one that it names. It lets the device fetch
// these files without its token.
func playbackInfo(ctx context.Context, q *request) (any, error) {
	profile, err := device.Parse(q.text("deviceprofile"))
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
	q.reader.library = q.reader.library.WithTracksOf(ctx, q.Viewer, files)
	p := player{q, profile, randomID()}
	plan := p.plan
	if it.Type == typeAudio && profile != nil {
		plan = p.planSong
	}
	var sources []mediaSource
	for i, id := range files {
		if s, err := plan(ctx, id, i == 0); err == nil {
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
	device  *device.Profile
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
		var stored item
		if err := q.reader.addSources(ctx, &stored, []teleplay.File{f}); err != nil {
			return mediaSource{}, err
		}
		return stored.MediaSources[0], nil
	}
	c, err := p.decide(ctx, id, first)
	if err != nil {
		return mediaSource{}, err
	}
	out := c.describe(p.device, c.Version)
	c.hideUnusableSubtitles(out.MediaStreams, p.device, p.deviceRequest(c))
	if strings.Contains(strings.ToLower(authorizationOf(q.Call).client), "swiftfin") {
		c.adaptToSwiftfin(out.MediaStreams, c.Version == nil)
	}
	if c.wish.Audio != playback.None {
		audio, _ := c.indexes()
		out.chooseAudio(audio[c.wish.Audio])
	}
	out.DefaultSubtitleStreamIndex = &c.subtitles
	if c.Version != nil {
		err = p.setAddress(&out, c, first)
	}
	return out, err
}

// course says which tracks of a source a device gets, and in which way.
type course struct {
	source
	device.Decision
	wish      playback.Wish
	subtitles int // the index of their stream; -1 = none
}

// decide returns the course for a file. With first, the request's tracks and start are for this file.
func (p player) decide(ctx context.Context, id int32, first bool) (c course, err error) {
	q := p.q
	f, err := q.Library().FileToSend(ctx, q.Viewer, id)
	if err != nil {
		return c, err
	}
	outdated := first && q.Library().StoredFacts(ctx, q.Viewer, f).Outdated() // the plan completes them
	if first {
		position := new(q.seconds("starttimeticks"))
		q.Library().HeadStart(f, position)
		q.Library().Prepare(f, position)
	}
	// A plan for any client gives the tracks, and those that the viewer prefers.
	planned := library.Playback{Wish: playback.Wish{Audio: playback.None, Subtitle: playback.None}}
	if f.Kind == teleplay.Video {
		choice := library.Choice{Audio: library.Preferred, Subtitle: library.Preferred}
		if planned, err = q.reader.library.Plan(ctx, q.Viewer, id, playback.Client{"hls"}, choice, q.Converters()); err != nil {
			return c, err
		}
	}
	if c.source, err = q.reader.source(ctx, f, planned.Facts); err != nil {
		return c, err
	}
	if first && len(c.beside) > 0 {
		q.Library().PrepareSubtitles(ctx, q.Viewer, f)
	}
	c.wish, c.subtitles = planned.Wish, slices.IndexFunc(c.beside, func(file library.Subtitle) bool { return file.ID == planned.SubtitleFile })
	if first {
		c.chooseNamedTracks(q.parameters, outdated)
	}
	if c.wish.Subtitle != playback.None {
		_, indexes := c.indexes()
		c.subtitles = indexes[c.wish.Subtitle]
	}
	c.Decision = p.device.Decide(p.deviceRequest(c))
	if c.PlaysFirstSound() {
		c.wish.Audio = 0
	}
	return c, nil
}

// chooseNamedTracks takes the tracks that a request names, if the source has them. outdated is that of source.find.
func (c *course) chooseNamedTracks(q *parameters, outdated bool) {
	if n := c.find(audioKind, q.number("audiostreamindex", -1), outdated); n != playback.None {
		c.wish.Audio = n
	}
	index := q.number("subtitlestreamindex", math.MaxInt32)
	if index < int64(len(c.beside)) {
		c.wish.Subtitle, c.subtitles = playback.None, int(max(index, -1))
	} else if n := c.find(subtitleKind, index, outdated); n != playback.None {
		c.wish.Subtitle = n
	}
}

func (p player) deviceRequest(c course) device.Request {
	q := p.q
	r := device.Request{
		Film: c.facts, Extension: strings.ToLower(path.Ext(c.file.Name)), Audio: c.wish.Audio, Burn: playback.None,
		MaxBitrate:  q.number("maxstreamingbitrate", int64(p.device.MaxStreamingBitrate.Number())),
		MaxChannels: q.count("maxaudiochannels", 0),
		NoDirect:    !q.flag("enabledirectplay", true),
		NoSoundCopy: !q.flag("allowaudiostreamcopy", true),
	}
	r.NoPictureCopy = !q.flag("allowvideostreamcopy", true) || (r.NoDirect && !q.flag("enabledirectstream", true))
	if q.flag("enabletranscoding", true) {
		r.Converters = q.Converters()
	}
	notDirect, burn := c.subtitleNeeds(c.subtitles, p.device)
	r.SubtitlesNeedVersion = notDirect
	if burn {
		r.Burn = c.wish.Subtitle
	}
	return r
}

// addressSuffix returns the parameters that apps read from the address of a converted film. Roku splits the reasons at
// plain commas. Jellyfin's web app tries a failed film again until the address forbids both kinds of copying.
func (p player) addressSuffix(c course) string {
	suffix := "&TranscodeReasons=" + strings.Join(c.Reasons, ",")
	for _, name := range []string{"allowVideoStreamCopy", "allowAudioStreamCopy"} {
		if !p.q.flag(strings.ToLower(name), true) {
			suffix += "&" + name + "=false"
		}
	}
	return suffix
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

func stopConverting(_ context.Context, q *request) (any, error) {
	if session := q.text("playsessionid"); len(session) == len(randomID()) {
		q.StopConverting(session)
	}
	return nil, nil
}
