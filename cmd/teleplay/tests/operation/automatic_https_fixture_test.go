package operation_test

import (
	"bytes"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/cluster/certificates/certificatetest"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/settings/setting"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

const day, settingsPath = 24 * time.Hour, "/api/admin/settings"

// httpsHome is a node with DuckDNS and an authority of the test's own.
type httpsHome struct {
	*proctest.Fixture
	dns       *certificatetest.DuckDNS
	authority *certificatetest.Authority
	port      int
	origin    string
	env       []string // without a name and a token
}

// newHTTPSServices starts no node yet.
func newHTTPSServices(t *testing.T, lifetime time.Duration) *httpsHome {
	needs.Processes(t)
	t.Parallel()
	h := &httpsHome{dns: certificatetest.StartDuckDNS(t), port: freeport.For(t)}
	h.authority, h.origin = certificatetest.StartAuthority(t, h.dns, lifetime), fmt.Sprint("https://", certificatetest.Name, ":", h.port)
	h.env = append(h.authority.NodeSettings(t), fmt.Sprint("HTTPS_PORT=", h.port), "AUTH_USERS=777000001", "LOG_LEVEL=debug")
	return h
}

func (h *httpsHome) withToken(token string) []string {
	return slices.Concat(h.env, []string{"HTTPS_NAME=" + certificatetest.Name, "DUCKDNS_TOKEN=" + token})
}

// waitRow waits until the Server page shows a text for the HTTPS of the node with this index.
func (h *httpsHome) waitRow(node int, text string) (row setting.Setting) {
	h.T.Helper()
	wait.Until(h.T, "the Server page shows "+text, func() bool {
		var list struct{ Settings []setting.Setting }
		err := h.API(h.T.Context(), http.MethodGet, settingsPath, nil, &list)
		rows := slices.DeleteFunc(list.Settings, func(s setting.Setting) bool { return s.Kind != setting.HTTPS })
		if err != nil || len(rows) <= node {
			return false
		}
		row = rows[node]
		return row.Last.State != setting.Restarting && bytes.Contains(check.Must(json.Marshal(row))(h.T), []byte(text))
	})
	return row
}

func (h *httpsHome) waitProblem(text string) {
	h.T.Helper()
	wait.Until(h.T, "the list of problems has "+text, func() bool {
		var status struct{ Problems []struct{ Kind, Text string } }
		h.Call(http.MethodGet, "/api/admin/status", nil, &status)
		return slices.ContainsFunc(status.Problems, func(p struct{ Kind, Text string }) bool { return p.Kind == "https" && strings.Contains(p.Text, text) })
	})
}

func (h *httpsHome) wantRefused(c setting.Change, why string) {
	h.T.Helper()
	_, body := proctest.SendWithToken(h.T, h.Token, http.MethodPost, h.URL+settingsPath, check.Must(json.Marshal(c))(h.T), "Content-Type", "application/json")
	proctest.WantText(h.T, string(body), why)
}

// ageCertificate replaces the node's certificate by one of 90 days that has ten days left.
func (h *httpsHome) ageCertificate() {
	files := check.Must(filepath.Glob(filepath.Join(h.Data, "certificates", "*", certificatetest.Name+".pem")))(h.T)
	check.Equal(h.T, len(files), 1)
	key := check.Must(ecdsa.GenerateKey(elliptic.P256(), rand.Reader))(h.T)
	c := &x509.Certificate{DNSNames: []string{certificatetest.Name}, NotBefore: time.Now().Add(-80 * day), NotAfter: time.Now().Add(10 * day)}
	content := slices.Concat(
		pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: check.Must(x509.MarshalPKCS8PrivateKey(key))(h.T)}),
		pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: check.Must(x509.CreateCertificate(rand.Reader, c, c, key.Public(), key))(h.T)}))
	check.OK(h.T, os.WriteFile(files[0], content, 0o600))
}

// page is the web app in a browser, with its cookies.
type page struct {
	*http.Client
	t      *testing.T
	origin string
}

