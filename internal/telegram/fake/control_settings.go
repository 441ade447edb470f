package fake

import (
	"net/http"
	"runtime/debug"
	"time"
)

// settingRoutes adds the control API calls for settings, limits and the clock, and for expiring file
// references.
func (s *Server) settingRoutes(mux *http.ServeMux) {
	mux.Handle("GET /v1/settings", s.ok(func(*http.Request) (any, error) {
		return s.world.currentSettings(), nil
	}))
	mux.Handle("PATCH /v1/settings", s.ok(withPatch(s.world.changeSettings)))
	mux.Handle("GET /v1/limits", s.ok(func(*http.Request) (any, error) { return s.limits.current(), nil }))
	mux.Handle("PATCH /v1/limits", s.ok(withPatch(s.limits.patch)))
	mux.Handle("GET /v1/clock", s.ok(func(*http.Request) (any, error) { return s.clock.view(), nil }))
	mux.Handle("PUT /v1/clock", s.ok(func(r *http.Request) (any, error) {
		want, err := decodeBody[struct {
			Skew *jsonDuration `json:"skew"`
		}](r)
		if err != nil {
			return nil, err
		}
		if want.Skew == nil || max(*want.Skew, -*want.Skew) > jsonDuration(maxSkew) {
			return nil, invalid("the clock's skew must be a duration of at most a year, like \"5m\" (ahead) or \"-5m\" (behind)")
		}
		s.clock.set(time.Duration(*want.Skew))
		return s.clock.view(), nil
	}))
	mux.Handle("POST /v1/references/expire", s.ok(func(r *http.Request) (any, error) {
		which, err := decodeBody[struct {
			Account  int64 `json:"account"`
			Document int64 `json:"document_id,string"`
		}](r)
		if err != nil {
			return nil, err
		}
		n, err := s.world.expireReferences(which.Account, which.Document)
		return jsonObject{"expired": n}, err
	}))
}

// infoView is the response to GET /info.
type infoView struct {
	Version   string        `json:"version"`
	Seed      uint64        `json:"seed"`
	Time      jsonTime      `json:"time"`
	HomeDC    int           `json:"home_dc"`
	DCs       []dcEndpoint  `json:"dcs"`
	PublicKey string        `json:"public_key_pem"`
	Bots      []bot         `json:"bots"`
	Users     []user        `json:"users"`
	Channels  []channelView `json:"channels"`
}

func (s *Server) infoRoutes(mux *http.ServeMux) {
	mux.Handle("GET /v1/info", s.ok(func(*http.Request) (any, error) {
		return infoView{
			Version: version(), Seed: s.opt.Seed, Time: jsonTime{s.opt.Now()}, HomeDC: s.opt.DCs[0], DCs: s.addressList(),
			PublicKey: string(s.PublicKeyPEM()), Bots: s.world.bots(), Users: s.world.users(), Channels: s.world.channels(),
		}, nil
	}))
}

func version() string {
	if b, ok := debug.ReadBuildInfo(); ok && b.Main.Version != "" {
		return b.Main.Version
	}
	return "(devel)"
}

func (s *Server) faultRoutes(mux *http.ServeMux) {
	mux.Handle("GET /v1/faults", s.ok(func(*http.Request) (any, error) {
		return jsonObject{"faults": s.faults.all()}, nil
	}))
	mux.Handle("POST /v1/faults", s.created(withBody(s.addFault)))
	mux.Handle("DELETE /v1/faults", s.ok(func(*http.Request) (any, error) {
		s.faults.clear()
		return empty{}, nil
	}))
	mux.Handle("GET /v1/faults/{fault}", s.ok(withID("fault", func(_ *http.Request, id int64) (any, error) {
		return s.faults.get(id)
	})))
	mux.Handle("DELETE /v1/faults/{fault}", s.ok(withID("fault", func(_ *http.Request, id int64) (any, error) {
		return empty{}, s.faults.drop(id)
	})))
}
