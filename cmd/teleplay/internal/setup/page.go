package setup

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"net/http"
	"net/netip"
	"net/url"
	"path"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/access/visitor"
	"github.com/teleplay/teleplay/internal/health/calltrace"
	"github.com/teleplay/teleplay/internal/media/filetype"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	cookieName = "teleplay_setup"
	maxBody    = 16 << 10
	pageCSP    = "default-src 'self'; img-src 'self' data:; object-src 'none'; base-uri 'none'; frame-ancestors 'none'"
)

// Page serves a Wizard to a browser: the web app at /setup, and its calls below /api/setup/.
type Page struct {
	Wizard *Wizard
	Access *Access
	Web    fs.FS // the files of the web app
	// LoginKey returns the key of a login link for the operator, or "". It is called after the last step.
	LoginKey func() string

	Proxies    []netip.Prefix // TRUSTED_PROXIES
	PublicHTTP bool           // PUBLIC_HTTP_LOGINS

	// Facts and Trace go into the report for the developers. Both may be nil.
	Facts []string
	Trace *calltrace.Trace
}

// Handler returns the handler for all paths.
func (p *Page) Handler() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("POST /api/setup/open", p.open)
	mux.Handle("GET /api/setup/step", p.call(func(context.Context, Answer) error { return nil }))
	mux.Handle("POST /api/setup/answer", p.call(p.Wizard.answer))
	mux.Handle("POST /api/setup/back", p.call(func(_ context.Context, a Answer) error { return p.Wizard.back(a.Step) }))
	mux.HandleFunc("GET /api/setup/report", p.report)
	mux.HandleFunc("GET /setup", func(w http.ResponseWriter, r *http.Request) { p.serveFile(w, r, "index.html") })
	mux.HandleFunc("GET /assets/{file}", func(w http.ResponseWriter, r *http.Request) { p.serveFile(w, r, r.URL.Path) })
	mux.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodGet && slices.Contains([]string{".webmanifest", ".png", ".ico"}, path.Ext(r.URL.Path)) {
			p.serveFile(w, r, r.URL.Path)
			return
		}
		if r.Method == http.MethodGet && !strings.HasPrefix(r.URL.Path, "/api/") && r.URL.Path != "/ready" {
			http.Redirect(w, r, "/setup", http.StatusFound)
			return
		}
		state := cmp.Or(p.Access.Stopped, "TelePlay is not set up yet.")
		writeError(w, teleplay.Fail(teleplay.ErrUnavailable, "setup_needed", state+" Open the page /setup."))
	})
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		for name, value := range map[string]string{
			"Content-Security-Policy": pageCSP, "Cache-Control": "no-store", "Referrer-Policy": "same-origin", "X-Content-Type-Options": "nosniff",
		} {
			w.Header().Set(name, value)
		}
		if strings.HasPrefix(r.URL.Path, "/api/setup/") && !p.PublicHTTP && p.isUnencrypted(r) {
			writeError(w, errUnencrypted)
			return
		}
		mux.ServeHTTP(w, r)
	})
}

var errUnencrypted = teleplay.Fail(teleplay.ErrDenied, visitor.ErrUnencrypted.Code,
	"This connection is not encrypted, so others on the internet could read your bot's token. Open this page with https://, or through a VPN or an SSH tunnel. "+
		"docs/HTTPS.md shows how to get HTTPS. To accept the risk, set PUBLIC_HTTP_LOGINS=on and restart TelePlay.")

func (p *Page) isUnencrypted(r *http.Request) bool {
	peer, _ := netip.ParseAddrPort(r.RemoteAddr)
	v := visitor.Request{Client: peer.Addr().Unmap(), TLS: r.TLS != nil, Header: r.Header.Values}
	if hop := v.LastHop(); hop.IsValid() && slices.ContainsFunc(p.Proxies, func(n netip.Prefix) bool { return n.Contains(v.Client) }) {
		v.Client, v.Named = hop, true
	}
	return v.IsUnencrypted()
}

