package operation_test

import (
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/cluster/certificates/certificatetest"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/settings/setting"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

func TestHTTPSIsRenewedDuringAFilm(t *testing.T) {
	h := newHTTPSServices(t, 6*time.Second)
	h.Fixture = proctest.NewFixtureUnder(t, ":", h.withToken(certificatetest.Token))
	film, browser := h.sendFilm(40<<20), &http.Client{Transport: h.authority.Transport()} // the film is larger than the buffers of a connection
	open := func(what, path, oldSerial string) (resp *http.Response, serial string) {
		wait.Until(t, what, func() bool {
			var err error
			if resp, err = browser.Get(h.origin + path); err != nil {
				return false
			}
			if serial = resp.TLS.PeerCertificates[0].SerialNumber.String(); serial == oldSerial {
				resp.Body.Close()
			}
			return serial != oldSerial
		})
		t.Cleanup(func() { resp.Body.Close() })
		return resp, serial
	}
	playing, first := open("the film starts with HTTPS", h.TicketPath(film.ID), "")
	played := proctest.SHA256Of(io.LimitReader(playing.Body, 1<<20))
	open("a new connection gets a new certificate", "/health", first)
	var status struct{ Nodes []struct{ Streams int } }
	h.Call(http.MethodGet, "/api/admin/status", nil, &status)
	check.Equal(t, status.Nodes[0].Streams, 1)
	check.Must(io.Copy(played, playing.Body))(t)
	check.Equal(t, played.Sum(nil), proctest.SHA256Of(&proctest.SyntheticReader{Seed: film.Seed, End: film.Size}).Sum(nil))
}

func TestHTTPSOrdersNoneAtARestartAndWarnsWithoutItsServices(t *testing.T) {
	h := newHTTPSServices(t, 90*day)
	env := h.withToken(certificatetest.Token)
	h.Fixture = proctest.NewFixtureUnder(t, ":", env)
	film := h.sendFilm(1 << 20)
	h.waitRow(0, "renews it by itself")
	h.Node.Stop()
	h.Start(env...)
	h.waitRow(0, "points to this machine, 127.0.0.1")
	secure := h.logIn(h.origin)
	secure.play(film)
	check.Equal(t, h.authority.Orders.Load(), int32(1))

	h.dns.Down.Store(true)
	h.authority.Down.Store(true)
	h.Node.Stop()
	h.Start(env...)
	h.waitRow(0, "DuckDNS cannot be reached")
	check.Equal(t, secure.play(film), []string{h.origin})
	h.Node.Stop()
	h.ageCertificate()
	h.Start(env...)
	h.waitProblem("expires on " + time.Now().Add(10*day).Format("2 January 2006") + ", and cannot be renewed. DuckDNS cannot be reached")
	check.Equal(t, h.logIn(h.URL).play(film), []string{h.URL})
}

func TestHTTPSWithAWrongTokenAndATakenPort(t *testing.T) {
	h := newHTTPSServices(t, 90*day)
	taken := check.Must(net.Listen("tcp", fmt.Sprint("127.0.0.1:", h.port)))(t)
	defer taken.Close()
	metrics := fmt.Sprint("127.0.0.1:", freeport.For(t))
	h.Fixture = proctest.NewFixtureUnder(t, ":", append(h.withToken(certificatetest.WrongToken), "PRIVATE_BIND="+metrics))
	h.waitRow(0, "DuckDNS refuses the token")
	h.waitRow(0, "is in use by another program")
	h.waitProblem("HTTPS_PORT")
	h.logIn(h.URL).play(h.sendFilm(1 << 20))
	taken.Close()
	h.waitProblem("DuckDNS refuses the token")

	texts := map[string]string{}
	for _, url := range []string{h.URL + settingsPath, h.URL + "/api/admin/status", h.URL + "/api/admin/report", "http://" + metrics + "/status"} {
		resp, body := h.GetWith(url, "Authorization", "Bearer "+h.Token)
		check.Equal(t, resp.StatusCode, http.StatusOK)
		texts[url] = string(body)
	}
	h.Node.Stop()
	texts["the log"] = h.Node.Log()
	proctest.WantText(t, texts["the log"], "DuckDNS refuses the token")
	for where, text := range texts {
		if strings.Contains(text, certificatetest.WrongToken) {
			t.Errorf("%s has the token", where)
		}
	}
	check.Equal(t, h.authority.Orders.Load(), int32(0))
}

func TestHTTPSFromTheServerPageInACluster(t *testing.T) {
	h := newHTTPSServices(t, 90*day)
	site := proctest.NewHomeSite(t, ":", 0, h.env...)
	h.Fixture = site.Fixture
	film, secondPort := h.sendFilm(1<<20), freeport.For(t)
	check.Must(h.SendFile(t.Context(), map[string]any{"media": map[string]any{
		"kind": "document", "file_name": "Salt (2017) [imdbid-tt0000001].mp4", "mime_type": "video/mp4", "source": map[string]any{"seed": 4, "size": 1000},
	}}))(t)
	site.Settings = append(site.Settings, fmt.Sprint("HTTPS_PORT=", secondPort))
	follower, secondOrigin := site.Join(":"), fmt.Sprint("https://", certificatetest.SecondName, ":", secondPort)
	saved := func() string { return string(check.Must(os.ReadFile(filepath.Join(h.Data, config.SavedFile)))(t)) }

	on := setting.Change{Name: "HTTPS_NAME", Value: "https://Films.duckdns.org/", Token: certificatetest.WrongToken, Address: "127.0.0.1"}
	h.wantRefused(on, "DuckDNS refuses the token")
	on.Token = certificatetest.Token
	h.Call(http.MethodPost, settingsPath, on, nil)
	h.waitRow(0, h.origin)
	proctest.WantText(t, saved(), "DUCKDNS_TOKEN='"+certificatetest.Token+"'\nHTTPS_ADDRESS='127.0.0.1'\nHTTPS_NAME='films.duckdns.org'")
	secure := h.logIn(h.origin)
	check.Equal(t, secure.play(film), []string{h.origin})
	var chat json.RawMessage
	h.CallChat(http.MethodGet, "", nil, &chat)
	proctest.WantText(t, string(chat), h.origin+"/auth")

	on.Node = h.waitRow(1, `"steps":[]`).Node
	h.wantRefused(on, "Each machine needs its own")
	on.Value = certificatetest.SecondName
	h.Call(http.MethodPost, settingsPath, on, nil)
	h.waitRow(1, secondOrigin)
	site.WaitLibrary(follower.URL)
	for _, c := range []struct {
		page  page
		other string
	}{{secure, secondOrigin}, {h.logIn(secondOrigin), h.origin}, {h.logIn(h.URL), follower.URL}} {
		wait.Until(t, c.page.origin+" plays from both nodes", func() bool { return slices.Equal(c.page.play(film), []string{c.page.origin, c.other}) })
		wait.Until(t, "the page may read from "+c.other, func() bool {
			own, _ := c.page.fetch(http.MethodGet, c.page.origin+"/", nil)
			other, _ := c.page.fetch(http.MethodGet, c.other+"/health", nil)
			_, nodes := c.page.fetch(http.MethodGet, c.page.origin+"/api/cluster", nil)
			return strings.Contains(own.Get("Content-Security-Policy"), c.other) && strings.Contains(string(nodes), c.other) &&
				other.Get("Access-Control-Allow-Origin") == c.page.origin
		})
	}

	h.logIn(h.URL).watchInStremio(h.origin)
	h.logIn(follower.URL).watchInStremio(secondOrigin)

	off := setting.Change{Name: "HTTPS_NAME", Off: true}
	_, refusal := secure.send(http.MethodPost, h.origin+settingsPath, off)
	proctest.WantText(t, string(refusal), "This page would stop working")
	h.Call(http.MethodPost, settingsPath, off, nil)
	h.waitRow(0, `"steps":[]`)
	if _, err := secure.Get(h.origin + "/health"); err == nil || strings.Contains(saved()+h.Node.Log()+follower.Log(), certificatetest.Token) {
		t.Errorf("after turning HTTPS off, its port answers (error %v), or the settings or a log have the token", err)
	}
}
