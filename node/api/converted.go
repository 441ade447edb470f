package api

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/media/convert"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node/api/internal/clientconn"
	"github.com/teleplay/teleplay/node/api/internal/headers"
)

// Converter does the work that needs ffmpeg, on any node; convert.Service implements it.
type Converter interface {
	Get(ctx context.Context, r convert.Request) (convert.Response, error)
	Leave(viewer string)
	Converters(site string) playback.Converters
}

// noConverter is the Converter of a node whose Options have none.
type noConverter struct{}

func (noConverter) Get(context.Context, convert.Request) (convert.Response, error) {
	return convert.Response{}, convert.ErrNoConverter
}
func (noConverter) Leave(string)                          {}
func (noConverter) Converters(string) playback.Converters { return playback.Converters{} }

// convertedRoutes send the converted versions of films. Followers use them too.
type convertedRoutes struct {
	*streamRoutes
	converter Converter
	askBeside func(context.Context, library.BesideQuestion) (playback.Beside, error)
}

const (
	headerConvertedBy = "Converted-By"
	headerStreamStart = "Stream-Start"

	// maxFilmTime is the latest second that a request may name: more than eleven days.
	maxFilmTime = 1_000_000
)

var (
	viewerPattern = regexp.MustCompile(`^[\w-]{0,64}$`)

	errConversionTimeout = teleplay.Fail(teleplay.ErrUnavailable, "converter_slow", "The film was not converted in time. Try again, or choose a lower quality.")
)

// playerName returns a name for the player that has sent the request. Players choose the parameter viewer
// themselves, so the name also has their login or link.
func playerName(q *request) string {
	chosen := q.queryText("viewer")
	if !viewerPattern.MatchString(chosen) {
		q.refuse(invalidField("viewer", "viewer must have at most 64 letters, digits, - and _"))
	}
	return nameOfPlayer(q.viewer, cmp.Or(chosen, "at "+q.address))
}

func nameOfPlayer(v access.Viewer, chosen string) string {
	owner := fmt.Sprintf("session %d", v.Session)
	if v.Link != nil {
		owner = fmt.Sprintf("link %d", v.Link.ID)
	}
	return fmt.Sprintf("user %d %s %s", v.User.ID, owner, chosen)
}

// querySeconds returns the film time in a parameter, or 0 if the parameter is missing.
func querySeconds(q *request, name string) float64 {
	s := q.queryParam(name)
	if s == nil {
		return 0
	}
	seconds, err := strconv.ParseFloat(*s, 64)
	if err != nil || !(seconds >= 0 && seconds <= maxFilmTime) {
		q.refuse(invalidField(name, name+" must be a number of seconds from 0 to 1000000"))
	}
	return seconds
}

// serveConverted handles GET and HEAD /api/files/{id}/converted/{version}/{part}.
func (rt convertedRoutes) serveConverted(ctx context.Context, q *request, f teleplay.File) error {
	name, _ := q.UserValue("version").(string)
	version, err := playback.ParseVersion(name)
	if err != nil {
		return err
	}
	if q.viewer.Link != nil && version.Height > playback.GuestHeight {
		return errGuestHeight
	}
	r := convert.Request{File: f, Version: version, Time: querySeconds(q, "start"), Output: q.queryText("output"), Viewer: playerName(q)}
	if q.invalid != nil {
		return q.invalid
	}
	// A converter drops tags and tracks with positions, but may copy the pictures, into which camcorders write them.
	if _, err := rt.hidePositions(q, f); err != nil {
		return err
	}
	if r.Beside, err = rt.streams.FilesBeside(ctx, q.viewer, f.ID, version, rt.askBeside); err != nil {
		return err
	}
	extension, contentType := ".m4s", "video/mp4"
	if version.TS {
		extension, contentType = ".ts", "video/mp2t"
	}
	part, _ := q.UserValue("part").(string)
	switch container, isStream := strings.CutPrefix(part, "stream."); {
	case part == "index.m3u8":
		r.Kind, r.Query = convert.Playlist, playlistQuery(q)
		return rt.sendPlaylist(ctx, q, r)
	case !version.TS && !version.FromZero && (part == "stream.mp4" || (isStream && version.Song.FitsInto(container, false))):
		return rt.sendStream(ctx, q, r, container)
	case part == "init.mp4" && !version.TS:
		r.Kind = convert.Init
	default:
		digits, isFragment := strings.CutSuffix(part, extension)
		n, ok := access.ParseID(digits)
		if !isFragment || !ok {
			return errNotFound
		}
		r.Kind, r.Number = convert.Fragment, int(n)
	}
	return rt.send(ctx, q, r, contentType)
}

