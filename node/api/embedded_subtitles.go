package api

import (
	"context"
	"strconv"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	headerWindowEnd = "Window-End"
	// usualWindow is the length of a window of subtitles in seconds, if the request names no end.
	usualWindow = 10
)

// serveWindow handles GET /api/files/{id}/subtitles/{track}: it sends some seconds of a subtitle track inside a film.
func (rt trackRoutes) serveWindow(ctx context.Context, q *request, f teleplay.File) error {
	text, _ := q.UserValue("track").(string)
	track, ok := access.ParseID(text)
	if !ok || track > maxTrack {
		q.refuse(invalidField("track", "track must be an integer from 0 to 99"))
	}
	from, styled := querySeconds(q, "from"), q.queryFlag("styled")
	to := from + usualWindow
	if q.queryParam("to") != nil {
		to = max(querySeconds(q, "to"), from+1)
	}
	if q.invalid != nil {
		return q.invalid
	}
	w, err := rt.streams.SubtitleWindow(ctx, f, int(track), from, to, styled)
	if err != nil {
		return err
	}
	contentType := subtitleType(w.Body)
	if w.IsPGS {
		contentType = "application/octet-stream"
	}
	q.Response.Header.Set(headerWindowEnd, strconv.FormatFloat(w.End, 'f', -1, 64))
	rt.sendSubtitles(q, contentType, w.Body)
	return nil
}