// logIn opens the web app at an origin, with the key of a link from the bot.
func (h *httpsHome) logIn(origin string) page {
	h.T.Helper()
	p := page{&http.Client{Transport: h.authority.Transport(), Jar: check.Must(cookiejar.New(nil))(h.T)}, h.T, origin}
	link := fmt.Sprintf("%s/login?user=%d&bot=%d", strings.TrimSuffix(h.Control.Base, "/v1"), h.User, h.Bot)
	_, key, _ := strings.Cut(check.Must(httpcall.GetHeaders(h.T.Context(), link, nil, wait.Limit))(h.T).Header.Get("Location"), "#k=")
	p.fetch(http.MethodPost, origin+"/api/auth/web-link", map[string]any{"key": key})
	return p
}

func (p page) send(method, url string, in any) (*http.Response, []byte) {
	p.t.Helper()
	var sent io.Reader
	if in != nil {
		sent = bytes.NewReader(check.Must(json.Marshal(in))(p.t))
	}
	req := check.Must(http.NewRequestWithContext(p.t.Context(), method, url, sent))(p.t)
	req.Header = http.Header{"Origin": {p.origin}, "Content-Type": {"application/json"}}
	resp := check.Must(p.Do(req))(p.t)
	defer resp.Body.Close()
	return resp, check.Must(io.ReadAll(resp.Body))(p.t)
}

// fetch fails the test unless the request succeeds without a redirect and without HSTS.
func (p page) fetch(method, url string, in any) (http.Header, []byte) {
	p.t.Helper()
	resp, body := p.send(method, url, in)
	if resp.StatusCode/100 != 2 || resp.Request.URL.String() != url || resp.Header.Get("Strict-Transport-Security") != "" {
		p.t.Fatalf("%s %s: status %d, %v, %s", method, url, resp.StatusCode, resp.Header, body)
	}
	return resp.Header, body
}

// play lists the library, and plays a film from each node that its ticket names. It returns the origins of these nodes.
func (p page) play(film proctest.SyntheticFilm) (origins []string) {
	p.t.Helper()
	p.fetch(http.MethodGet, p.origin+"/api/files", nil)
	var ticket struct{ URLs []string }
	_, body := p.fetch(http.MethodPost, p.origin+"/api/files/"+film.ID+"/ticket", map[string]any{})
	check.OK(p.t, json.Unmarshal(body, &ticket))
	want := check.Must(io.ReadAll(&proctest.SyntheticReader{Seed: film.Seed, End: film.Size}))(p.t)
	for _, url := range ticket.URLs {
		_, got := p.fetch(http.MethodGet, url, nil)
		origin, _, _ := strings.Cut(url, "/api/")
		check.Equal(p.t, bytes.Equal(got, want), true)
		origins = append(origins, origin)
	}
	return origins
}

func (h *httpsHome) sendFilm(size int64) proctest.SyntheticFilm {
	return proctest.SyntheticFilm{ID: h.SendSynthetic(3, size, 0), Seed: 3, Size: size}
}

// watchInStremio does what Connect a device does, and then plays the film tt0000001 from the add-on at the origin that it expects.
func (p page) watchInStremio(want string) {
	p.t.Helper()
	var out struct {
		Origin, Password string
		Streams          []struct{ URL string }
	}
	read := func(method, url string, in any) {
		_, body := p.fetch(method, url, in)
		check.OK(p.t, json.Unmarshal(body, &out))
	}
	read(http.MethodGet, p.origin+"/api/https", nil)
	read(http.MethodPost, p.origin+"/api/auth/app-passwords", map[string]any{"name": "Stremio", "scope": "stremio"})
	p.origin = "https://stremio.test"
	read(http.MethodGet, out.Origin+"/stremio/"+out.Password+"/stream/movie/tt0000001.json", nil)
	if len(out.Streams) != 1 || !strings.HasPrefix(out.Streams[0].URL, want+"/stremio/") {
		p.t.Fatalf("the add-on has the streams %v, want one at %s", out.Streams, want)
	}
	p.fetch(http.MethodGet, out.Streams[0].URL, nil)
}
