package jellyfin

import (
	"context"
	"fmt"
	"net/url"
	"slices"
	"strconv"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/node/api"
)

// The parts of a version with which a player can begin. Only the leader makes the multivariant playlist.
const mediaPart, multivariantPart, wholePart = "index.m3u8", "master.m3u8", "stream.mp4"

func convertedAddress(c course, part string, query url.Values) string {
	return fmt.Sprintf("/Converted/%d/%s/%s?%s", c.file.ID, c.Version, part, query.Encode())
}

// ticketQuery returns the parameters with which the player gets fragments from any node.
func (p player) ticketQuery(c course, first bool) (url.Values, error) {
	q := p.q
	ticket, _, err := q.Access().NewTicket(q.Viewer, c.file, access.PlayingTime(c.file))
	query := url.Values{"ticket": {ticket}, "viewer": {p.session}}
	if start := q.seconds("starttimeticks"); first && start > 0 && start < c.facts.Duration {
		query.Set("start", strconv.FormatFloat(start, 'f', 3, 64))
	}
	return query, err
}

// setAddress adds the address of the converted film to a source.
func (p player) setAddress(out *mediaSource, c course, first bool) error {
	query, err := p.ticketQuery(c, first)
	query.Set("PlaySessionId", p.session) // Samsung's app reads it from this URL
	out.TranscodingSubProtocol, out.TranscodingContainer = "hls", "mp4"
	if c.Version.TS {
		out.TranscodingContainer = "ts"
	}
	hasRenditions := slices.ContainsFunc(out.MediaStreams, func(s mediaStream) bool { return s.DeliveryMethod == deliverInPlaylist })
	part := multivariantPart
	switch {
	case !p.device.TakesHLS():
		part, out.TranscodingSubProtocol = wholePart, "http"
	case hasRenditions:
		query.Set("MediaSourceId", c.id)
		query.Set("SubtitleMethod", deliverInPlaylist)
	case isKodi(p.device): // it adds the chosen tracks to the address
	default: // each node answers this part; see sendConverted for the parameter
		part = mediaPart
		query.Set("as", multivariantPart)
	}
	if part == multivariantPart && c.subtitles != playback.None && needsVersion(out.MediaStreams[c.subtitles].DeliveryMethod) {
		query.Set("SubtitleStreamIndex", strconv.Itoa(c.subtitles))
	}
	out.TranscodingURL = convertedAddress(c, part, query) + p.addressSuffix(c)
	return err
}

// sendConverted sends a part of a version. For a download, Streamyfin replaces "master.m3u8" anywhere in the address
// by "stream" or "stream.mp4". It gets the film as one MP4, and never says that it has finished.
func sendConverted(ctx context.Context, c api.Call) error {
	isWhole := func(part string) bool { return part == "stream" || part == wholePart }
	if !isWhole(c.Param("part")) && !isWhole(queryValue(c, "as")) {
		return c.ServeConverted(ctx)
	}
	version, err := playback.ParseVersion(c.Param("version"))
	if err != nil {
		return err
	}
	c.SetUserValue("version", version.Stored().String())
	c.SetUserValue("part", wholePart)
	c.QueryArgs().Del("viewer") // the job then ends with the response
	return c.ServeConverted(ctx)
}
