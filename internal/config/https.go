package config

import (
	"net"
	"net/netip"
	"net/url"
	"regexp"
	"strconv"
	"strings"
)

// This file has the settings of automatic HTTPS. values.go explains their types.

// CertificatesDir is the folder in DATA_DIR with the account at the authority, the certificates and their keys.
const CertificatesDir = "certificates"

var (
	duckLabel = regexp.MustCompile(`^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$`)
	uuidForm  = regexp.MustCompile(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}`)
	tokenForm = regexp.MustCompile(`^[A-Za-z0-9-]{16,128}$`)
)

// duckName is a name like example.duckdns.org. It may be written with capitals, as a URL, or as its first part alone.
type duckName string

func (v *duckName) UnmarshalText(b []byte) error {
	text := strings.ToLower(strings.TrimSpace(string(b)))
	text = strings.TrimPrefix(strings.TrimPrefix(text, "https://"), "http://")
	label := strings.TrimSuffix(strings.TrimSuffix(strings.TrimSuffix(text, "/"), "."), ".duckdns.org")
	if uuidForm.MatchString(label) { // a name is shown and logged
		return reason("looks like a token: write the name, like example.duckdns.org")
	}
	return accept(v, duckName(label+".duckdns.org"), duckLabel.MatchString(label), "is not a name at DuckDNS like example.duckdns.org, without a port")
}

type duckToken struct{ secret }

func (v *duckToken) UnmarshalText(b []byte) error {
	return accept(v, duckToken{secret(b)}, tokenForm.Match(b), "is not a token: copy it from the top of your page at duckdns.org")
}

// Reveal returns the token itself.
func (v duckToken) Reveal() string { return string(v.secret) }

// homeAddress is an IPv4 address of one machine.
type homeAddress netip.Addr

func (v *homeAddress) UnmarshalText(b []byte) error {
	a, err := netip.ParseAddr(string(b))
	return accept(v, homeAddress(a), err == nil && a.Is4() && (a.IsGlobalUnicast() || a.IsLoopback()), "is not an IPv4 address, like 192.168.1.20")
}

type directoryURL string

func (v *directoryURL) UnmarshalText(b []byte) error {
	u, err := url.Parse(string(b))
	valid := err == nil && u.Scheme == "https" && u.Host != "" && u.User == nil
	return accept(v, directoryURL(b), valid, "is not the URL of an ACME directory, like https://acme.example.org/directory")
}

// checkHTTPS finds settings of automatic HTTPS that do not fit the others.
func (s *Settings) checkHTTPS(vars map[string]string) (problems []string) {
	if s.HTTPSName == "" {
		return nil
	}
	if vars["DUCKDNS_TOKEN"] == "" {
		problems = append(problems, "DUCKDNS_TOKEN is missing: automatic HTTPS needs the token from duckdns.org")
	}
	if IsSet(vars, "TLS_CERT_FILE") {
		problems = append(problems, "HTTPS_NAME and TLS_CERT_FILE both turn on HTTPS: remove one of them")
	}
	if uint16(s.HTTPSPort) == s.ServerPort() || strconv.Itoa(int(s.HTTPSPort)) == s.MetricsBind.port() {
		problems = append(problems, "HTTPS_PORT is the port of SERVER_PORT or PRIVATE_BIND, which stay plain HTTP: choose another port")
	}
	return problems
}

// HTTPSBind returns the address, with the port, at which the node listens for automatic HTTPS.
func (s *Settings) HTTPSBind() string {
	return net.JoinHostPort(string(s.Host), strconv.Itoa(int(s.HTTPSPort)))
}

// HTTPSOrigin returns the origin of pages with automatic HTTPS, as browsers write it. It is "" if that is off.
func (s *Settings) HTTPSOrigin() string {
	if s.HTTPSName == "" {
		return ""
	}
	return strings.TrimSuffix("https://"+string(s.HTTPSName)+":"+strconv.Itoa(int(s.HTTPSPort)), ":443")
}
