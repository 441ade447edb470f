package certificates

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/netip"
	"net/url"
	"strings"
	"time"

	"github.com/mholt/acmez/v3/acme"

	"github.com/teleplay/teleplay/internal/sleep"
)

const (
	duckDNSURL = "https://www.duckdns.org"
	// DuckDNSTimeout is how long a call waits for its answer.
	DuckDNSTimeout = 20 * time.Second
	// RecordWait is how long DuckDNS may need until all its servers answer with a new record. The wait is fixed, because
	// some networks do not let a node ask those servers.
	RecordWait = time.Minute
	// cleanUpTimeout is short, because a node that stops waits for it. A record that stays does no harm.
	cleanUpTimeout = 2 * time.Second
)

// ErrRefused means that DuckDNS has answered "KO". It gives no reason.
var ErrRefused = errors.New("DuckDNS refuses the token for this name")

// DuckDNS changes the records of one name. Its errors never contain the token.
type DuckDNS struct {
	Name  string // like example.duckdns.org
	Token string
	URL   string        // "" = the real service
	Wait  time.Duration // between setting a record and letting the authority read it
}

// Point lets the name lead to an IPv4 address. An error says what to do.
func (d DuckDNS) Point(ctx context.Context, to netip.Addr) error {
	if !to.Is4() { // DuckDNS would take the address of the router
		return failure{"TelePlay cannot find the address of this machine in your home network. Enter it, or set HTTPS_ADDRESS.", nil}
	}
	return d.update(ctx, url.Values{"ip": {to.String()}})
}

// dnsError is a failure of DuckDNS, and not of the authority.
type dnsError struct{ failure }

func (d DuckDNS) update(ctx context.Context, query url.Values) error {
	switch err := d.call(ctx, query); {
	case err == nil:
		return nil
	case errors.Is(err, ErrRefused):
		return dnsError{failure{"DuckDNS refuses the token for this name. Copy both again from duckdns.org, where the name must be in your list.", err}}
	default:
		why := strings.ReplaceAll(err.Error(), url.QueryEscape(d.Token), "***") // a broken proxy may repeat the request
		return dnsError{failure{fmt.Sprintf("DuckDNS cannot be reached (%s). Check this machine's connection to the internet.", why), nil}}
	}
}

func (d DuckDNS) call(ctx context.Context, query url.Values) error {
	ctx, cancel := context.WithTimeoutCause(ctx, DuckDNSTimeout, errors.New("no answer came in time"))
	defer cancel()
	query.Set("domains", strings.TrimSuffix(d.Name, ".duckdns.org"))
	query.Set("token", d.Token)
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, cmp.Or(d.URL, duckDNSURL)+"/update?"+query.Encode(), nil)
	if err != nil {
		return err
	}
	transport := &http.Transport{Proxy: http.ProxyFromEnvironment, DisableKeepAlives: true}
	defer transport.CloseIdleConnections()
	resp, err := transport.RoundTrip(req) // http.Client would put the URL into its errors, and follow redirects
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(io.LimitReader(resp.Body, 16))
	switch answer := strings.TrimSpace(string(body)); {
	case err != nil:
		return err
	case answer == "KO":
		return ErrRefused
	case answer != "OK":
		return fmt.Errorf("an unknown answer came, with HTTP status %d", resp.StatusCode)
	}
	return nil
}

// solver proves to the authority that the name is ours, with the one TXT record that DuckDNS holds.
type solver struct{ dns DuckDNS }

// Present implements acmez.Solver.
func (s solver) Present(ctx context.Context, c acme.Challenge) error {
	return s.dns.update(ctx, url.Values{"txt": {c.DNS01KeyAuthorization()}})
}

// Wait implements acmez.Waiter.
func (s solver) Wait(ctx context.Context, _ acme.Challenge) error { return sleep.For(ctx, s.dns.Wait) }

// CleanUp implements acmez.Solver. Without the parameter txt, DuckDNS would clear the address instead.
func (s solver) CleanUp(ctx context.Context, c acme.Challenge) error {
	ctx, cancel := context.WithTimeout(ctx, cleanUpTimeout)
	defer cancel()
	return s.dns.update(ctx, url.Values{"txt": {c.DNS01KeyAuthorization()}, "clear": {"true"}})
}
