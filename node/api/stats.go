package api

import (
	"maps"
	"sync"

	"github.com/valyala/fasthttp"
)

// Stats contains the number of open streams of a node, and how many responses its API has sent
// since New created the API. internal/health exports these numbers as metrics.
type Stats struct {
	Streams      int                    // number of open streams in which the node sends files to clients
	EventStreams int                    // number of event streams that the node sends as the leader, including those that other nodes forward
	Responses    map[ResponseKind]int64 // number of responses of each kind that the API has sent since New created it
}

// ResponseKind is a group of responses that are counted together: those with the same route, method
// and status. All paths of a route, with all IDs, are one group. If no route has the path and the
// method of a request, Method and Route are empty.
type ResponseKind struct {
	Method, Route string // method and first path of the route, as in openapi.json
	StatusCode    int    // HTTP status of the response, or statusClientGone if the client got no response
}

// statusClientGone is counted as the status of a request whose client got no response, usually
// because it has disconnected. nginx uses the same number in its log.
const statusClientGone = 499

// Stats returns the current numbers of streams and responses. They are read one after the other, so
// they may not match exactly.
func (a *API) Stats() Stats {
	a.responses.mu.Lock()
	defer a.responses.mu.Unlock()
	return Stats{
		Streams:      a.limits.Streams.Total() + a.limits.LinkStreams.Total(),
		EventStreams: a.limits.EventStreams.Total(),
		Responses:    maps.Clone(a.responses.counts),
	}
}

type responseCounter struct {
	mu     sync.Mutex
	counts map[ResponseKind]int64
}

// count returns a handler that calls h and counts its response.
func (t *responseCounter) count(method, route string, h fasthttp.RequestHandler) fasthttp.RequestHandler {
	return func(rc *fasthttp.RequestCtx) {
		h(rc)
		if rc.UserValue(forwardedClientKey{}) != nil { // the node that forwarded this request counts the response
			return
		}
		t.mu.Lock()
		defer t.mu.Unlock()
		t.counts[ResponseKind{method, route, rc.Response.StatusCode()}]++
	}
}
