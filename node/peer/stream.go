package peer

import (
	"context"
	"fmt"
	"io"
	"sync"
	"time"

	"github.com/valyala/fasthttp"
)

// The response to a streamed call has the byte streamWaits every streamHeartbeat while its handler works, then
// streamBegins, and then the handler's bytes. A failed heartbeat is how a node learns that the caller has given up.
const (
	streamWaits, streamBegins = 0, 1
	streamHeartbeat           = 250 * time.Millisecond
)

// StreamHandler handles a streamed call. ctx ends when the other node has given up or has got all bytes, and when
// this node stops. The result must not be nil, and its Read must not wait.
type StreamHandler func(ctx context.Context, body []byte) io.ReadCloser

// Stream is Call for a handler in Options.Streams, which may work for any time and return any number of bytes.
// The call may be sent twice. Stream and the result's Read fail when ctx ends, and within seconds if the other
// node is dead or frozen. The caller must close the result.
func (w *Wire) Stream(ctx context.Context, node, name string, body []byte) (io.ReadCloser, error) {
	p, err := w.peer(node)
	if err != nil {
		return nil, err
	}
	req := fasthttp.AcquireRequest()
	defer fasthttp.ReleaseRequest(req)
	req.Header.SetHost(hostName)
	req.SetRequestURI(rootPath + "/" + name)
	req.SetBodyRaw(body) // with the method GET, so that it is repeated if an idle connection has been closed
	ctx, cancel := context.WithCancel(ctx)
	stop := context.AfterFunc(w.ctx, cancel)
	cleanUp := func() { stop(); cancel() }
	c, err := p.roundTrip(ctx, true, frameTimeout, req)
	if err != nil {
		cleanUp()
		return nil, fmt.Errorf("send node %s the call %s: %w", node, name, err)
	}
	response := &forwardedBody{Reader: c.resp.BodyStream(), peer: p, conn: c, cancel: cleanUp}
	if err = responseError(c.resp); err == nil && response.Reader == nil {
		err = errWrongData
	}
	for first := []byte{streamWaits}; err == nil && first[0] == streamWaits; {
		if _, err = io.ReadFull(response, first); err != nil {
			err = p.noResponse(ctx, err)
		}
	}
	if err != nil {
		_ = response.Close()
		return nil, err
	}
	return response, nil
}

func (w *Wire) serveStream(rc *fasthttp.RequestCtx, c *serverConn, handler StreamHandler) {
	body, ok := readCall(rc)
	if !ok {
		rc.SetConnectionClose()
		rc.SetStatusCode(fasthttp.StatusBadRequest)
		return
	}
	rc.SetBodyStream(&streamResponse{wire: w, conn: c.NetConn().(*deadlineConn), handler: handler, request: body}, -1)
}

// streamResponse calls the handler when fasthttp sends the body of the response.
type streamResponse struct {
	io.Reader // never used, because fasthttp calls WriteTo
	wire      *Wire
	conn      *deadlineConn
	handler   StreamHandler
	request   []byte
}

func (*streamResponse) SupportsBodyWriteTo() bool { return true }

func (r *streamResponse) WriteTo(out io.Writer) (int64, error) {
	ctx, cancel := context.WithCancel(r.wire.ctx)
	defer cancel()
	stop := sendHeartbeats(out, cancel)
	defer stop() // fasthttp recovers from a panic of the handler
	body := r.handler(ctx, r.request)
	defer body.Close()
	stop()
	if _, err := out.Write([]byte{streamBegins}); err != nil {
		return 0, err
	}
	r.conn.slowWrites = true // the other node takes the bytes only as fast as its client does
	defer func() { r.conn.slowWrites = false }()
	return io.Copy(out, body)
}

// sendHeartbeats writes to out until stop returns. It calls failed if a write fails.
func sendHeartbeats(out io.Writer, failed func()) (stop func()) {
	stopped := make(chan struct{})
	var sender sync.WaitGroup
	sender.Go(func() {
		for {
			select {
			case <-stopped:
				return
			case <-time.After(streamHeartbeat):
			}
			if _, err := out.Write([]byte{streamWaits}); err != nil {
				failed()
				return
			}
		}
	})
	return sync.OnceFunc(func() { close(stopped); sender.Wait() })
}
