package jellyfin

import (
	"fmt"
	"net/url"
	"strconv"

	"github.com/teleplay/teleplay/internal/access"
)

// setAddress adds the address of the converted film to a source.
func (p player) setAddress(out *mediaSource, c course, first bool) error {
	q, f, version := p.q, c.file, c.Version
	ticket, _, err := q.Access().NewTicket(q.Viewer, f, access.PlayingTime(f))
	query := url.Values{"ticket": {ticket}, "viewer": {p.session}, "PlaySessionId": {p.session}} // Samsung's app reads the last one from this URL
	if start := q.seconds("starttimeticks"); first && start > 0 && start < c.facts.Duration {
		query.Set("start", strconv.FormatFloat(start, 'f', 3, 64))
	}
	out.TranscodingURL, out.TranscodingSubProtocol = fmt.Sprintf("/Converted/%d/%s/index.m3u8?%s", f.ID, version, query.Encode()), "hls"
	out.TranscodingContainer = "mp4"
	if version.TS {
		out.TranscodingContainer = "ts"
	}
	out.TranscodingURL += p.addressSuffix(c)
	return err
}
