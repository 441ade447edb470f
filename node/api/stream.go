package api

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/media/filmindex"
	"github.com/teleplay/teleplay/internal/media/position"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
	"github.com/teleplay/teleplay/node/api/internal/clientconn"
	"github.com/teleplay/teleplay/node/api/internal/headers"
	"github.com/teleplay/teleplay/node/api/internal/httpbody"
)

// streamRoutes send the bytes of files. Followers use them too.
type streamRoutes struct {
	*lifetime
	streams     *library.Streams
	grants      *access.Grants
	disconnects *disconnects
	channel     int64         // Options.Channel
	pauseAfter  time.Duration // clientconn.PauseAfter, or a shorter time in tests
}

var errStreamTimeout = teleplay.Fail(teleplay.ErrUnavailable, "upstream_timeout", "The file did not arrive from Telegram in time. Try again.")

const (
	mediaCacheControl       = "private, max-age=86400, immutable, no-transform"
	revalidatedCacheControl = "private, no-cache, no-transform"
)

// fileCacheControl returns the Cache-Control for the bytes of a file. A URL of another protocol may later lead to
// another file, and an attached file keeps its URL when its post gets other bytes. A login that is locked must show no photo from its cache.
func fileCacheControl(q *request, f teleplay.File) string {
	if q.route.protocol != nil || f.Address.Attached || (f.Kind == teleplay.Image && q.viewer.User.HasPIN) {
		return revalidatedCacheControl
	}
	return mediaCacheControl
}

// streamFile handles GET and HEAD /api/stream/{id}: it sends the bytes of a file to a player.
func (rt *streamRoutes) streamFile(ctx context.Context, q *request, id int32) error {
	download := q.queryFlag("download")
	if q.invalid != nil {
		return q.invalid
	}
	return rt.serveFile(ctx, q, id, download)
}

// downloadFile handles GET and HEAD /api/download/{id}: it sends the bytes of a file that the
// client wants to save.
func (rt *streamRoutes) downloadFile(ctx context.Context, q *request, id int32) error {
	return rt.serveFile(ctx, q, id, true)
}

// serveFile responds with a file that the viewer may open, or with a grant if a follower asks for one.
func (rt *streamRoutes) serveFile(ctx context.Context, q *request, id int32, download bool) error {
	find := q.library().FileToSend
	if q.IsHead() {
		find = q.library().FileForHeaders
	}
	f, err := find(ctx, q.viewer, id)
	if err != nil {
		return err
	}
	if granted, err := rt.grant(q, f, download); granted {
		return err
	}
	return rt.sendFile(ctx, q, f, download)
}

// grant responds with a grant for a file and returns true, if a follower asks for one.
func (rt *streamRoutes) grant(q *request, f teleplay.File, download bool) (granted bool, err error) {
	c, _ := q.forwardedClient()
	if c.grantKey == "" || q.route.effect != Streams { // for other routes, the header can only come from the client
		return false, nil
	}
	g, err := rt.grants.New(q.viewer, f, c.grantKey)
	if err == nil {
		writeGrant(q, g, download)
	}
	return true, err
}

// sendFile responds with the bytes of a file, or with the part in the Range header. It first
// checks the conditional headers of the request, for example If-None-Match.
func (rt *streamRoutes) sendFile(ctx context.Context, q *request, f teleplay.File, download bool) error {
	positions, err := rt.hidePositions(q, f)
	if err != nil {
		return err
	}
	audio, err := rt.audioPatches(ctx, q, f)
	if err != nil {
		return err
	}
	changes := library.Changes{Audio: audio, Positions: positions}
	e, cache := rt.validators(q, f, changes)
	switch e.Evaluate(q.RequestCtx) {
	case headers.PreconditionFailed:
		return headers.ErrPreconditionFailed
	case headers.NotModified:
		e.Set(q.RequestCtx, cache)
		mime, _ := library.MediaType(f)
		// Caches copy the headers of a response with status 304 to the stored file, so the Content-Security-Policy
		// must be the right one for the file.
		q.Response.Header.Set("Content-Security-Policy", headers.MediaCSP(mime))
		q.SetStatusCode(304)
		return nil
	}
	part, status, err := e.RequestedPart(q.RequestCtx, f.Size)
	if err != nil {
		return err
	}
	body, err := rt.openStream(q, f, part, changes, download)
	if err == nil {
		writeStream(q, f, body, part, status, download)
		e.Set(q.RequestCtx, cache)
	}
	return err
}

// validators returns the validators and the Cache-Control of a response with the bytes of a file.
func (rt *streamRoutes) validators(q *request, f teleplay.File, changes library.Changes) (e headers.Validators, cache string) {
	variant := string(q.QueryArgs().Peek("audio"))
	if q.viewer.Link != nil {
		mime, _ := library.MediaType(f)
		variant += headers.MediaCSP(mime)
	}
	if len(changes.Positions) > 0 { // the same URL can later give the original, which has the same date
		return headers.Validators{ETag: headers.FileETag(rt.channel, f, variant+" without positions")}, revalidatedCacheControl
	}
	return headers.Validators{ETag: headers.FileETag(rt.channel, f, variant), Modified: f.Date.UTC().Truncate(time.Second)}, fileCacheControl(q, f)
}

// hidePositions calls library.Streams.HidePositions. Like a stream, it continues when this node stops leading.
func (rt *streamRoutes) hidePositions(q *request, f teleplay.File) (position.Patches, error) {
	return rt.streams.HidePositions(rt.whileRunning, q.viewer, f)
}

