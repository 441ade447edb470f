package fake

import (
	"net/http"
	"strconv"

	"github.com/gotd/td/crypto"
)

// keyRoutes adds the control API calls that create and end auth keys, forget sessions and revoke
// logins. POST /keys returns a new auth key with which a bot is already logged in. POST
// /keys/duplicate ends auth keys with the error AUTH_KEY_DUPLICATED.
func (s *Server) keyRoutes(mux *http.ServeMux) {
	mux.Handle("POST /v1/keys", s.created(func(r *http.Request) (any, error) {
		want, err := decodeBody[struct {
			Account int64 `json:"account"`
			DC      int   `json:"dc"`
		}](r)
		if err != nil {
			return nil, err
		}
		value, salt, err := s.Key(want.Account, want.DC)
		if err != nil {
			return nil, err
		}
		id := crypto.Key(value).WithID().IntID()
		return keyView{Key: value[:], ID: hexID(id), Salt: strconv.FormatInt(salt, 10)}, nil
	}))
	mux.Handle("POST /v1/keys/drop", s.ok(withFilter("dropped", s.dropKeys)))
	mux.Handle("POST /v1/keys/duplicate", s.ok(withFilter("duplicated", s.duplicateKeys)))
	mux.Handle("POST /v1/sessions/forget", s.ok(withFilter("forgotten", s.forgetSessions)))
	mux.Handle("POST /v1/sessions/revoke", s.ok(func(r *http.Request) (any, error) {
		f, err := decodeBody[struct {
			filter
			Error string `json:"error"`
		}](r)
		if err != nil {
			return nil, err
		}
		n, err := s.revoke(f.filter, f.Error)
		return jsonObject{"revoked": n}, err
	}))
}

// keyView is an auth key with which a bot is already logged in. A client can put it into its own
// key store.
type keyView struct {
	Key  []byte `json:"auth_key"` // the auth key's 256 bytes, in JSON as base64
	ID   string `json:"auth_key_id"`
	Salt string `json:"salt"` // the key's current server salt as a decimal number
}