// playlistQuery returns the parameters that the URIs in a playlist need.
func playlistQuery(q *request) string {
	query := url.Values{}
	for _, name := range []string{"ticket", "token", "viewer", "start"} {
		if value := q.queryText(name); value != "" {
			query.Set(name, value)
		}
	}
	return query.Encode()
}

// stopConverting handles POST /api/files/{id}/converted/stop.
func (rt convertedRoutes) stopConverting(_ context.Context, q *request, _ teleplay.File) error {
	player := playerName(q)
	if q.invalid != nil {
		return q.invalid
	}
	rt.converter.Leave(player)
	q.SetStatusCode(204)
	return nil
}

// send responds with what a converter makes of r.File.
func (rt convertedRoutes) send(ctx context.Context, q *request, r convert.Request, contentType string) error {
	c, err := rt.convert(ctx, q, r)
	if err == nil {
		c.setHeaders(q, contentType)
		q.Response.SetBodyStream(c, int(c.Size))
	}
	return err
}

// sendPlaylist compresses the playlist, because each of its thousands of URIs has the ticket.
func (rt convertedRoutes) sendPlaylist(ctx context.Context, q *request, r convert.Request) error {
	const contentType = "application/vnd.apple.mpegurl"
	if !q.Request.Header.HasAcceptEncoding("gzip") {
		return rt.send(ctx, q, r, contentType)
	}
	c, err := rt.convert(ctx, q, r)
	if err != nil {
		return err
	}
	defer c.Close()
	var compressed bytes.Buffer
	w := gzip.NewWriter(&compressed) // fasthttp's own gzip starts goroutines that never end
	if _, err := io.Copy(w, c); err != nil {
		return err
	}
	_ = w.Close() // writing to memory does not fail
	c.setHeaders(q, contentType)
	q.Response.Header.Set("Content-Encoding", "gzip")
	q.Response.SetBodyRaw(compressed.Bytes())
	return nil
}

// conversion is a converter's response on its way to a client. It counts as an open stream until Close.
type conversion struct {
	convert.Response
	request convert.Request
	meter   convert.Meter
	ctx     context.Context // ends with Close, and when the client disconnects or loses its access
	end     func()
}

// convert makes the checks of a stream, and waits for a converter's response until ctx ends. It adds the viewer to r.
func (rt convertedRoutes) convert(ctx context.Context, q *request, r convert.Request) (*conversion, error) {
	r.User, r.Guest = q.viewer.User.ID, q.viewer.Link != nil
	files := slices.DeleteFunc([]teleplay.File{r.File, r.Beside.Sound, r.Beside.Pictures}, func(f teleplay.File) bool { return f.ID == 0 })
	transfer, err := rt.begin(q, files...)
	if err != nil {
		return nil, err
	}
	reading, cancel := context.WithCancelCause(rt.whileRunning) // the body is read after ctx has ended
	stopWatching := rt.disconnects.watch(q, func() { cancel(errClientGone) })
	c := &conversion{request: r, ctx: reading, end: sync.OnceFunc(func() { stopWatching(); cancel(nil); transfer.End() })}
	if r.IsPlayed() {
		transfer.Measure(r.Version.String(), &c.meter)
	}
	ready := false
	defer func() {
		if !ready {
			_ = c.Close()
		}
	}()
	stopWaiting := context.AfterFunc(ctx, func() { cancel(nil) })
	c.Response, err = c.meter.Get(reading, r, rt.converter.Get)
	switch inTime := stopWaiting(); {
	case errors.Is(context.Cause(reading), errClientGone):
		return nil, errClientGone
	case !inTime:
		return nil, errConversionTimeout
	case err != nil:
		return nil, fmt.Errorf("convert file %d: %w", r.File.ID, err)
	}
	if conn := clientconn.Find(q.Conn()); conn != nil {
		conn.SetStallTimeout(clientconn.StreamStall)
	}
	ready = true
	return c, nil
}

func (c *conversion) setHeaders(q *request, contentType string) {
	h := &q.Response.Header
	h.SetContentType(contentType)
	h.Set("Cache-Control", "no-store, no-transform") // two runs may make different bytes for one URL
	h.Set("Content-Security-Policy", headers.MediaCSP(contentType))
	h.Set("X-Accel-Buffering", "no")
	h.Set(headerConvertedBy, url.PathEscape(c.Node))
}

func (c *conversion) Read(p []byte) (int, error) { return c.Body.Read(p) }

// WriteTo makes larger writes than fasthttp, whose buffer has 4 KiB.
func (c *conversion) WriteTo(w io.Writer) (int64, error) {
	return io.Copy(struct{ io.Writer }{w}, c.Body)
}

func (c *conversion) Close() error {
	defer c.end()
	if c.Body == nil {
		return nil
	}
	return c.Body.Close()
}
