package api

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net"
	"net/netip"
	"strings"
	"time"

	"github.com/valyala/fasthttp"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node/api/internal/clientconn"
	"github.com/teleplay/teleplay/node/api/internal/httpbody"
)

const (
	// leaderCheckInterval is how often this node checks whether the leader still works, while it
	// waits for the leader's response to a forwarded request.
	leaderCheckInterval = 500 * time.Millisecond
	// pulseTimeout is how long the leader may take to answer a ping. Together with
	// leaderCheckInterval, this is less than a second. So if the leader is frozen, a request that
	// changes something fails within a second.
	pulseTimeout = 400 * time.Millisecond
	// farPulseTimeout replaces it for a leader at another site, because a film may fill the link between the sites.
	farPulseTimeout = 3 * time.Second
	// uploadPulses is how many pings in a row must fail until the piece of an upload is given up. The piece
	// itself can fill the line to the leader, and can take hours.
	uploadPulses = 10
)

const (
	// headerClient describes the client of a forwarded request: its protocol, its IP address and the URL of the
	// node that it asked, for example "https 203.0.113.7 http://10.0.0.2:8000".
	headerClient = "Tp-Client"
	headerNode   = "Tp-Node"   // header of a forwarded request: the ID of the node that the client asked
	headerWrites = "Tp-Writes" // header of a forwarded request that must not be repeated, whatever its method is
	headerOrigin = "Tp-Origin" // header of a forwarded request: the origin at which the client reaches the node that it asked

	headerNetwork = "Tp-Network" // header of a forwarded request that needs no login: its loginNetwork
)

// forwardedBody is the body of a response from another node, which this node passes on to the
// client.
type forwardedBody struct {
	io.Reader
	response *fasthttp.Response
	release  func() // stops the check whether the client has disconnected, and ends the request to the other node
	// closed ends the body when the shutdown of this node begins; nil = the body has a known length and may
	// continue during the shutdown.
	closed context.Context
}

// forward sends a client's request to another node and passes on the response. client is the value
// of headerClient, which describes the client. ctx limits the time until the response headers
// arrive. When the client disconnects, forward ends the request to the other node. Otherwise an
// event stream on that node would count as open until the next event. Event streams also end when
// this node shuts down.
func (a *API) forward(ctx context.Context, node, client string, q *request) error {
	requestCtx, cancel := context.WithCancel(a.whileRunning)
	stop := context.AfterFunc(ctx, cancel)
	pulses := 1
	if q.route.streamsBody {
		pulses = uploadPulses
	}
	stopWatching := a.watchLeader(node, q.Conn(), pulses, cancel)
	response := new(fasthttp.Response)
	err := a.o.Peers.Forward(requestCtx, node, client, &q.Request, response)
	stop()
	if reason := stopWatching(); reason != nil || err != nil {
		cancel()
		_ = response.CloseBodyStream()
		switch {
		case ctx.Err() != nil:
			return ctx.Err()
		case reason != nil:
			return reason
		}
		return err
	}
	response.Header.CopyTo(&q.Response.Header)
	a.handleCORS(q) // the other node may not know the origin of the client's web page, so this node sets the CORS headers
	stream, size := response.BodyStream(), max(response.Header.ContentLength(), -1)
	if stream == nil {
		cancel()
		q.Response.SetBodyRaw(response.Body())
		return nil
	}
	r := &forwardedBody{Reader: stream, response: response}
	forget, stop := a.disconnects.onDisconnect(q, cancel), func() bool { return true }
	r.release = func() { forget(); stop(); cancel() }
	if size >= 0 {
		q.Response.SetBodyStream(r, size)
		return nil
	}
	if bytes.HasPrefix(response.Header.ContentType(), []byte("text/event-stream")) { // any other body is broken if it ends early
		r.closed, stop = a.whileServing, context.AfterFunc(a.whileServing, cancel)
	}
	httpbody.SetEndless(q.RequestCtx, r)
	return nil
}

// errLeaderChanged means that another node became the leader before the old leader responded to a
// forwarded request. It is unknown whether the old leader has carried out the request.
var errLeaderChanged = teleplay.Fail(teleplay.ErrUnavailable, "no_leader", "Another node has taken over the library. Check whether your last change was saved.")

// errLeaderSilent means that the leader is frozen or not reachable, and has not responded to a
// forwarded request. It is unknown whether the leader has carried out the request.
var errLeaderSilent = teleplay.Fail(teleplay.ErrUnavailable, "no_leader",
	"The node with the library does not respond. Check whether your last change was saved.").After(2 * time.Second)

