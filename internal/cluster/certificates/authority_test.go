package certificates

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/mholt/acmez/v3/acme"
	"go.uber.org/goleak"

	"github.com/teleplay/teleplay/internal/cluster/certificates/certificatetest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

const day = 24 * time.Hour

var home = netip.MustParseAddr("127.0.0.1")

func wantText(t *testing.T, got any, want string) {
	t.Helper()
	if text := fmt.Sprint(got); !strings.Contains(text, want) || (want == "" && text != "") {
		t.Fatalf("got %q, want %q", text, want)
	}
}

func TestOrderFromPebble(t *testing.T) {
	dns := certificatetest.StartDuckDNS(t)
	pebble := certificatetest.StartAuthority(t, dns, 90*day)
	o := Options{DuckDNS: DuckDNS{Name: certificatetest.Name, Token: certificatetest.Token, URL: dns.URL}}
	o.Dir, o.Authority, o.Roots = t.TempDir(), pebble.URL, pebble.Roots
	order := func(o Options) error { _, _, err := newAuthority(o).order(t.Context()); return err }
	before := goleak.IgnoreCurrent()

	check.OK(t, o.DuckDNS.Point(t.Context(), home))
	ordered, pem, err := newAuthority(o).order(t.Context())
	check.OK(t, err)
	check.Equal(t, dns.Records(certificatetest.Name), certificatetest.Records{Address: home.String()})
	check.OK(t, newAuthority(o).save(t.Context(), pem))
	check.Equal(t, check.Must(newAuthority(o).load(t.Context()))(t).Certificate, ordered.Certificate)
	goleak.VerifyNone(t, before)

	other := o
	other.Authority += "2"
	if _, err := newAuthority(other).load(t.Context()); err == nil {
		t.Error("the certificate of one authority is used with another one")
	}
	other = o
	other.DuckDNS.URL = certificatetest.StartDuckDNS(t).URL // Pebble does not ask this one
	wantText(t, order(other), "could not check the name")
	other.DuckDNS.Token = certificatetest.WrongToken
	wantText(t, order(other), "DuckDNS refuses the token")
	other = o
	other.Dir = filepath.Join(t.TempDir(), "file")
	check.OK(t, os.WriteFile(other.Dir, nil, 0o600))
	wantText(t, order(other), "delete the folder "+other.Dir)
	pebble.Busy.Store(true)
	wantText(t, order(o), "Let's Encrypt is busy")
	pebble.Limited.Store(true)
	wantText(t, order(o), "too many orders (too many certificates")
	pebble.Down.Store(true)
	wantText(t, order(o), "Let's Encrypt cannot be reached")
}

func TestErrorsOfDuckDNSHaveNoToken(t *testing.T) {
	for name, handler := range map[string]http.HandlerFunc{
		"refusal":   func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, "KO") },
		"no answer": func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) },
		"redirect":  func(w http.ResponseWriter, r *http.Request) { http.Redirect(w, r, r.URL.String(), http.StatusFound) },
		"page": func(w http.ResponseWriter, r *http.Request) {
			http.Error(w, r.URL.Query().Get("token"), http.StatusBadGateway)
		},
		"echo": func(w http.ResponseWriter, r *http.Request) {
			c, _, _ := w.(http.Hijacker).Hijack()
			defer c.Close()
			fmt.Fprintf(c, "%s\r\n\r\n", r.URL)
		},
	} {
		server := httptest.NewServer(handler)
		err := DuckDNS{Name: certificatetest.Name, Token: certificatetest.WrongToken, URL: server.URL}.Point(t.Context(), home)
		if server.Close(); err == nil || strings.Contains(err.Error(), certificatetest.WrongToken[:8]) {
			t.Errorf("%s: got the error %v, want one without the token", name, err)
		}
	}
}

func TestNameNeverPointsToTheRouter(t *testing.T) {
	dns := certificatetest.StartDuckDNS(t)
	for _, address := range []netip.Addr{{}, netip.IPv6Loopback()} {
		wantText(t, DuckDNS{Name: certificatetest.Name, Token: certificatetest.Token, URL: dns.URL}.Point(t.Context(), address), "HTTPS_ADDRESS")
	}
	check.Equal(t, dns.Records(certificatetest.Name).Address, "")
}

func TestSolverWaitsForTheRecord(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, began := solver{DuckDNS{Wait: RecordWait}}, time.Now()
		check.OK(t, s.Wait(t.Context(), acme.Challenge{}))
		ended, cancel := context.WithCancel(t.Context())
		cancel()
		check.Equal(t, []any{s.Wait(ended, acme.Challenge{}) != nil, time.Since(began)}, []any{true, time.Minute})
	})
}
