package peer

import (
	"context"
	"fmt"
	"io"
	"log/slog"

	"github.com/valyala/fasthttp"
)

const (
	// maxCallSize limits the body of a call between nodes and of its response, in bytes.
	maxCallSize = 4 << 20
	// pingCall is the name of the call that tests whether another node responds. Every node answers
	// it with an empty response.
	pingCall = "pulse"
	// hostName is the Host header of requests between nodes, except forwarded requests of clients.
	// Its value has no meaning, because nodes are identified by their keys.
	hostName = "node"
)

// Call sends a request to another node and returns the response of the handler that has this name
// in the Options.Calls of that node. A call without a body must not change anything there, because
// it may be sent twice.
func (w *Wire) Call(ctx context.Context, node, name string, body []byte) ([]byte, error) {
	p, err := w.peer(node)
	if err != nil {
		return nil, err
	}
	return p.call(ctx, name, body)
}

func (p *peer) call(ctx context.Context, name string, body []byte) ([]byte, error) {
	req := fasthttp.AcquireRequest()
	defer fasthttp.ReleaseRequest(req)
	req.Header.SetHost(hostName)
	req.SetRequestURI(rootPath + "/" + name)
	if body != nil {
		req.Header.SetMethod(fasthttp.MethodPost)
		req.SetBodyRaw(body)
	}
	c, err := p.roundTrip(ctx, true, callTimeout, req)
	if err != nil {
		return nil, fmt.Errorf("send node %s the call %s: %w", p.node, name, err)
	}
	var b []byte
	if s := c.resp.BodyStream(); s != nil {
		b, err = io.ReadAll(io.LimitReader(s, maxCallSize+1))
	}
	refusal := responseError(c.resp)
	p.release(c, err == nil && len(b) <= maxCallSize)
	switch {
	case err != nil:
		return nil, p.noResponse(ctx, err)
	case len(b) > maxCallSize:
		return nil, errWrongData
	}
	return b, refusal
}

// discardRest reads the rest of a response body that is no longer needed. It gives up after 4 KiB
// or an error, and then returns false: the connection must be closed.
func discardRest(resp *fasthttp.Response) bool {
	s := resp.BodyStream()
	if s == nil {
		return true
	}
	n, err := io.CopyN(io.Discard, s, 4<<10)
	return n < 4<<10 && err == io.EOF
}

// CallHandler handles calls from other nodes. from is the fingerprint of the key of the node that
// sent the call.
type CallHandler func(ctx context.Context, from [32]byte, body []byte) ([]byte, error)

// serveCall handles all requests of other nodes that are neither for chunks nor forwarded client
// requests.
func (w *Wire) serveCall(rc *fasthttp.RequestCtx, from [32]byte, name string) {
	if name == pingCall {
		return
	}
	handler := w.o.Calls(name)
	if handler == nil {
		rc.SetStatusCode(fasthttp.StatusNotImplemented) // ErrNotFound must come only from a handler
		return
	}
	w.answerCall(rc, from, name, handler)
}

func (w *Wire) answerCall(rc *fasthttp.RequestCtx, from [32]byte, name string, handler CallHandler) {
	body, ok := readCall(rc)
	if !ok {
		rc.SetConnectionClose()
		rc.SetStatusCode(fasthttp.StatusBadRequest)
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), callTimeout)
	defer cancel()
	b, err := handler(ctx, from, body)
	if err != nil {
		w.o.Log.Debug("call from another node failed", slog.String("call", name), slog.Any("err", err))
		writeError(rc, err)
		return
	}
	rc.SetBody(b)
}

// readCall returns the body of a call. ok is false if it is incomplete or too large.
func readCall(rc *fasthttp.RequestCtx) (body []byte, ok bool) {
	stream := rc.RequestBodyStream()
	if stream == nil {
		return nil, true
	}
	body, err := io.ReadAll(io.LimitReader(stream, maxCallSize+1))
	return body, err == nil && len(body) <= maxCallSize && len(body) >= rc.Request.Header.ContentLength()
}
