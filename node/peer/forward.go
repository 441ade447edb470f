package peer

import (
	"bytes"
	"context"
	"io"
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/valyala/fasthttp"
)

// Forward sends a client's request to another node, the leader, and writes the response to resp.
// client describes the client, for example with its IP address; the other node gets this text
// unchanged in the header Tp-Client. The response body is streamed. The stream ends when
// resp.CloseBodyStream is called, or when ctx ends, even if a read of the stream is blocked.
//
// If the body of req is a stream, it is passed on as it arrives, until the other node responds. An error of that
// stream is returned unchanged.
//
// An error with the code "unreachable" means that the other node did not receive the request, or
// that a request that changes nothing got no response. An error with the code "unanswered" means
// that the other node may have carried out the request. Forward never repeats such a request: the
// client has to decide.
func (w *Wire) Forward(ctx context.Context, node, client string, req *fasthttp.Request, resp *fasthttp.Response) error {
	p, err := w.peer(node)
	if err != nil {
		return err
	}
	out := fasthttp.AcquireRequest()
	defer fasthttp.ReleaseRequest(out)
	req.CopyTo(out)
	uri := string(req.URI().PathOriginal())
	if !strings.HasPrefix(uri, "/api/") {
		uri = "/" + otherPaths + uri
	}
	uri = rootPath + uri
	if q := req.URI().QueryString(); len(q) > 0 {
		uri += "?" + string(q)
	}
	out.SetRequestURI(uri)
	out.Header.Set(headerClient, client)
	out.Header.Del("Connection")
	out.Header.Del("Expect") // this node has answered it
	if req.IsBodyStream() {
		out.SetBodyStream(io.NopCloser(req.BodyStream()), req.Header.ContentLength())
	}
	out.Header.SetProtocol("HTTP/1.1") // nodes talk HTTP/1.1 to each other, whatever version the client uses
	out.Header.SetHostBytes(req.Host())
	if len(req.Host()) == 0 {
		out.Header.SetHost(hostName)
	}
	forwardCtx, cancel := context.WithCancel(w.ctx)
	stop := context.AfterFunc(ctx, cancel)
	cleanUp := func() { stop(); cancel() }
	// Allow more time to connect to the leader, because only the leader can answer the client's
	// request.
	c, err := p.roundTrip(forwardCtx, true, forwardTimeout, out)
	if err != nil {
		cleanUp()
		if ctx.Err() != nil {
			return ctx.Err()
		}
		return err
	}
	c.resp.Header.CopyTo(&resp.Header)
	// These headers are only for the connection between the two nodes, not for the client.
	for _, h := range []string{"Connection", headerRing, headerEpoch} {
		resp.Header.Del(h)
	}
	if s := c.resp.BodyStream(); s != nil {
		resp.SetBodyStream(&forwardedBody{Reader: s, peer: p, conn: c, cancel: cleanUp}, max(c.resp.Header.ContentLength(), -1))
		return nil
	}
	p.release(c, true)
	cleanUp()
	return nil
}

// forwardedBody streams the body of another node's response to the client.
type forwardedBody struct {
	io.Reader
	peer     *peer
	conn     *clientConn
	cancel   context.CancelFunc
	complete bool
}

func (b *forwardedBody) Read(p []byte) (int, error) {
	n, err := b.Reader.Read(p)
	b.complete = b.complete || err == io.EOF
	return n, err
}

// Close keeps the connection to the other node for the next request, or closes it if the response
// body was not read to its end.
func (b *forwardedBody) Close() error {
	if b.conn != nil {
		b.peer.release(b.conn, b.complete)
		b.conn = nil
		b.cancel()
	}
	return nil
}

// serveForwarded handles a client's request that another node has forwarded to this node: it passes
// the request to api, with the original path.
func (w *Wire) serveForwarded(rc *fasthttp.RequestCtx, c *serverConn, api fasthttp.RequestHandler) {
	if api == nil {
		writeError(rc, errNotLeader)
		return
	}
	uri, ok := bytes.CutPrefix(rc.RequestURI(), []byte(rootPath))
	if !ok {
		rc.SetStatusCode(fasthttp.StatusBadRequest)
		return
	}
	rc.Request.SetRequestURI(strings.TrimPrefix(string(uri), "/"+otherPaths))
	rc.Request.Header.Set(headerNode, c.peerID)
	api(rc)
	c.lingers.Store(rc.Response.ConnectionClose())
}

// otherPaths is put before a client's path that is not below /api/, so that it names no call between nodes.
const otherPaths = "client"

var errNotLeader = teleplay.Fail(teleplay.ErrConflict, "not_leader", "This node is not the leader.")
