package dial

import (
	"context"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"net"
	"net/netip"
	"net/url"
	"regexp"
	"strconv"
	"strings"

	"golang.org/x/net/proxy"
)

// Proxy is a proxy for all connections to Telegram: an MTProxy or a SOCKS5 proxy. The zero value means
// none.
type Proxy struct {
	host           string
	port           int
	secret         string // secret of an MTProxy, in binary; empty = the proxy is a SOCKS5 proxy
	user, password string // login for a SOCKS5 proxy; an empty user = the proxy needs no login
}

// String returns the kind and the address of the proxy, without its secret and login.
func (p Proxy) String() string {
	switch {
	case p == Proxy{}:
		return "no proxy"
	case p.secret != "":
		return "MTProxy at " + p.address()
	}
	return "SOCKS5 proxy at " + p.address()
}

// Kind describes the proxy without its address.
func (p Proxy) Kind() string {
	switch {
	case p == Proxy{}:
		return "no proxy"
	case p.secret == "":
		return "a SOCKS5 proxy"
	case len(p.secret) == 16:
		return "an MTProxy"
	}
	return "an MTProxy whose secret is of the kind " + hex.EncodeToString([]byte(p.secret[:1]))
}

func (p Proxy) address() string { return net.JoinHostPort(p.host, strconv.Itoa(p.port)) }

// OnlyLocal reports whether the proxy's address is localhost or a loopback address, which other
// machines cannot reach.
func (p Proxy) OnlyLocal() bool {
	ip, err := netip.ParseAddr(p.host)
	return p.host == "localhost" || (err == nil && ip.IsLoopback())
}

// proxyLink matches the beginning of the links to proxies that Telegram's apps make and open.
var proxyLink = regexp.MustCompile(`(?i)^(?:tg:(?://)?|(?:https?://)?(?:t|telegram)\.me/)(proxy|socks)/?\?`)

// ParseProxy reads the link of a proxy, or a socks5 address. telegram.ParseProxy describes the forms and the errors.
func ParseProxy(s string) (Proxy, error) {
	s = strings.Trim(s, " \t\r\n\"'`“”„‘’«»<>")
	s = strings.ReplaceAll(s, "&amp;", "&") // in an address that was copied from HTML, &amp; stands for &
	link := proxyLink.FindStringSubmatch(s)
	if link == nil {
		return parseSOCKS5(s)
	}
	values, err := url.ParseQuery(s[len(link[0]):])
	if err != nil {
		return Proxy{}, errors.New("has a link that cannot be read: copy the whole link again")
	}
	p, err := newProxy(values.Get("server"), values.Get("port"))
	if err != nil {
		return Proxy{}, err
	}
	if strings.EqualFold(link[1], "socks") {
		p.user, p.password = values.Get("user"), values.Get("pass")
		return p, nil
	}
	p.secret, err = parseProxySecret(values.Get("secret"))
	return p, err
}

func parseSOCKS5(s string) (Proxy, error) {
	scheme, _, _ := strings.Cut(s, "://")
	if scheme = strings.ToLower(scheme); scheme != "socks5" && scheme != "socks5h" {
		return Proxy{}, errors.New(
			"is neither the link of a proxy for Telegram, like tg://proxy?server=… or https://t.me/proxy?server=…, nor socks5://USER:PASSWORD@HOST:PORT",
		)
	}
	u, err := url.Parse(s)
	if err != nil || strings.Trim(u.Path, "/") != "" || u.RawQuery != "" || u.Fragment != "" {
		return Proxy{}, errors.New("is not socks5://USER:PASSWORD@HOST:PORT: write special characters of the password as %XX, like %40 for @")
	}
	p, err := newProxy(u.Hostname(), u.Port())
	p.user = u.User.Username()
	p.password, _ = u.User.Password()
	return p, err
}

func newProxy(host, port string) (Proxy, error) {
	n, err := strconv.ParseUint(port, 10, 16)
	if host == "" || strings.ContainsAny(host, " /@") || err != nil || n == 0 {
		return Proxy{}, errors.New("has no valid server and port: copy the whole address of the proxy again")
	}
	return Proxy{host: host, port: int(n)}, nil
}

// parseProxySecret reads the secret of an MTProxy, in hex, base64 or base64url. It accepts the secrets
// that Telegram's apps accept: 16 bytes, dd and 16 bytes, or ee, 16 bytes and the name of the website
// that the proxy imitates.
func parseProxySecret(s string) (string, error) {
	secret, err := hex.DecodeString(s)
	if err != nil {
		s = strings.NewReplacer("+", "-", " ", "-", "/", "_", "=", "").Replace(s) // a + in a link is read as a space
		secret, err = base64.RawURLEncoding.DecodeString(s)
	}
	switch n := len(secret); {
	case err != nil:
	case n == 16, n == 17 && secret[0] == 0xdd, n > 17 && secret[0] == 0xee:
		return string(secret), nil
	}
	return "", errors.New("has a proxy with an invalid secret: copy the whole link of the proxy again")
}

// dialer returns a function that opens TCP connections with dial, through the proxy if it is a SOCKS5
// proxy. An MTProxy needs no such function: the Dialer uses its address for all data centres.
func (p Proxy) dialer(dial dialFunc) (dialFunc, error) {
	if p == (Proxy{}) || p.secret != "" {
		return dial, nil
	}
	var login *proxy.Auth
	if p.user != "" {
		login = &proxy.Auth{User: p.user, Password: p.password}
	}
	d, err := proxy.SOCKS5("tcp", p.address(), login, proxyDialer(dial))
	if err != nil {
		return nil, err
	}
	return d.(proxy.ContextDialer).DialContext, nil
}

// proxyDialer adds to a dialFunc the methods that package proxy needs.
type proxyDialer dialFunc

func (d proxyDialer) Dial(network, address string) (net.Conn, error) {
	return d(context.Background(), network, address)
}

func (d proxyDialer) DialContext(ctx context.Context, network, address string) (net.Conn, error) {
	return d(ctx, network, address)
}
