package peer

import (
	"bufio"
	"context"
	"crypto/tls"
	"errors"
	"log/slog"
	"net"
	"slices"
	"time"

	"github.com/valyala/fasthttp"
)

const (
	// At most maxIdleConns idle connections to another node are kept open, each for idleConnTime.
	maxIdleConns = 16
	idleConnTime = time.Minute
)

// clientConn is a connection to another node. It carries one request at a time.
type clientConn struct {
	conn      *deadlineConn
	address   string
	peerKey   [32]byte // fingerprint of the other node's key
	r         *bufio.Reader
	w         *bufio.Writer
	idleSince time.Time
	stop      func() bool // stops the watch that closes the connection when the context of the request ends
	resp      *fasthttp.Response
	cutShort  bool // true = the response came before the whole request was sent
}

// closeIdle closes the idle connections to the node, except the n most recently used ones. The
// caller holds peer.mu.
func (p *peer) closeIdle(n int) {
	for len(p.idle) > n {
		_ = p.idle[0].conn.Close()
		p.idle = slices.Delete(p.idle, 0, 1)
	}
}

// connect returns a connection to the other node: an idle one, or a new one after it has checked
// the node's key. If fresh is true, connect closes the idle connections and opens a new one. kept
// is true if the returned connection was idle.
func (p *peer) connect(ctx context.Context, timeout time.Duration, fresh bool) (c *clientConn, kept bool, err error) {
	p.mu.Lock()
	address, key := p.address, p.fingerprint
	if fresh {
		p.closeIdle(0)
	}
	if n := len(p.idle); n > 0 {
		c = p.idle[n-1]
		p.idle = p.idle[:n-1]
		p.mu.Unlock()
		return c, true, nil
	}
	p.mu.Unlock()
	if isFar := p.wire.o.IsFar; isFar != nil && isFar(p.node) {
		timeout = farDialTimeout
	}
	dialCtx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	raw, err := p.wire.o.Dial(dialCtx, address)
	if err != nil {
		return nil, false, err
	}
	c = &clientConn{conn: &deadlineConn{Conn: raw}, address: address, peerKey: key}
	tlsConn := tls.Client(c.conn, p.wire.tlsConfig(func(f [32]byte) bool { return f == key }))
	handshakeCtx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	if err := tlsConn.HandshakeContext(handshakeCtx); err != nil {
		_ = c.conn.Close()
		return nil, false, err
	}
	c.r, c.w = bufio.NewReader(noEOFReader{tlsConn}), bufio.NewWriter(tlsConn)
	return c, false, nil
}

// roundTrip sends a request to the other node and reads the response headers. The caller can read
// the body from clientConn.resp, and must then return the connection with release. Reading the body
// fails when ctx ends, or when nothing arrives for readTimeout. If patient is true, opening a new
// connection may take longer.
func (p *peer) roundTrip(ctx context.Context, patient bool, readTimeout time.Duration, req *fasthttp.Request) (*clientConn, error) {
	timeout := urgentDialTimeout
	if patient {
		timeout = dialTimeout
	}
	if err := p.wire.passGate(p.node, req); err != nil {
		return nil, err
	}
	req.Header.Set(headerHop, "1")
	p.wire.addRingAndEpoch(req)
	for fresh := false; ; fresh = true {
		c, kept, err := p.connect(ctx, timeout, fresh)
		if err != nil {
			return nil, p.noResponse(ctx, err)
		}
		c.conn.readTimeout = readTimeout
		c.stop = context.AfterFunc(ctx, func() { _ = c.conn.Close() })
		c.resp = fasthttp.AcquireResponse()
		c.resp.StreamBody, c.resp.SkipBody = true, req.Header.IsHead()
		if err = c.send(req); errors.As(err, new(bodyError)) {
			p.release(c, false)
			return nil, errors.Unwrap(err)
		}
		if err == nil {
			err = c.resp.ReadLimitBody(c.r, 0)
		}
		if err == nil {
			p.wire.passRingAndEpoch(c.peerKey, c.resp)
			return c, nil
		}
		p.release(c, false)
		// Package api sets the header Tp-Writes if a route changes something.
		repeatable := (req.Header.IsGet() || req.Header.IsHead()) && len(req.Header.Peek("Tp-Writes")) == 0
		// The other node may have closed its idle connections just before this request, for example
		// by a restart. So this request, or else the next one, uses a new connection.
		if kept && ctx.Err() == nil && !isTimeout(err) {
			if repeatable {
				continue
			}
			p.mu.Lock()
			p.closeIdle(0)
			p.mu.Unlock()
		}
		if err = p.noResponse(ctx, err); err == errUnreachable && !repeatable {
			err = errUnanswered
		}
		return nil, err
	}
}

// send writes a request, and waits for the first byte of the response.
func (c *clientConn) send(req *fasthttp.Request) error {
	if req.IsBodyStream() {
		return c.sendStream(req)
	}
	err := req.Write(c.w)
	if err == nil {
		err = c.w.Flush()
	}
	// If the other node has closed the connection, the first read returns the reason, even when
	// writing failed. This call of Peek returns the reason; ReadLimitBody would hide it.
	if _, readErr := c.r.Peek(1); readErr != nil {
		return readErr
	}
	return err
}

func isTimeout(err error) bool {
	t, ok := errors.AsType[interface {
		error
		Timeout() bool
	}](err)
	return ok && t.Timeout()
}

// noResponse returns the error for a request without a complete response. It counts a failure of
// the other node, except when ctx has ended or one of the two nodes does not know the other's key
// yet.
func (p *peer) noResponse(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		return ctx.Err()
	}
	p.wire.o.Log.Debug("request to another node failed", slog.String("peer", p.node), slog.Any("err", err))
	var op *net.OpError
	if errors.Is(err, errWrongKey) || (errors.As(err, &op) && op.Op == "remote error") {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.breaker.block(time.Now(), refusedWait)
		return errRefused
	}
	p.countFailure()
	return errUnreachable
}

// release ends the use of a connection to another node. If the response was read completely, the
// connection is kept for the next request. Otherwise it is closed.
func (p *peer) release(c *clientConn, complete bool) {
	reusable := c.stop() && complete && !c.cutShort && !c.resp.ConnectionClose()
	_ = c.resp.CloseBodyStream()
	fasthttp.ReleaseResponse(c.resp)
	c.resp, c.stop = nil, nil
	if !reusable {
		_ = c.conn.Close()
		return
	}
	c.idleSince = time.Now()
	p.mu.Lock()
	defer p.mu.Unlock()
	p.idle = append(p.idle, c)
	if p.wire.ctx.Err() != nil || c.address != p.address || c.peerKey != p.fingerprint {
		p.closeIdle(0)
	}
	p.closeIdle(maxIdleConns)
}
