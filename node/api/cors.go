package api

// exposedHeaders are the response headers that web pages of other nodes and of the configured
// origins may read (CORS), in addition to those that browsers always let them read.
const exposedHeaders = "Content-Range, Accept-Ranges, Content-Length, ETag, Retry-After, X-Request-Id, " +
	"Location, Tus-Resumable, Tus-Version, Tus-Extension, Tus-Max-Size, Upload-Expires, Upload-Length, Upload-Offset"

// handleCORS allows web pages of the configured origins and of other nodes to read the response. It
// returns true if it has already responded to the request, because that was a CORS preflight
// request.
func (a *API) handleCORS(q *request) bool {
	origin, ok := q.singleHeader("Origin")
	configured := a.sharedState.Load().corsOrigins[origin]
	if !ok || !configured && !a.isNodeOrigin(origin) {
		return false
	}
	h := &q.Response.Header
	h.Set("Access-Control-Allow-Origin", origin)
	if configured {
		h.Set("Access-Control-Allow-Credentials", "true")
	}
	h.Set("Access-Control-Expose-Headers", exposedHeaders)
	if !q.IsOptions() || len(q.Request.Header.Peek("Access-Control-Request-Method")) == 0 {
		return false
	}
	h.Set("Access-Control-Allow-Methods", "GET, HEAD, POST, PUT, PATCH, DELETE")
	h.Set("Access-Control-Allow-Headers", "Authorization, Content-Type, Idempotency-Key, If-Match, If-Modified-Since, If-None-Match, If-Range, If-Unmodified-Since, Last-Event-ID, Range, "+
		"Tus-Resumable, Upload-Length, Upload-Metadata, Upload-Offset")
	h.Set("Access-Control-Max-Age", "600")
	q.SetStatusCode(204)
	return true
}