// watchLeader calls cancel if the client of a forwarded request disconnects, if another node
// becomes the leader, or if the leader misses so many pulses in a row. These checks are needed because a
// frozen or unreachable leader does not close its connections. If a client disconnects while it
// waits for a login, the request to the leader must end: otherwise the leader would use up the
// login code for a login that no client receives. stopWatching returns why cancel was called, or
// nil if it was not called.
func (a *API) watchLeader(node string, client net.Conn, pulses int, cancel func()) (stopWatching func() error) {
	waiting, stopWaiting := context.WithCancel(a.whileRunning)
	reason := make(chan error, 1)
	go func() {
		tick := time.NewTicker(leaderCheckInterval)
		defer tick.Stop()
		for missed := 0; ; {
			var err error
			select {
			case <-tick.C:
				if now, ok := a.currentLeader(); ok && now != node {
					err = errLeaderChanged
				} else if clientconn.HasDisconnected(client) {
					err = errClientGone
				} else if !a.isSilent(waiting, node) {
					missed = 0
				} else if missed++; missed == pulses {
					err = errLeaderSilent
				}
				if err == nil {
					continue
				}
				cancel()
			case <-waiting.Done():
			}
			reason <- err
			return
		}
	}()
	return func() error { stopWaiting(); return <-reason }
}

func (a *API) isSilent(ctx context.Context, node string) bool {
	timeout := pulseTimeout
	if site := a.o.Peers.siteOf(node); site != "" && site != a.o.Members()[0].Site {
		timeout = farPulseTimeout
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	_, err := a.o.Peers.Call(ctx, node, "pulse", nil)
	return errors.Is(err, context.DeadlineExceeded) || teleplay.CodeOf(err) == "unreachable"
}

func (r *forwardedBody) Read(p []byte) (int, error) {
	n, err := r.Reader.Read(p)
	if err != nil && r.closed != nil && r.closed.Err() != nil {
		err = io.EOF
	}
	return n, err
}

// Close frees the connection to the other node. If the body was read completely, the next request
// can use the connection.
func (r *forwardedBody) Close() error {
	defer r.release()
	return r.response.CloseBodyStream()
}

// forwardedClient describes the client of a request that another node has forwarded. The other node
// has sent this description.
type forwardedClient struct {
	address netip.Addr
	https   bool
	login   loginNetwork
	nodeURL string // URL of the node that the client asked, as the other nodes know it
	site    string // of that node; "" = unknown
	// origin is where the client reaches the node that it asked, for URLs in the response.
	origin   string
	grantKey string // ID of the keys with which the leader must encrypt a ticket for the node that forwarded the request; "" = that node wants no ticket
	refusal  error  // the answer to each request; see RefusingHandler
}

// forwardedClientKey is the key under which a request from another node stores its forwardedClient.
// A client cannot set this value, because it is not a header.
type forwardedClientKey struct{}

func (q *request) forwardedClient() (forwardedClient, bool) {
	c, ok := q.UserValue(forwardedClientKey{}).(forwardedClient)
	return c, ok
}

// ForwardedHandler returns the handler for client requests that other nodes forward to this node;
// see peer.Options.API. Only nodes of the cluster may call the handler, because it trusts what they
// say about the client. If this node does not lead, the status of the response is 421. current
// returns this node's API, or nil if the API has not started yet; the status is then 421 too.
func ForwardedHandler(current func() *API) fasthttp.RequestHandler {
	return RefusingHandler(current, func(string) error { return nil })
}

// RefusingHandler is a ForwardedHandler that answers with the error that refusal returns for the ID of the other node.
func RefusingHandler(current func() *API, refusal func(node string) error) fasthttp.RequestHandler {
	return func(rc *fasthttp.RequestCtx) {
		a := current()
		if a == nil {
			rc.SetStatusCode(fasthttp.StatusMisdirectedRequest)
			return
		}
		scheme, rest, _ := strings.Cut(string(rc.Request.Header.Peek(headerClient)), " ")
		address, node, _ := strings.Cut(rest, " ")
		sender := string(rc.Request.Header.Peek(headerNode))
		c := forwardedClient{
			refusal:  refusal(sender),
			https:    scheme == "https",
			login:    parseLoginNetwork(string(rc.Request.Header.Peek(headerNetwork))),
			nodeURL:  node,
			site:     a.o.Peers.siteOf(sender),
			origin:   string(rc.Request.Header.Peek(headerOrigin)),
			grantKey: string(rc.Request.Header.Peek(headerGrant)),
		}
		c.address, _ = netip.ParseAddr(address)
		rc.SetUserValue(forwardedClientKey{}, c)
		a.handle(rc)
	}
}