func (p *Page) serveFile(w http.ResponseWriter, r *http.Request, name string) {
	w.Header().Set("Content-Type", filetype.OfWebApp(name))
	http.ServeFileFS(w, r, p.Web, name)
}

// open gives the page to the first browser that sends the key or the code.
func (p *Page) open(w http.ResponseWriter, r *http.Request) {
	var in struct{ Key, Code string }
	if err := readBody(w, r, &in); err != nil {
		writeError(w, err)
		return
	}
	if _, err := p.origin(r); err != nil { // the first browser may open its link again
		origin := r.Header.Get("Origin")
		session, err := p.Access.open(in.Key, in.Code, origin)
		if err != nil {
			writeError(w, err)
			return
		}
		http.SetCookie(w, &http.Cookie{
			Name: cookieName, Value: session, Path: "/api/setup/", MaxAge: 7 * 24 * 60 * 60,
			HttpOnly: true, SameSite: http.SameSiteStrictMode, Secure: strings.HasPrefix(origin, "https:"),
		})
	}
	writeJSON(w, http.StatusOK, struct{}{})
}

// origin returns the origin of the operator's page. It fails if the request is from another browser.
func (p *Page) origin(r *http.Request) (string, error) {
	session := ""
	if c, err := r.Cookie(cookieName); err == nil {
		session = c.Value
	}
	return p.Access.check(session)
}

// call returns a handler that calls do for the first browser, and responds with the present step.
func (p *Page) call(do func(context.Context, Answer) error) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		origin, err := p.origin(r)
		a := Answer{Origin: origin}
		if err == nil && r.Method == http.MethodPost {
			err = readBody(w, r, &a)
		}
		if err == nil {
			err = do(r.Context(), a)
		}
		if err != nil {
			writeError(w, err)
			return
		}
		out := struct {
			snapshot
			LoginKey string `json:"login_key,omitempty"`
		}{snapshot: p.Wizard.snapshot(origin)}
		if out.Saved {
			out.LoginKey = p.LoginKey()
		}
		writeJSON(w, http.StatusOK, out)
	}
}

// readBody decodes the JSON of a request. It refuses requests from the pages of other servers. The
// scheme is not compared, because a proxy may accept HTTPS for this server.
func readBody(w http.ResponseWriter, r *http.Request, into any) error {
	if origin, err := url.Parse(r.Header.Get("Origin")); err != nil || origin.Host == "" || !strings.EqualFold(origin.Host, r.Host) {
		return teleplay.Fail(teleplay.ErrDenied, "wrong_origin",
			"This request is not from the set-up page. If a proxy is in front of TelePlay, it must pass on the Host header; in nginx: proxy_set_header Host $http_host;")
	}
	if json.NewDecoder(http.MaxBytesReader(w, r.Body, maxBody)).Decode(into) != nil {
		return teleplay.Fail(teleplay.ErrInvalid, "bad_request", "The request is too long or not valid. Paste only the value that is asked for.")
	}
	return nil
}

// writeError responds with an error in the form of the API's errors.
func writeError(w http.ResponseWriter, err error) {
	status, code := http.StatusUnprocessableEntity, cmp.Or(teleplay.CodeOf(err), "wrong_value")
	switch {
	case errors.Is(err, teleplay.ErrDenied):
		status = http.StatusForbidden
	case errors.Is(err, teleplay.ErrConflict):
		status = http.StatusConflict
	case errors.Is(err, teleplay.ErrUnavailable):
		status = http.StatusServiceUnavailable
	}
	writeJSON(w, status, map[string]string{"code": code, "detail": errorText(err)})
}

// errorText returns what the operator reads about an error.
func errorText(err error) string {
	e := (*teleplay.Error)(nil)
	switch {
	case !errors.As(err, &e):
		return err.Error()
	case e.Hint != "":
		return strings.TrimSuffix(e.Detail, ".") + ". What to do: " + e.Hint + "."
	}
	return e.Detail
}

func writeJSON(w http.ResponseWriter, status int, body any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(body) // fails only if the browser is gone
}
