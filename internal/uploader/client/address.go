package client

import (
	"errors"
	"fmt"
	"net"
	"net/netip"
	"net/url"
	"slices"
	"strconv"
	"strings"
)

// nodePort is the port of a node that has no SERVER_PORT.
const nodePort = "8000"

// localDomains are the endings of names in a home network.
var localDomains = []string{".local", ".lan", ".home", ".home.arpa", ".internal", ".fritz.box"}

// ParseAddress returns the address of a server as "scheme://host[:port]", so that two ways to write one
// address give the same text. A path, as in an address copied from the browser, is dropped. Without a
// scheme, a public name or the port 443 means HTTPS, and everything else HTTP, by default on a node's port.
func ParseAddress(typed string) (string, error) {
	text := strings.ReplaceAll(strings.TrimSpace(typed), `\`, "/")
	if ip, err := netip.ParseAddr(text); err == nil && ip.Is6() {
		text = "[" + text + "]"
	}
	if !strings.Contains(text, "://") {
		text = "//" + strings.TrimLeft(text, "/")
	}
	u, err := url.Parse(text)
	if err == nil && u.User != nil {
		return "", errors.New("the server's address must not contain a user or a password")
	}
	if err != nil || !validHost(u) || !slices.Contains([]string{"", "http", "https"}, u.Scheme) {
		return "", fmt.Errorf("%q is not the address of a server: write it like https://films.example.org or nas:8000", typed)
	}
	scheme, host, port := u.Scheme, strings.ToLower(u.Hostname()), u.Port()
	switch {
	case scheme != "":
	case port == "443" || port == "8443" || (port == "" && !isLocal(host)):
		scheme = "https"
	case port == "":
		scheme, port = "http", nodePort
	default:
		scheme = "http"
	}
	if (scheme == "http" && port == "80") || (scheme == "https" && port == "443") {
		port = ""
	}
	return scheme + "://" + strings.TrimSuffix(net.JoinHostPort(host, port), ":"), nil
}

func validHost(u *url.URL) bool {
	if port, err := strconv.ParseUint(u.Port(), 10, 16); u.Port() != "" && (err != nil || port == 0) {
		return false
	}
	host := strings.ToLower(u.Hostname())
	if ip, err := netip.ParseAddr(host); err == nil {
		return ip.Zone() == ""
	}
	return host != "" && host != "http" && host != "https" && !strings.ContainsFunc(host, func(r rune) bool {
		return r < 0x80 && !strings.ContainsRune("abcdefghijklmnopqrstuvwxyz0123456789.-_", r)
	})
}

func isLocal(host string) bool {
	_, err := netip.ParseAddr(host)
	return err == nil || !strings.Contains(host, ".") ||
		slices.ContainsFunc(localDomains, func(domain string) bool { return strings.HasSuffix(host, domain) })
}
