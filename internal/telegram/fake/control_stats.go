package fake

import (
	"math"
	"net/http"
	"time"
)

func (s *Server) statsRoutes(mux *http.ServeMux) {
	mux.Handle("GET /v1/stats", s.ok(func(*http.Request) (any, error) { return s.stats.view(), nil }))
	mux.Handle("POST /v1/stats/reset", s.ok(withBody(func(empty) (any, error) {
		s.stats.reset()
		return empty{}, nil
	})))
	mux.Handle("GET /v1/sessions", s.ok(s.listSessions))
	mux.Handle("GET /v1/calls", s.ok(s.listCalls))
}

func (s *Server) listSessions(r *http.Request) (any, error) {
	q := parseQuery(r)
	account, open := q.number("account", 0, 0, math.MaxInt64), q.flag("open")
	if err := q.check(); err != nil {
		return nil, err
	}
	return jsonObject{"sessions": s.sessionLog.list(account, open)}, nil
}

// listCalls returns finished RPC calls for GET /calls. If none matches, it waits for one, at most
// as long as the query parameter wait says.
func (s *Server) listCalls(r *http.Request) (any, error) {
	q := parseQuery(r)
	f := callFilter{
		Method: q.text("method"), Account: q.number("account", 0, 0, math.MaxInt64),
		Document: q.number("document_id", 0, math.MinInt64, math.MaxInt64),
	}
	after, limit, wait := q.number("after", 0, 0, math.MaxInt64), q.limit(), q.wait()
	if err := q.check(); err != nil {
		return nil, err
	}
	timeout := time.NewTimer(wait)
	defer timeout.Stop()
	var missed int64
	for waiting := true; ; {
		calls, last, lost, changed := s.calls.list(f, after, limit)
		missed += lost
		if len(calls) > 0 || !waiting || wait == 0 {
			return struct {
				Calls []callEntry `json:"calls"`
				Last  int64       `json:"last_seq"`
				Lost  int64       `json:"lost"`
			}{calls, last, missed}, nil
		}
		after = last
		select {
		case <-changed:
		case <-timeout.C:
			waiting = false
		case <-r.Context().Done():
			waiting = false
		}
	}
}
