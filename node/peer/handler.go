package peer

import (
	"bytes"
	"crypto/tls"
	"io"
	"log/slog"
	"runtime/debug"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/valyala/fasthttp"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// serverConn is a connection that another node has opened to this node.
type serverConn struct {
	*tls.Conn
	peerKey  [32]byte // fingerprint of the other node's key, known after its first request
	peerID   string   // id of the node with that key; "" = unknown
	keyKnown bool
	lingers  atomic.Bool // true = the other node may still be sending a body that this node has refused
}

// Close closes the connection. If it lingers, Close first waits until the other node has closed it: otherwise the
// system would reset the connection, and that node might lose the response.
func (c *serverConn) Close() error {
	if c.lingers.Load() && c.SetReadDeadline(time.Now().Add(frameTimeout)) == nil {
		_, _ = io.Copy(io.Discard, c.Conn)
	}
	return c.Conn.Close()
}

// serve handles a request of another node. A panic ends only this request, not this node.
func (w *Wire) serve(rc *fasthttp.RequestCtx) {
	defer func() {
		if v := recover(); v != nil {
			w.o.Log.Error("handler for a request of another node panicked", slog.Any("err", v), slog.String("stack", string(debug.Stack())))
			_ = rc.Response.CloseBodyStream()
			rc.Response.Reset()
			rc.SetStatusCode(fasthttp.StatusInternalServerError)
		}
	}()
	w.route(rc)
}

// route refuses the request if this node does not trust the key of the node that has sent it.
// Otherwise it calls the handler for the request's path.
func (w *Wire) route(rc *fasthttp.RequestCtx) {
	c, ok := rc.Conn().(*serverConn)
	if ok && !c.keyKnown {
		if w.isGuest(c.ConnectionState().ServerName) {
			w.serveGuest(rc)
			return
		}
		c.peerKey, c.keyKnown = fingerprint(c.ConnectionState())
		c.peerID = w.o.NodeID(c.peerKey)
	}
	// Whether a node is trusted is checked for each request, because a node can lose the trust
	// while its connection is open.
	if !ok || !c.keyKnown || !w.o.Trusted(c.peerKey) {
		rc.SetConnectionClose()
		rc.SetStatusCode(fasthttp.StatusForbidden)
		return
	}
	w.exchangeRingAndEpoch(rc, c.peerKey)
	// The path is used as it was sent, without decoding. In a forwarded request, the client chooses
	// what follows api/, and a path like api/..%2f..%2fsetup must not reach the calls between
	// nodes.
	path, ok := bytes.CutPrefix(rc.URI().PathOriginal(), []byte(rootPath+"/"))
	if !ok {
		rc.SetStatusCode(fasthttp.StatusNotFound)
		return
	}
	if hop := rc.Request.Header.Peek(headerHop); len(hop) > 0 && string(hop) != "1" {
		w.loops.Add(1)
		w.o.Log.Error("refused a request with a wrong value in the header Tp-Hop", slog.String("peer", rc.RemoteAddr().String()))
		rc.SetStatusCode(fasthttp.StatusLoopDetected)
		return
	}
	forwarded := bytes.HasPrefix(path, []byte("api/")) || bytes.HasPrefix(path, []byte(otherPaths+"/"))
	if !w.admits(c.peerID, &rc.Request, path) {
		w.refuse(rc, c, forwarded)
		return
	}
	if rest, ok := bytes.CutPrefix(path, []byte("chunks/")); ok && (rc.IsGet() || rc.IsHead()) {
		w.serveChunks(rc, c, rest)
		return
	}
	if forwarded {
		w.serveForwarded(rc, c, w.o.API)
		return
	}
	if handler := w.o.Streams(string(path)); handler != nil {
		w.serveStream(rc, c, handler)
		return
	}
	w.serveCall(rc, c.peerKey, string(path))
}

// serveChunks handles another node's request for chunks of one extent. Nodes send a HEAD request
// only to change the urgency of chunks that they have already requested.
func (w *Wire) serveChunks(rc *fasthttp.RequestCtx, c *serverConn, path []byte) {
	from := c.peerKey
	q, ok := parseQuery(path, rc.QueryArgs())
	u, valid := parseUrgency(&rc.Request)
	if !ok || !valid || !w.learnAddress(&rc.Request, q.post) {
		rc.SetStatusCode(fasthttp.StatusBadRequest)
		return
	}
	spare := !w.limiter.acquire(from, u)
	if spare && !w.limiter.acquireSpare(u) {
		writeError(rc, errBusy)
		return
	}
	body := w.bodies.Get().(*responseBody)
	body.wire, body.requester, body.urgency, body.spare = w, from, u, spare
	body.urgent = u == teleplay.Urgent
	body.began = time.Now()
	body.deadline = body.began.Add(requestTimeout)
	if ms := parseNumber(rc.Request.Header.Peek(headerDeadline), int(requestTimeout.Milliseconds())); ms >= 0 {
		body.deadline = body.began.Add(time.Duration(ms) * time.Millisecond)
	}
	sent := false
	defer func() {
		if !sent {
			_ = body.Close()
		}
	}()
	want := teleplay.Want{Urgency: u, Peek: q.peek || spare, Last: len(rc.Request.Header.Peek(headerLast)) > 0, Asker: c.peerID}
	err := body.load(q, want, w.o.GetChunk)
	if spare && (err != nil || body.cached() != 1<<extentChunks-1) {
		err = errBusy
	}
	if err != nil {
		writeError(rc, err)
		return
	}
	if rc.IsHead() {
		return
	}
	h := &rc.Response.Header
	if !q.peek && !w.o.OwnsChunk(q.chunk(body.firstSlot)) {
		w.notOwned.Add(1)
		h.Set(headerNotOwned, "1")
	}
	h.SetContentType("application/octet-stream")
	sent = true
	if length, ok := body.contentLength(); ok {
		h.Set(headerState, stateHit)
		rc.SetBodyStream(body, length)
		return
	}
	h.Set(headerState, stateFilling)
	h.Set(headerCached, strconv.Itoa(body.cached()))
	rc.Response.ImmediateHeaderFlush = true
	rc.SetBodyStream(body, -1)
}
