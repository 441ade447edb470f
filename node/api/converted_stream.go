package api

import (
	"context"
	"io"
	"strconv"

	"github.com/teleplay/teleplay/internal/media/convert"
	"github.com/teleplay/teleplay/internal/media/hls"
	"github.com/teleplay/teleplay/node/api/internal/httpbody"
)

// sendStream responds with one fragmented MP4, from the fragment that contains r.Time to the end of the film. A song
// begins exactly at r.Time, and may have another container.
func (rt convertedRoutes) sendStream(ctx context.Context, q *request, r convert.Request, container string) (err error) {
	s := &singleStream{converter: rt.converter}
	r.Kind = convert.Init
	if q.queryText("viewer") == "" {
		r.Viewer += " " + q.id
		s.leaving = r.Viewer
	}
	defer func() {
		if err != nil {
			_ = s.Close()
		}
	}()
	if s.conversion, err = rt.convert(ctx, q, r); err != nil {
		return err
	}
	c := s.conversion
	s.next = c.request
	s.next.Kind, s.next.Number, s.next.Output = convert.Fragment, c.Number, c.Output
	body, contentType, start := hls.Stream(s, c.Start), "video/mp4", c.Start
	if r.Version.IsSong() {
		body, contentType, start = hls.SongStream(s, r.Version.Song, container, r.Time), hls.SongTypes[container], r.Time
	}
	c.setHeaders(q, contentType)
	q.Response.Header.Set(headerStreamStart, strconv.FormatFloat(start, 'f', 3, 64))
	q.Response.Header.Set("Accept-Ranges", "none")
	httpbody.SetEndless(q.RequestCtx, struct {
		io.Reader
		io.Closer
	}{body, s})
	return nil
}

// singleStream reads an init section, and then one fragment after the other. It asks for each only when the
// client has taken the one before, so a paused client pauses the job. If a fragment fails, the response ends
// without its last chunk, and the client can tell that from the end of the film.
type singleStream struct {
	converter  Converter
	conversion *conversion // its Body is being read
	next       convert.Request
	leaving    string // the player that leaves its job when the stream ends; "" = the client says when
	err        error
}

func (s *singleStream) Read(p []byte) (n int, _ error) {
	for n == 0 && s.err == nil {
		if n, s.err = s.conversion.Read(p); s.err == io.EOF && s.next.Number < s.conversion.Segments {
			s.err = nil
			if n == 0 {
				s.err = s.openNext()
			}
		}
	}
	if n > 0 {
		return n, nil // the next call returns the error, because fasthttp ignores one that comes with bytes
	}
	return 0, s.err
}

func (s *singleStream) openNext() error {
	c := s.conversion
	_ = c.Body.Close()
	fragment, err := c.meter.Get(c.ctx, s.next, s.converter.Get)
	c.Body = fragment.Body
	s.next.Number++
	return err
}

func (s *singleStream) Close() (err error) {
	if s.conversion != nil {
		err = s.conversion.Close()
	}
	if s.leaving != "" {
		s.converter.Leave(s.leaving)
	}
	return err
}