// audioPatches returns the changes to a film that the parameter audio asks for; nil = there are none.
func (rt *streamRoutes) audioPatches(ctx context.Context, q *request, f teleplay.File) ([]filmindex.Patch, error) {
	n := q.queryInt("audio", -1, 0, 63)
	if q.invalid != nil || n < 0 {
		return nil, q.invalid
	}
	return filmindex.ChooseAudio(rt.streams.Seekable(ctx, f), f.Size, n)
}

// writeStream sets the headers and the body of a response with the bytes of a file. fasthttp closes the body.
func writeStream(q *request, f teleplay.File, body io.ReadCloser, part teleplay.Range, status int, download bool) {
	if part.Length <= math.MaxInt {
		q.Response.SetBodyStream(body, int(part.Length))
	} else {
		httpbody.SetLarge(q.RequestCtx, body, part.Length)
	}
	mime, inline := library.MediaType(f)
	h := &q.Response.Header
	headers.SetPart(q.RequestCtx, status, part, f.Size)
	h.SetContentType(mime)
	h.Set("Content-Disposition", headers.ContentDisposition(library.DownloadName(f), inline && !download))
	h.Set("Content-Security-Policy", headers.MediaCSP(mime))
	h.Set("X-Accel-Buffering", "no") // without X-Accel-Buffering, nginx would buffer much of a film for a paused client
	q.Response.ImmediateHeaderFlush = part.Length > smallBody
}

// smallBody is the size limit, in bytes, up to which the part of a file goes through fasthttp's
// write buffer, like the headers. Before a larger part, the headers are sent immediately.
const smallBody = 4096

// begin begins a response with the bytes of files: a stream or a ZIP file. The client is disconnected when
// its access ends.
func (rt *streamRoutes) begin(q *request, files ...teleplay.File) (*library.Transfer, error) {
	if rt.draining() {
		return nil, errDraining
	}
	return rt.streams.Begin(q.viewer, q.address, q.disconnector(), files...)
}

// openStream waits for the first byte of the requested part of a file, and returns that part as the
// body of the response. So an error can still change the status.
func (rt *streamRoutes) openStream(q *request, f teleplay.File, part teleplay.Range, changes library.Changes, download bool) (io.ReadCloser, error) {
	if q.IsHead() || part.Length == 0 {
		return io.NopCloser(bytes.NewReader(nil)), nil // fasthttp sends only the headers of a response to HEAD, so the body may be empty
	}
	transfer, err := rt.begin(q, f)
	if err != nil {
		return nil, err
	}
	b := &streamBody{endTransfer: transfer.End, stopWatching: func() {}}
	ready := false
	defer func() {
		if !ready { // an error or a panic has occurred before the first byte of the file
			_ = b.Close()
		}
	}()
	b.Stream = transfer.Open(part, changes, download)
	conn := clientconn.Find(q.Conn())
	if conn != nil && part.Length > smallBody {
		b.writeDirectly(clientconn.NewStreamWriter(q.Conn(), rt.pauseAfter))
	}
	// The context of the request is not used here: it ends when this node stops leading, but the stream can still
	// start then. The stream decides how long it waits for Telegram.
	ctx, cancel := context.WithTimeout(rt.whileRunning, handlerTimeout)
	defer cancel()
	gone := make(chan struct{})
	// If the client disconnects at any time before the end of the response, this callback closes
	// the stream of the file. Then nothing waits for further bytes of the file.
	b.stopWatching = rt.disconnects.watch(q, sync.OnceFunc(func() {
		close(gone)
		cancel()
		_ = b.Stream.Close()
	}))
	if err := b.Ready(ctx); err != nil {
		select {
		case <-gone:
			return nil, errClientGone
		default:
		}
		if errors.Is(err, context.DeadlineExceeded) {
			err = errStreamTimeout
		}
		return nil, fmt.Errorf("read the first byte of file %d: %w", f.ID, err)
	}
	if conn != nil {
		conn.SetStallTimeout(clientconn.StreamStall)
		conn.SetBodyFollows(b.direct != nil)
	}
	ready = true
	return b, nil
}

// streamBody makes a Stream the body of a response from fasthttp. Its Close also ends the transfer.
type streamBody struct {
	Stream
	endTransfer, stopWatching func()
	once                      sync.Once
	direct                    io.Writer // connection of the client, to which WriteTo writes; nil = WriteTo writes to fasthttp's buffer
}

// writeDirectly makes WriteTo write to the client's connection w. It must be called before Ready.
func (b *streamBody) writeDirectly(w io.Writer) {
	b.direct = w
	_, sendsFiles := w.(node.FileSender)
	if s, ok := b.Stream.(interface{ PreferFiles() }); ok && sendsFiles {
		s.PreferFiles()
	}
}

// WriteTo sends the bytes of the file to the client as soon as they arrive. fasthttp's buffer would
// hold back the first 4 KiB until more bytes arrive, so WriteTo bypasses it unless the body is
// small. fasthttp still checks that the number of bytes equals the Content-Length.
func (b *streamBody) WriteTo(w io.Writer) (int64, error) {
	if b.direct != nil {
		w = b.direct
	}
	return b.Stream.WriteTo(w)
}

func (b *streamBody) Close() error {
	b.once.Do(func() {
		b.stopWatching()
		b.endTransfer()
	})
	if b.Stream == nil {
		return nil
	}
	return b.Stream.Close()
}
