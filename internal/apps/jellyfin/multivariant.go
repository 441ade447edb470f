package jellyfin

import (
	"cmp"
	"context"
	"net/url"
	"regexp"
	"slices"

	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/hls"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const playlistType = "application/vnd.apple.mpegurl"

var (
	errNotConverted = teleplay.Fail(teleplay.ErrNotFound, "not_found", "No node can convert this file as the app asks. Let the app play the file itself.")
	sessionPattern  = regexp.MustCompile(`^[\w-]{32}$`)
)

// playByQuery answers an address that an app such as JellyCon has built itself. Its parameters take the place of a profile.
func playByQuery(ctx context.Context, q *request) (any, error) {
	id, err := parseFile(q.reader.keys, itemIDs(q.Call)...)
	if err != nil {
		return nil, err
	}
	container := "ts"
	if q.lists("segmentcontainer", "mp4") {
		container = "mp4"
	}
	p := player{q, profileOfQuery(q, container), q.text("playsessionid")}
	if !sessionPattern.MatchString(p.session) {
		p.session = publicID("player", id)
	}
	q.add("subtitlestreamindex", "-1") // the app's own value comes first
	c, err := p.decide(ctx, id, true)
	if err != nil || c.Version == nil {
		return nil, cmp.Or[error](err, errNotConverted)
	}
	query, err := p.ticketQuery(c, true)
	if err == nil {
		err = q.Accounts().Apps.NoteOpened(ctx, q.Viewer, id) // for the subtitles
	}
	if err != nil {
		return nil, err
	}
	return sendMultivariant(q, c, "../..", query)
}

// playByTicket answers an address from setAddress, to which the app may have added other tracks.
func playByTicket(ctx context.Context, q *request) (any, error) {
	planned, err := playback.ParseVersion(q.Param("version"))
	if err != nil {
		return nil, err
	}
	var c course
	if c.source, err = sourceOfTicket(ctx, q); err != nil {
		return nil, err
	}
	if q.lists("subtitlemethod", deliverInPlaylist) { // a ticket does not name the device, so the ids for its subtitles come from the address
		c.id = q.text("mediasourceid")
		if id, err := parseFile(q.reader.keys, c.id); err != nil || id != c.file.ID {
			return nil, teleplay.ErrNotFound
		}
	}
	c.wish.Audio, c.wish.Subtitle, c.subtitles = audioOf(c.facts, planned), playback.None, playback.None
	if len(c.facts.Video) == 0 || (c.wish.Audio == playback.None && planned.Audio != playback.None) {
		return nil, errNotConverted
	}
	c.chooseNamedTracks(q.parameters, false)
	if c.wish.Subtitle != playback.None {
		_, indexes := c.indexes()
		c.subtitles = indexes[c.wish.Subtitle]
	}
	burn, kind := c.subtitleAt(c.subtitles)
	if kind != playback.PGSSubtitle && kind != playback.PictureSubtitle {
		burn = playback.None
	}
	film, _ := playback.WithoutCovers(c.facts)
	c.Version = closestVersion(film, planned, playback.Possible(film, c.wish.Audio, burn, q.Converters()), q.number("videobitrate", 0))
	query := url.Values{}
	for _, name := range []string{"ticket", "token", "viewer", "start"} {
		query[name] = q.values[name]
	}
	return sendMultivariant(q, c, "../../..", query)
}

// sourceOfTicket returns the film of the viewer's ticket with all tracks, also those beside it.
func sourceOfTicket(ctx context.Context, q *request) (source, error) {
	film, err := q.Library().File(ctx, q.Viewer, q.Viewer.Ticket.ID)
	if err != nil {
		return source{}, err
	}
	plan, err := q.Library().Plan(ctx, q.Viewer, film.ID, playback.Client{"hls"}, library.Choice{Subtitle: playback.None}, q.Converters())
	if err != nil {
		return source{}, err
	}
	return q.reader.source(ctx, film, plan.Facts)
}

// audioOf returns the number that the sound of a version has in the facts, or playback.None.
func audioOf(f facts.Facts, v playback.Version) int {
	for n, t := range f.Audio {
		if t.File == v.AudioFile && ((t.File == 0 && n == v.Audio) || (t.File != 0 && t.Number == v.Audio)) {
			return n
		}
	}
	return playback.None
}

// closestVersion returns the best of some versions that a device plays if it plays the planned one, or else that one.
// A copied picture is converted only to draw subtitles, and then within the bit rate unless that is 0.
func closestVersion(f facts.Facts, planned playback.Version, versions []playback.Version, bitrate int64) *playback.Version {
	soundFits := func(v playback.Version) bool {
		was, is := audioOf(f, planned), audioOf(f, v)
		switch {
		case was == is:
			return v.Sound == planned.Sound
		case v.Sound != playback.Copy:
			return v.Sound == planned.Sound || v.Sound == playback.Stereo
		case planned.Sound != playback.Copy, was == playback.None, is == playback.None:
			return false
		}
		return f.Audio[is].Codec == f.Audio[was].Codec && f.Audio[is].Channels <= f.Audio[was].Channels
	}
	versions = slices.DeleteFunc(versions, func(v playback.Version) bool {
		return v.TS != planned.TS || !soundFits(v) || (v.Height != planned.Height && (planned.Height != 0 || v.Burn == playback.None))
	})
	if len(versions) == 0 {
		return &planned
	}
	excess := func(v playback.Version) int64 { return max(v.Bitrate()-cmp.Or(bitrate, v.Bitrate()), 0) }
	return new(slices.MinFunc(versions, func(a, b playback.Version) int {
		return cmp.Or(cmp.Compare(b.Burn, a.Burn), cmp.Compare(excess(a), excess(b)))
	}))
}

// sendMultivariant sends the playlist above that of a version. root leads from the request's path to the prefix, so
// that the player stays with its node or proxy. No URI has the app's token.
func sendMultivariant(q *request, c course, root string, query url.Values) (any, error) {
	var renditions []hls.Rendition
	for _, s := range c.describe(nil, c.Version).MediaStreams {
		if s.IsTextSubtitleStream && q.lists("subtitlemethod", deliverInPlaylist) {
			renditions = append(renditions, hls.Rendition{
				Name: s.DisplayTitle, Language: playback.LanguageCode(s.Language), URI: root + c.subtitlePath(s.Index) + "/subtitles.m3u8",
				Chosen: s.Index == c.subtitles,
			})
		}
	}
	if q.invalid == nil {
		q.SendSubtitles(playlistType, hls.Multivariant(hls.Delivered(c.facts, *c.Version), root+convertedAddress(c, mediaPart, query), renditions))
	}
	return sent{}, nil
}
