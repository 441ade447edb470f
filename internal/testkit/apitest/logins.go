package apitest

import (
	"cmp"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

type Login struct {
	AccessToken  string `json:"access_token"`
	RefreshToken string `json:"refresh_token"`
	SessionID    int32  `json:"session_id"`
	User         struct {
		ID    int32
		Admin bool
	}
}

// Key creates the key of a one-time login link for the user.
func (srv *Server) Key(user teleplay.User) string {
	srv.T.Helper()
	srv.keys++
	var b [32]byte
	binary.BigEndian.PutUint64(b[:], uint64(srv.keys))
	key := base64.RawURLEncoding.EncodeToString(b[:])
	sum := sha256.Sum256([]byte(key))
	check.OK(srv.T, srv.DB.AddKey(srv.T.Context(), sum[:], user.ID, srv.Clock.Now().Add(time.Minute)))
	return key
}

func (srv *Server) Login(user teleplay.User) Login {
	srv.T.Helper()
	return Decode[Login](srv.T, srv.WantStatus(200, Call{Method: "POST", Path: "/api/auth/web-link", Body: map[string]any{"key": srv.Key(user)}}))
}

func BasicAuth(password string) http.Header {
	return http.Header{"Authorization": {"Basic " + base64.StdEncoding.EncodeToString([]byte("anybody:"+password))}}
}

// OnlyAda puts only Ada into AUTH_USERS. So Bob needs the permission of an administrator.
func OnlyAda(o *Options) { o.AuthUsers = []int64{700000001} }

type CreatedLink struct {
	ID          int32
	URL         string
	ExpiresAt   time.Time `json:"expires_at"`
	HasPassword bool      `json:"has_password"`
}

// AddLink creates a public link and returns it with the path of its URL.
func (srv *Server) AddLink(token string, body map[string]any) (CreatedLink, string) {
	srv.T.Helper()
	l := Decode[CreatedLink](srv.T, srv.WantStatus(201, Call{Method: "POST", Path: "/api/links", Token: token, Body: body}))
	path, ours := strings.CutPrefix(l.URL, "http://films.test")
	if !ours {
		srv.T.Fatalf("the URL of the link is %s, want one that begins with http://films.test", l.URL)
	}
	return l, path
}

type LoginCode struct {
	Code       string
	DeviceCode *string `json:"device_code"`
	ExpiresIn  int     `json:"expires_in"`
	Interval   int
	Match      *string
	Link       *string
}

// AnswerCode answers a login as if the user had sent the login code to the bot and then pressed a
// button. match is the number that the user chooses; 0 = the number that the device shows, -1 = the
// user refuses the login.
func (srv *Server) AnswerCode(user teleplay.User, code string, match int) {
	srv.T.Helper()
	c, err := srv.DB.ClaimCode(srv.T.Context(), code, user.ID)
	check.OK(srv.T, err)
	match = cmp.Or(match, c.Match)
	_, err = srv.DB.AnswerCode(srv.T.Context(), c.ID, user.ID, match)
	check.OK(srv.T, err)
}

const (
	GenerateCode = "/api/auth/code/generate"
	Verify       = "/api/auth/code/verify"
)

func (srv *Server) AddProfile(token string, profile any) int32 {
	srv.T.Helper()
	return Decode[struct{ ID int32 }](srv.T, srv.WantStatus(201, Call{Method: "POST", Path: "/api/profiles", Token: token, Body: profile})).ID
}

// SwitchCall returns the request that chooses a profile; 0 = none. pin may be empty.
func SwitchCall(token string, profile int32, pin string) Call {
	body := map[string]any{"profile_id": nil}
	if profile != 0 {
		body["profile_id"] = profile
	}
	if pin != "" {
		body["pin"] = pin
	}
	return Call{Method: "POST", Path: "/api/auth/profile", Token: token, Body: body}
}

func (srv *Server) SwitchTo(token string, profile int32, pin string) Login {
	srv.T.Helper()
	return Decode[Login](srv.T, srv.WantStatus(200, SwitchCall(token, profile, pin)))
}

func (srv *Server) SetPIN(token string, pin any) {
	srv.T.Helper()
	srv.WantStatus(204, Call{Method: "PUT", Path: "/api/auth/pin", Token: token, Body: map[string]any{"pin": pin}})
}

// LoginWithScope logs a device in by a code.
func (srv *Server) LoginWithScope(user teleplay.User, scope teleplay.Scope) Login {
	srv.T.Helper()
	return Decode[Login](srv.T, srv.AskForScope(user, scope, nil))
}

func (srv *Server) AskForScope(user teleplay.User, scope teleplay.Scope, h http.Header) Response {
	srv.T.Helper()
	made := srv.WantStatus(200, Call{Method: "POST", Path: GenerateCode, Body: map[string]any{"device_name": "NAS", "scope": scope}})
	c := Decode[LoginCode](srv.T, made)
	srv.AnswerCode(user, c.Code, 0)
	a := srv.WantStatus(200, Call{Method: "POST", Path: Verify, Body: map[string]any{"device_code": c.DeviceCode, "scope": "all"}, Header: h})
	if before, after := Decode[Scoped](srv.T, made).Scope, Decode[Scoped](srv.T, a).Scope; before != scope || after != scope {
		srv.T.Fatalf("the code has the scope %q and the login %q, want %q", before, after, scope)
	}
	return a
}

// Scoped has the fields of several responses that name a scope.
type Scoped struct {
	ID       int32
	Scope    teleplay.Scope
	Password string
	Admin    bool
}

func (srv *Server) AppPassword(user teleplay.User, scope teleplay.Scope) Scoped {
	srv.T.Helper()
	body := map[string]any{"name": "Script", "scope": scope}
	return Decode[Scoped](srv.T, srv.WantStatus(201, Call{Method: "POST", Path: "/api/auth/app-passwords", Body: body, Token: srv.Login(user).AccessToken}))
}

type CreatedTicket struct {
	Ticket    string
	ExpiresAt time.Time `json:"expires_at"`
	URLs      []string
}

// Ticket requests a ticket for a file. purpose is play, download or cast; "" = the request names
// none.
func (srv *Server) Ticket(token string, file int32, purpose string) CreatedTicket {
	srv.T.Helper()
	var body any
	if purpose != "" {
		body = map[string]any{"purpose": purpose}
	}
	return Decode[CreatedTicket](srv.T, srv.WantStatus(200, Call{Method: "POST", Path: fmt.Sprintf("/api/files/%d/ticket", file), Body: body, Token: token}))
}
