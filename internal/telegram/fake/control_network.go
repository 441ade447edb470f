package fake

import (
	"net/http"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
)

// networkRoutes adds the control API calls that change the simulated network, start and end outages
// of DCs, and reset or stall connections.
func (s *Server) networkRoutes(mux *http.ServeMux) {
	mux.Handle("GET /v1/network", s.ok(func(*http.Request) (any, error) { return s.network.shape().settings(), nil }))
	mux.Handle("PATCH /v1/network", s.ok(withPatch(func(patch []byte) (any, error) {
		view, err := s.network.patch(patch)
		if err != nil {
			return nil, err
		}
		for _, c := range s.openConns() {
			sleep.Wake(c.wake) // the goroutine that sends the connection's queued frames must use the new network settings at once
		}
		return view, nil
	})))
	mux.Handle("PUT /v1/dcs/{dc}", s.ok(withID("dc", func(r *http.Request, id int64) (any, error) {
		o, err := decodeBody[outage](r)
		if err != nil {
			return nil, err
		}
		return empty{}, s.setOutage(r.Context(), int(id), o)
	})))
	mux.Handle("POST /v1/connections/reset", s.ok(withFilter("closed", s.resetConnections)))
	mux.Handle("POST /v1/connections/stall", s.ok(func(r *http.Request) (any, error) {
		f, err := decodeBody[struct {
			filter
			For jsonDuration `json:"for"`
		}](r)
		if err != nil {
			return nil, err
		}
		if f.For <= 0 {
			return nil, invalid("the field for must say for how long no bytes flow over the connections, like \"20s\"")
		}
		return jsonObject{"stalled": s.stallConnections(f.filter, time.Duration(f.For))}, nil
	}))
}
