package api

import (
	"context"
	"strconv"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/media/convert"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// servePreview handles GET /api/files/{id}/previews/{seconds}. A missing preview is no error, because most parts of
// most films are in no cache.
func (rt convertedRoutes) servePreview(ctx context.Context, q *request, f teleplay.File) error {
	text, _ := q.UserValue("seconds").(string)
	seconds, ok := access.ParseID(text)
	if !ok || seconds > maxFilmTime {
		return invalidField("seconds", "seconds must be a whole number from 0 to "+strconv.Itoa(maxFilmTime))
	}
	c, err := rt.convert(ctx, q, convert.Request{Kind: convert.Preview, File: f, Time: float64(seconds)})
	if err != nil && !convert.HasCode(err, convert.ErrNoConverter) {
		return err
	}
	if err != nil || c.Size == 0 {
		if err == nil {
			_ = c.Close()
		}
		q.Response.Header.Set("Cache-Control", "no-store")
		q.SetStatusCode(204)
		return nil
	}
	c.sendJPEG(q, f)
	return nil
}

// servePicture handles GET /api/files/{id}/picture: it sends a photo in a format that all browsers show.
func (rt convertedRoutes) servePicture(ctx context.Context, q *request, f teleplay.File) error {
	c, err := rt.convert(ctx, q, convert.Request{Kind: convert.Photo, File: f})
	if err == nil {
		c.sendJPEG(q, f)
	}
	return err
}

func (c *conversion) sendJPEG(q *request, f teleplay.File) {
	c.setHeaders(q, "image/jpeg")
	q.Response.Header.Set("Cache-Control", pictureCacheControl(f, "private, max-age=3600"))
	q.Response.SetBodyStream(c, int(c.Size))
}
